package io.taffrail.controller;

import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.decide.StateTopicRules;
import io.taffrail.controller.quorum.MetadataLog;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEntry;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Loop;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Proposes {@link StateTopicRules#missingOverrides} while this controller leads. */
final class StateTopicWatch implements MetadataLog.Listener {

    private static final Logger LOG = LoggerFactory.getLogger(StateTopicWatch.class);
    private static final String PRINCIPAL = "Controller";
    private static final long RETRY_MS = 10_000;

    private final MetadataLog log;
    private final Loop loop;

    // Owned by the loop.
    private final Set<ConfigResource> inFlight = new HashSet<>();

    StateTopicWatch(MetadataLog log, Loop loop) {
        this.log = log;
        this.loop = loop;
    }

    @Override
    public void onApplied(MetadataEntry entry, MetadataImage before, MetadataImage after) {
        if (log.isLeader() && !StateTopicRules.missingOverrides(after).isEmpty()) {
            loop.execute(this::propose);
        }
    }

    @Override
    public void onSnapshot(MetadataImage image) {}

    @Override
    public void onLeadership(boolean isLeader) {
        if (isLeader) {
            loop.execute(this::propose);
        }
    }

    private void propose() {
        for (AlterConfigs command : StateTopicRules.missingOverrides(log.image())) {
            if (log.isLeader() && inFlight.add(command.resource())) {
                log.propose(command, PRINCIPAL)
                        .whenComplete((reply, failure) -> {
                            boolean hasFailed = failure != null || reply instanceof Rejected;
                            if (hasFailed) {
                                LOG.warn("{} failed and will be retried: {}", command, reply);
                            }
                            loop.execute(() -> retryAfter(hasFailed ? RETRY_MS : 0, command));
                        });
            }
        }
    }

    private void retryAfter(long delayMs, AlterConfigs command) {
        loop.schedule(
                delayMs,
                () -> {
                    inFlight.remove(command.resource());
                    propose();
                });
    }
}
