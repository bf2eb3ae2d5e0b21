package io.taffrail.faults;

import io.taffrail.faults.FailoverHttpClient.Response;
import io.taffrail.faults.WriteOperation.Outcome;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * Uploads a few lines at a time with chunked encoding, and never retries. Status 200 acknowledges
 * every line; with any other, only the lines that have a position are acknowledged.
 */
record UploadWriter(RecordedTopic topic) {

    static final String NAME = "upload";
    private static final int LINES = 4;

    void run(Clients clients, long periodNs) {
        String path = "/topics/" + topic.name() + "/records";
        try (var http = topic.endpoints().http()) {
            for (long first = 0; clients.proceedAfter(periodNs); first += LINES) {
                var lines = new StringBuilder();
                for (long number = first; number < first + LINES; number++) {
                    topic.history().begin(NAME, number);
                    lines.append(NAME).append(':').append(number).append('\n');
                }
                long startNs = System.nanoTime();
                record(http.upload(path, lines.toString()), first, startNs);
            }
        }
    }

    private void record(Response response, long first, long startNs) {
        List<String> results = response.body().lines().toList();
        for (int i = 0; i < LINES; i++) {
            JsonNode result = FailoverHttpClient.parse(i < results.size() ? results.get(i) : "{}");
            boolean isStored = response.status() == 200 || result.has("offset");
            topic.history()
                    .add(
                            new WriteOperation(
                                    NAME,
                                    first + i,
                                    result.path("partition").asInt(-1),
                                    startNs,
                                    System.nanoTime(),
                                    isStored ? Outcome.OK : Outcome.UNKNOWN,
                                    result.path("offset").asLong(-1),
                                    false));
        }
    }
}
