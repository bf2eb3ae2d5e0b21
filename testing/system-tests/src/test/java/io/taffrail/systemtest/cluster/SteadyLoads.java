package io.taffrail.systemtest.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.bench.load.SteadyLoad;
import java.time.Duration;

/** Waits for a {@link SteadyLoad}, and asserts its result. */
final class SteadyLoads {

    private SteadyLoads() {}

    /** Sends a record every 5 ms, and returns once the first are acknowledged. */
    static SteadyLoad startLoad(String bootstrapServers, String topic) {
        var load = new SteadyLoad(bootstrapServers, topic, 5);
        awaitProgress(load);
        return load;
    }

    /** Waits until 200 more records are acknowledged. */
    static void awaitProgress(SteadyLoad load) {
        int target = load.acknowledgedCount() + 200;
        await().atMost(Duration.ofSeconds(60)).until(() -> load.acknowledgedCount() >= target);
    }

    /** Returns a summary. */
    static String stopAndCheck(SteadyLoad load) {
        SteadyLoad.Result result = load.stop();
        assertThat(result.isClean()).as("%s", result).isTrue();
        return result + ", longest gap " + load.longestGapMs() + " ms";
    }
}
