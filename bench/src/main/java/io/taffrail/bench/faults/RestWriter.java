package io.taffrail.bench.faults;

import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * POSTs one record after the other, as a careful program would: when a gateway does not answer, or
 * answers 5xx, the record is posted to the next one, until a gateway accepts it or its time is up.
 */
final class RestWriter implements Runnable {

    static final String NAME = "rest";

    private static final long PERIOD_NS = 20_000_000;

    private final GatewayClient http;
    private final String path;
    private final History history;
    private volatile boolean isStopped;

    /**
     * @param gateways such as {@code http://127.0.0.1:8080}
     */
    RestWriter(List<String> gateways, String topic, History history) {
        this.http = new GatewayClient(gateways);
        this.path = "/topics/" + topic + "/records";
        this.history = history;
    }

    @Override
    public void run() {
        long startNs = System.nanoTime();
        for (long number = 0; !isStopped; number++) {
            history.begin(NAME, number);
            history.add(post(number));
            long dueNs = startNs + (number + 1) * PERIOD_NS;
            LockSupport.parkNanos(Math.min(PERIOD_NS, dueNs - System.nanoTime()));
        }
        http.close();
    }

    private Operation post(long number) {
        long startNs = System.nanoTime();
        var response =
                http.sendUntilKnown(
                        "POST", path, NAME + ":" + number, "Content-Type", "text/plain");
        return response.operation(NAME, number, 0, startNs, response.wasRetried());
    }

    void stop() {
        isStopped = true;
    }
}
