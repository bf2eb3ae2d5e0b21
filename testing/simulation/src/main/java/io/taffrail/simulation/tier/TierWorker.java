package io.taffrail.simulation.tier;

import io.taffrail.broker.queue.QueueDelivery;
import io.taffrail.broker.queue.QueueFetch;
import io.taffrail.broker.queue.Queues;
import io.taffrail.broker.queue.state.AcquireOptions;
import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.QueueStateTopic;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.wire.QueueCommand;
import io.taffrail.protocol.wire.QueueKey;
import io.taffrail.simulation.cluster.SimBrokerIncarnation;
import io.taffrail.simulation.cluster.Violation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The only worker of a {@code read_committed} queue. It must receive every live record, in order.
 */
final class TierWorker {
    private static final String GROUP = "workers";
    private static final long TOKEN = 1;
    private static final long LOCK_MS = 30_000;

    private final Stage stage;
    private final TierModel model;
    private long nextOffset;
    private boolean isWaiting;

    TierWorker(Stage stage, TierModel model) {
        this.stage = stage;
        this.model = model;
    }

    static void createQueue(Stage stage) {
        stage.propose(
                new CreateTopic(QueueStateTopic.NAME, 1, 2, List.of(List.of(1, 2)), Map.of()));
        stage.propose(
                new AlterConfigs(
                        ConfigResource.group(GROUP),
                        List.of(
                                new ConfigEdit(
                                        ShareConfigs.OFFSET_RESET,
                                        ConfigEdit.Operation.SET,
                                        "earliest"),
                                new ConfigEdit(
                                        ShareConfigs.ISOLATION_LEVEL,
                                        ConfigEdit.Operation.SET,
                                        "read_committed")),
                        false));
    }

    /** Fetches unless it is waiting, and returns whether no record is left. */
    boolean work() {
        SimBrokerIncarnation leader = stage.world.broker(model.assigned().leader()).incarnation();
        Queues queues = leader == null ? null : leader.queues();
        if (isWaiting || queues == null) {
            return false;
        }
        if (firstMissedBefore(model.endOffset()) == null) {
            return true;
        }
        isWaiting = true;
        var fetch =
                new QueueFetch(
                        queues,
                        new AcquireOptions(
                                QueueCommand.holder(TOKEN),
                                stage.anyOf(5, 200),
                                true,
                                1 << 20,
                                LOCK_MS),
                        true);
        stage.between(100, 101, fetch::expire);
        var _ =
                fetch.begin(List.of(new QueueKey(GROUP, model.id.topicId(), model.id.partition())))
                        .thenAccept(results ->
                                stage.next(() -> {
                                    var items = new ArrayList<QueueCommand.Item>();
                                    results.stream()
                                            .map(QueueFetch.Result::delivery)
                                            .filter(Objects::nonNull)
                                            .forEach(each -> check(each, items));
                                    if (items.isEmpty()) {
                                        isWaiting = false;
                                        return;
                                    }
                                    var _ =
                                            queues.execute(
                                                            QueueCommand.of(
                                                                    GROUP,
                                                                    model.id.topicId(),
                                                                    QueueCommand.Action.ACCEPT,
                                                                    items))
                                                    .thenRun(() -> isWaiting = false);
                                }));
        return false;
    }

    private @Nullable Entry firstMissedBefore(long offset) {
        return model.liveBefore(offset).stream()
                .filter(each -> each.offset() >= nextOffset && each.isCommitted())
                .findFirst()
                .orElse(null);
    }

    private void check(QueueDelivery delivery, List<QueueCommand.Item> items) {
        Map<Long, Entry> delivered = entriesOf(delivery);
        for (var range : delivery.acquired().ranges()) {
            for (long offset = range.first(); offset <= range.last(); offset++) {
                Entry entry = delivered.get(offset);
                model.checkStart("a queue", 0);
                Entry missed = firstMissedBefore(offset);
                if (entry == null
                        || !entry.equals(model.entry(offset))
                        || !entry.isCommitted()
                        || offset < Math.max(nextOffset, model.mustStartAt())
                        || missed != null) {
                    throw new Violation(
                            "the queue of %s delivers %s at offset %d, and has skipped %s",
                            model, entry, offset, missed);
                }
                stage.mark(TierPath.UPLOADED_RECORD_QUEUED);
                items.add(new QueueCommand.Item(model.id.partition(), offset, TOKEN));
                nextOffset = offset + 1;
            }
        }
    }

    private static Map<Long, Entry> entriesOf(QueueDelivery delivery) {
        var entries = new HashMap<Long, Entry>();
        var header = new BatchHeader();
        for (QueueDelivery.Region region : delivery.regions()) {
            try {
                ByteBuffer batches = region.read();
                for (int at = 0; header.wrapIfComplete(batches, at); at += header.sizeInBytes()) {
                    Entry.ofBatch(batches, at).forEach(each -> entries.put(each.offset(), each));
                }
            } catch (IOException e) {
                throw new Violation("a delivery is unreadable: %s", e);
            }
        }
        return entries;
    }
}
