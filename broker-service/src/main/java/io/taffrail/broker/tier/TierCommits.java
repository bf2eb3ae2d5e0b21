package io.taffrail.broker.tier;

import io.taffrail.kernel.config.TierConfigs;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TierChange;
import io.taffrail.kernel.metadata.TierImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Loop;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Sends tier changes to the controller, in batches, until the metadata shows their outcome. A
 * response alone proves nothing, because an earlier attempt may have been accepted. Confined to the
 * loop that applies the metadata, except for {@link #commit}.
 */
final class TierCommits {
    private static final long RESEND_MS = 500;
    private static final int CHANGES_MAX = 1_000;

    private final TierPorts ports;
    private final Loop loop;
    private final List<Pending> pending = new ArrayList<>();
    private MetadataImage image = MetadataImage.EMPTY;
    private boolean isSending;
    private boolean hasTimer;

    private static final class Pending {
        final TierChange change;
        final CompletableFuture<Void> decided = new CompletableFuture<>();
        long dueMs;

        Pending(TierChange change, long dueMs) {
            this.change = change;
            this.dueMs = dueMs;
        }
    }

    TierCommits(TierPorts ports) {
        this.ports = ports;
        this.loop = ports.loop();
    }

    /**
     * Completes when the change is accepted or can never be, and the partition has been sent the
     * metadata that shows this.
     */
    CompletableFuture<Void> commit(TierChange change) {
        var added = new Pending(change, ports.stopwatchMs());
        loop.execute(() -> {
            if (isDecided(change)) {
                added.decided.complete(null);
            } else {
                pending.add(added);
                loop.whenIdle(this::send);
            }
        });
        return added.decided;
    }

    /** Call after the partitions have been sent the image. */
    void follow(MetadataImage next) {
        image = next;
        List<Pending> decided = pending.stream().filter(each -> isDecided(each.change)).toList();
        pending.removeAll(new HashSet<>(decided));
        decided.forEach(each -> each.decided.complete(null));
    }

    private boolean isDecided(TierChange change) {
        TopicImage topic = image.topic(change.topicId());
        PartitionImage partition = image.partition(change.topicId(), change.partition());
        TierImage tier = image.tier(change.topicId(), change.partition());
        return topic == null
                || partition == null
                || partition.leaderEpoch() != change.leaderEpoch()
                || !TierConfigs.isTiered(image, topic.name())
                || change.applyTo(tier).equals(tier);
    }

    private void send() {
        if (isSending) {
            return;
        }
        long nowMs = ports.stopwatchMs();
        List<Pending> due =
                pending.stream()
                        .filter(each -> nowMs - each.dueMs >= 0)
                        .limit(CHANGES_MAX)
                        .toList();
        if (!due.isEmpty()) {
            isSending = true;
            var _ =
                    ports.controller()
                            .apply(due.stream().map(each -> each.change).toList())
                            .whenCompleteAsync((_, _) -> onSent(due), loop::execute);
        } else if (!pending.isEmpty() && !hasTimer) {
            hasTimer = true;
            loop.schedule(
                    RESEND_MS,
                    () -> {
                        hasTimer = false;
                        send();
                    });
        }
    }

    private void onSent(List<Pending> sent) {
        isSending = false;
        sent.forEach(each -> each.dueMs = ports.stopwatchMs() + RESEND_MS);
        send();
    }
}
