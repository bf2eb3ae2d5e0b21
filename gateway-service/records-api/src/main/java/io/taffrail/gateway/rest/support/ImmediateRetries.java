package io.taffrail.gateway.rest.support;

import static io.taffrail.gateway.http.ProblemException.orProblem;

import io.taffrail.gateway.clusterclient.WorkQueue;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.route.RouteServlet;
import io.taffrail.gateway.queue.QueueServices;
import io.taffrail.gateway.rest.webhook.WebhookCalls;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.protocol.wire.QueueCommand.Item;

/** Handles {@code …/retry} of queues and webhooks, which ends the delays of failed records. */
public final class ImmediateRetries {

    private final WebhookCalls calls;
    private final QueueServices services;

    public ImmediateRetries(WebhookCalls calls) {
        this.calls = calls;
        this.services = calls.services().queues();
    }

    public void addTo(RouteServlet servlet) {
        servlet.on(
                "queues.retry",
                (call, path) -> {
                    call.require(Operation.READ, ResourceKind.TOPIC, path.topic());
                    endDelays(call, path.topic(), path.group());
                    call.empty(204);
                });
        servlet.on(
                "webhooks.retry",
                (call, path) -> {
                    Webhook.Id id = calls.authorized(call, path).id();
                    calls.onOwner(
                            call,
                            path,
                            _ -> {
                                calls.workers().endSlowdown(id);
                                endDelays(call, id.topic(), id.group());
                                call.empty(204);
                            });
                });
    }

    private void endDelays(HttpCall call, String topic, String group) {
        WorkQueue queue = Replays.rewindable(services, call, topic, group);
        orProblem(
                queue.rewind(
                                orProblem(services.metadata().topic(topic)).partitions().stream()
                                        .map(each -> Item.of(each.partition()))
                                        .toList())
                        .join());
    }
}
