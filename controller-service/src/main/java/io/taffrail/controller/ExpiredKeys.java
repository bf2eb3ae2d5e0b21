package io.taffrail.controller;

import io.taffrail.controller.command.ControllerCommand.ChangeApiKey;
import io.taffrail.controller.quorum.MetadataLog;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;

/** Removes expired API keys while this controller leads. */
record ExpiredKeys(MetadataLog log, Loop loop, Clock clock) {

    private static final long INTERVAL_MS = 10_000;
    private static final int BATCH_MAX = 200;

    void start() {
        loop.schedule(
                INTERVAL_MS,
                () -> {
                    if (log.isLeader()) {
                        remove(log, clock.nowMs());
                    }
                    start();
                });
    }

    static void remove(MetadataLog log, long nowMs) {
        log.image().access().apiKeys().values().stream()
                .filter(key -> key.expiresMs() <= nowMs)
                .limit(BATCH_MAX)
                .forEach(key -> {
                    // The next round retries a removal that fails.
                    var _ = log.propose(new ChangeApiKey(key.id(), null), "Controller");
                });
    }
}
