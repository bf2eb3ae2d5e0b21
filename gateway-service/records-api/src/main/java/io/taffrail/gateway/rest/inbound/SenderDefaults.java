package io.taffrail.gateway.rest.inbound;

import static io.taffrail.gateway.http.ProblemException.orProblem;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ConfigChange;
import io.taffrail.gateway.inbound.InboundConfig;
import io.taffrail.gateway.inbound.Sender;
import io.taffrail.gateway.produce.TopicDirectory;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.config.ConfigSource;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.IdempotencyTopic;
import io.taffrail.plan.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Raises the defaults that would lose or duplicate a sender's events. It leaves the values that an
 * operator has chosen alone.
 */
final class SenderDefaults {

    /** The largest body with its headers, also in a schedule. */
    private static final int RECORD_BYTES = (10 << 20) + (64 << 10);

    private static final long MARGIN_MS = TimeUnit.HOURS.toMillis(12);

    /**
     * Added to a raised retention, to tell it from the same number of hours that an operator has
     * set.
     */
    private static final long RAISED_MARK_MS = 1;

    private static final long METADATA_WAIT_MS = 5_000;

    private final InboundServices services;

    /** One setting that must be higher. */
    record Raise(String topic, String name, long value) {
        Effect effect() {
            return Effect.note("Topic %s gets %s=%d.".formatted(topic, name, value));
        }
    }

    SenderDefaults(InboundServices services) {
        this.services = services;
    }

    /** A user who may create a topic may choose its settings. */
    List<Raise> plan(CallerAccess caller, String topic, InboundConfig config) {
        List<Raise> raises = new ArrayList<>();
        if (hasLowDefault(topic)
                && services.pipeline()
                                .topics()
                                .configs()
                                .topicValue(
                                        Map.of(), TopicConfigs.key(TopicConfigs.MAX_MESSAGE_BYTES))
                                .source()
                        == ConfigSource.DEFAULT
                && (services.metadata().image().topic(topic) == null
                        || caller.now()
                                .allows(Operation.ALTER_CONFIGS, ResourceKind.TOPIC, topic))) {
            raises.add(new Raise(topic, TopicConfigs.MAX_MESSAGE_BYTES, RECORD_BYTES));
        }
        if (config.recognizesRetries()
                && !isRetentionChosen()
                && keysKeptMs() <= config.sender().retryPeriodMs()) {
            raises.add(
                    new Raise(
                            IdempotencyTopic.NAME,
                            TopicConfigs.RETENTION_MS,
                            raisedMs(config.sender())));
        }
        return raises;
    }

    private static long raisedMs(Sender sender) {
        return sender.retryPeriodMs() + MARGIN_MS + RAISED_MARK_MS;
    }

    private boolean isRetentionChosen() {
        return services.metadata()
                        .image()
                        .configs(ConfigResource.topic(IdempotencyTopic.NAME))
                        .containsKey(TopicConfigs.RETENTION_MS)
                && Stream.of(Sender.values()).noneMatch(each -> raisedMs(each) == keysKeptMs());
    }

    /** The topics must exist. */
    void apply(CallerAccess caller, List<Raise> raises) {
        for (Raise raise : raises) {
            ConfigResource topic = ConfigResource.topic(raise.topic());
            String value = Long.toString(raise.value());
            var _ =
                    orProblem(
                            services.clients()
                                    .admin(Access.unrestricted(caller.caller()))
                                    .alterConfigs(
                                            topic, List.of(new ConfigChange(raise.name(), value)))
                                    .join());
            var _ =
                    services.metadata()
                            .await(
                                    image -> value.equals(image.configs(topic).get(raise.name())),
                                    METADATA_WAIT_MS)
                            .join();
        }
    }

    private boolean hasLowDefault(String topic) {
        TopicDirectory topics = services.pipeline().topics();
        return !topics.image()
                        .configs(ConfigResource.topic(topic))
                        .containsKey(TopicConfigs.MAX_MESSAGE_BYTES)
                && topics.configs().topicLong(topic, TopicConfigs.MAX_MESSAGE_BYTES) < RECORD_BYTES;
    }

    /** Negative if there is no limit. */
    long keysKeptMs() {
        TopicDirectory topics = services.pipeline().topics();
        return topics.image().topic(IdempotencyTopic.NAME) == null
                ? IdempotencyTopic.RETENTION_MS
                : topics.configs().topicLong(IdempotencyTopic.NAME, TopicConfigs.RETENTION_MS);
    }

    /** Why an event could be stored twice or rejected, with the remedy; or null. */
    @Nullable String warning(String topic, InboundConfig config) {
        long periodMs = config.sender().retryPeriodMs();
        if (!config.recognizesRetries() && config.sender() != Sender.MICROSOFT_GRAPH) {
            return "a retry is stored again: set id_from to the sender's delivery id";
        }
        if (keysKeptMs() >= 0 && keysKeptMs() <= periodMs) {
            return "a retry is recognized for %d hours, but this sender can retry for %d: run `taffrail topic alter %s -c retention.ms=%d`"
                    .formatted(
                            TimeUnit.MILLISECONDS.toHours(keysKeptMs()),
                            TimeUnit.MILLISECONDS.toHours(periodMs),
                            IdempotencyTopic.NAME,
                            periodMs + MARGIN_MS);
        }
        return hasLowDefault(topic)
                ? "an event above %d bytes is rejected: run `taffrail topic alter %s -c max.message.bytes=%d`"
                        .formatted(
                                services.pipeline().topics().recordBytesMax(topic),
                                topic,
                                RECORD_BYTES)
                : null;
    }
}
