package io.taffrail.bench.load;

import io.taffrail.bench.LoadOptions;
import java.time.Duration;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/**
 * Runs a {@link SteadyLoad} and a consumer while the calling script injects faults. Prints {@code
 * sent=… acked=… failed=… lost=… twice=… gap_ms=… read_gap_ms=…}: the final counts, and the longest
 * times between two acknowledgements and between two reads after the warm-up.
 */
public final class GapLoad {

    private GapLoad() {}

    public static void main(String[] args) {
        var options =
                new LoadOptions(
                        args, "bootstrap", "topic", "period-ms", "warm-up-seconds", "seconds");
        int warmUpSeconds = options.count("warm-up-seconds", 2);
        int seconds = options.count("seconds", 10);
        try (var load =
                        new SteadyLoad(
                                options.text("bootstrap"),
                                options.text("topic"),
                                options.count("period-ms", 5));
                var consumer = load.newConsumer()) {
            longestReadGapNs(consumer, warmUpSeconds);
            load.forgetGaps();
            long readGapNs = longestReadGapNs(consumer, seconds - warmUpSeconds);
            SteadyLoad.Result result = load.stop();
            System.out.printf(
                    "sent=%d acked=%d failed=%d lost=%d twice=%d gap_ms=%d read_gap_ms=%.0f%n",
                    result.sent(),
                    result.acknowledged(),
                    result.failed(),
                    result.lost(),
                    result.duplicated(),
                    load.longestGapMs(),
                    readGapNs / 1e6);
        }
    }

    /** Reads for that time. A gap that has not ended by then counts up to the end. */
    private static long longestReadGapNs(KafkaConsumer<Long, Long> consumer, int seconds) {
        long startNs = System.nanoTime();
        long lastNs = startNs;
        long gapNs = 0;
        while (System.nanoTime() - startNs < seconds * 1_000_000_000L) {
            boolean hasRecords = !consumer.poll(Duration.ofMillis(100)).isEmpty();
            long nowNs = System.nanoTime();
            gapNs = Math.max(gapNs, nowNs - lastNs);
            lastNs = hasRecords ? nowNs : lastNs;
        }
        return gapNs;
    }
}
