package io.taffrail.gateway.webhook;

import io.taffrail.gateway.access.CallerPermissions;
import io.taffrail.gateway.delivery.Attempt;
import io.taffrail.gateway.delivery.DeliveryMemory;
import io.taffrail.gateway.queue.QueueServices;
import io.taffrail.kernel.access.Creator.Unauthenticated;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The services that a gateway's webhooks share.
 *
 * @param onAttempt called after each request, on any thread
 */
public record WebhookServices(
        int nodeId,
        QueueServices queues,
        CallerPermissions permissions,
        Supplier<Unauthenticated> unauthenticated,
        AllowList targets,
        AllowList.Resolver resolver,
        DeliveryMemory memory,
        TargetMemory targetMemory,
        WebhookLogs logs,
        Consumer<Attempt> onAttempt) {}
