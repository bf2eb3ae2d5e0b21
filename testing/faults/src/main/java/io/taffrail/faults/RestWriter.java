package io.taffrail.faults;

/**
 * POSTs one record at a time. If a gateway does not respond or returns 5xx, the record is retried
 * at the next one.
 */
record RestWriter(RecordedTopic topic) {

    static final String NAME = "rest";

    void run(Clients clients, long periodNs) {
        String path = "/topics/" + topic.name() + "/records";
        try (var http = topic.endpoints().http()) {
            long startNs = System.nanoTime();
            for (long number = 0;
                    clients.proceedAfter(startNs + periodNs - System.nanoTime());
                    number++) {
                topic.history().begin(NAME, number);
                startNs = System.nanoTime();
                var response =
                        http.sendUntilKnown(
                                "POST", path, NAME + ":" + number, "Content-Type", "text/plain");
                topic.history()
                        .add(response.operation(NAME, number, 0, startNs, response.wasRetried()));
            }
        }
    }
}
