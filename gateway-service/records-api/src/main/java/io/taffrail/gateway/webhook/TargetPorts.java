package io.taffrail.gateway.webhook;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.delivery.Attempt;
import io.taffrail.gateway.delivery.DeliveryPolicy.Settlement;
import io.taffrail.gateway.delivery.KeyPlace;
import io.taffrail.gateway.delivery.Message;
import io.taffrail.gateway.delivery.Omission;
import io.taffrail.gateway.delivery.Target;
import io.taffrail.gateway.delivery.TargetDispatcher;
import io.taffrail.gateway.delivery.TargetHealth;
import io.taffrail.gateway.delivery.WebhookDelivery;
import io.taffrail.gateway.delivery.WebhookRecordId;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.runtime.Retries;
import io.taffrail.protocol.wire.QueueCommand.Item;
import io.taffrail.protocol.wire.QueuedRecord;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects a {@link TargetDispatcher} to its worker's thread, its queue and its targets. */
final class TargetPorts implements TargetDispatcher.Ports {

    private static final Logger LOG = LoggerFactory.getLogger(TargetPorts.class);

    private final WebhookWorker worker;
    private final Outlet outlet;
    private final Targets targets;
    private final UUID topicId;

    TargetPorts(WebhookWorker worker, Outlet outlet, Targets targets, UUID topicId) {
        this.worker = worker;
        this.outlet = outlet;
        this.targets = targets;
        this.topicId = topicId;
    }

    @Override
    public long nowMs() {
        return worker.services.monotonicMs();
    }

    @Override
    public long wallMs() {
        return worker.services.clock().nowMs();
    }

    @Override
    public Retries retries() {
        return worker.conditions.retries();
    }

    @Override
    public double rateLimit() {
        return worker.conditions.rateLimit();
    }

    @Override
    public UUID topicId() {
        return topicId;
    }

    @Override
    public boolean isOfTopic(UUID id) {
        return targets.isOfTopic(id);
    }

    @Override
    public @Nullable Target target(String key) {
        return targets.table.get(key);
    }

    @Override
    public boolean isDeletedSince(String key, long sinceMs) {
        return targets.isDeletedSince(key, sinceMs);
    }

    @Override
    public Runnable send(Target target, Message message, Consumer<Attempt> onResult) {
        return worker.request(message, () -> outlet.send(target, message), onResult)::interrupt;
    }

    @Override
    public void store(Target target, UnaryOperator<TargetHealth> change, Runnable onEnd) {
        inBackground(() -> targets.store(target, change), onEnd);
    }

    @Override
    public void resume(String key, Runnable onEnd) {
        inBackground(() -> targets.rewindMissed(key), onEnd);
    }

    /** After a failure, the target's next record or result repeats the task. */
    private void inBackground(Supplier<CallResult<?>> task, Runnable onEnd) {
        Thread.startVirtualThread(() -> {
            try {
                task.get()
                        .accept(
                                _ -> {},
                                why ->
                                        LOG.debug(
                                                "a target's state is not stored: {}",
                                                why.message()));
            } finally {
                worker.post(onEnd);
            }
        });
    }

    @Override
    public void checkDrained(KeyPlace place, Consumer<Boolean> onResult) {
        // A record after all others would be ready only if its key has no unfinished one.
        var _ =
                worker.queue
                        .inspect(Item.ofKey(place.partition(), Long.MAX_VALUE, place.keyHash()))
                        .thenAccept(result ->
                                worker.post(() ->
                                        onResult.accept(
                                                result.fold(
                                                        record ->
                                                                record.state()
                                                                        == QueuedRecord.State.READY,
                                                        // A recreated topic can have fewer
                                                        // partitions.
                                                        why ->
                                                                why.reason()
                                                                        == ErrorCode
                                                                                .INVALID_REQUEST))));
    }

    @Override
    public void settle(WebhookDelivery delivery, Settlement verdict) {
        worker.settlements.add(delivery.job().receipt(), verdict);
    }

    @Override
    public void onAttempt(WebhookDelivery delivery, Attempt attempt) {
        outlet.log.onAttempt(delivery.record(), delivery.message().key(), attempt);
    }

    @Override
    public void onOmitted(WebhookRecordId record, Omission why) {
        outlet.log.onFinished(record, why.label());
    }
}
