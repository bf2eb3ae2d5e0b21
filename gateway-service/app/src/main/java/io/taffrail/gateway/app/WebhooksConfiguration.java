package io.taffrail.gateway.app;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.taffrail.gateway.access.CallerPermissions;
import io.taffrail.gateway.app.signin.HttpAuthentication;
import io.taffrail.gateway.body.BodyReader;
import io.taffrail.gateway.clusterclient.ClusterAdmin;
import io.taffrail.gateway.clusterclient.ConditionalWriter;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.PartitionWriter;
import io.taffrail.gateway.delivery.Attempt;
import io.taffrail.gateway.delivery.AttemptOutcome;
import io.taffrail.gateway.delivery.DeliveryMemory;
import io.taffrail.gateway.queue.QueueServices;
import io.taffrail.gateway.rest.peer.PeerClient;
import io.taffrail.gateway.rest.webhook.WebhookEndpoint;
import io.taffrail.gateway.webhook.AllowList;
import io.taffrail.gateway.webhook.SystemResolver;
import io.taffrail.gateway.webhook.TargetMemory;
import io.taffrail.gateway.webhook.WebhookLogs;
import io.taffrail.gateway.webhook.WebhookServices;
import io.taffrail.gateway.webhook.WebhookStatus.State;
import io.taffrail.gateway.webhook.WebhookWorkers;
import io.taffrail.kernel.memory.NodeMemory;
import io.taffrail.metrics.Buckets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextClosedEvent;

/** The delivery of webhooks, their HTTP API and their metrics. */
@Configuration(proxyBeanMethods = false)
class WebhooksConfiguration {

    @Bean(destroyMethod = "")
    WebhookWorkers webhookWorkers(
            GatewayProperties properties,
            QueueServices queues,
            CallerPermissions permissions,
            HttpAuthentication authentication,
            ClusterAdmin admin,
            PartitionReader reader,
            PartitionWriter writer,
            ConditionalWriter conditionalWriter,
            MeterRegistry meters) {
        var shares = new MemoryShares(NodeMemory.OF_PROCESS.heapBytes());
        var memory = new DeliveryMemory(shares.webhookBytes());
        var workers =
                new WebhookWorkers(
                        new WebhookServices(
                                properties.nodeId(),
                                queues,
                                permissions,
                                authentication::unauthenticated,
                                new AllowList(properties.webhookTargets()),
                                new SystemResolver(),
                                memory,
                                new TargetMemory(shares.targetBytes()),
                                new WebhookLogs(
                                        queues.metadata(),
                                        admin,
                                        reader,
                                        writer,
                                        conditionalWriter),
                                attemptMeters(meters)));
        for (State state : State.values()) {
            Gauge.builder("taffrail.webhooks", workers, each -> each.count(state))
                    .description("Webhooks that this gateway delivers")
                    .tag("state", state.label())
                    .register(meters);
        }
        Gauge.builder("taffrail.webhook.memory", memory, DeliveryMemory::takenBytes)
                .description("Memory reserved for webhook bodies and connections")
                .baseUnit("bytes")
                .register(meters);
        queues.metadata().listen(_ -> workers.follow());
        return workers;
    }

    private static Consumer<Attempt> attemptMeters(MeterRegistry meters) {
        Timer duration =
                Timer.builder("taffrail.webhook.request")
                        .description("Duration of webhook requests")
                        .serviceLevelObjectives(Buckets.REQUESTS)
                        .register(meters);
        List<Counter> byOutcome =
                Stream.of(AttemptOutcome.values())
                        .map(outcome ->
                                Counter.builder("taffrail.webhook.attempts")
                                        .description("Webhook requests by outcome")
                                        .tag("outcome", outcome.label())
                                        .register(meters))
                        .toList();
        return attempt -> {
            duration.record(attempt.durationNs(), TimeUnit.NANOSECONDS);
            byOutcome.get(attempt.outcome().ordinal()).increment();
        };
    }

    /** The event precedes all lifecycle phases, so workers can still return their records. */
    @Bean
    ApplicationListener<ContextClosedEvent> webhookShutdown(WebhookWorkers workers) {
        return _ -> workers.close();
    }

    @Bean
    WebhookEndpoint webhookEndpoint(WebhookWorkers workers, PeerClient peers, BodyReader bodies) {
        return new WebhookEndpoint(workers, peers, bodies);
    }
}
