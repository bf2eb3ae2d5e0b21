package io.taffrail.gateway.rest.queue;

import static io.taffrail.gateway.http.ProblemException.orProblem;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ConfigChange;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.queue.QueueServices;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.config.RetentionHold;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.plan.Effect;
import io.taffrail.plan.Plan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The option {@code keep_unread} of a queue or webhook, which names its group in the topic's {@code
 * retention.groups}. Retention can be a legal deadline, so a reader's permissions are not enough.
 *
 * @param wanted null to change nothing
 */
public record KeepUnread(
        QueueServices services,
        HttpCall call,
        String topic,
        String group,
        @Nullable Boolean wanted) {

    private static final long METADATA_WAIT_MS = 5_000;

    /** A deleted queue has no position, and would hold every record. */
    public static KeepUnread ofDeletion(
            QueueServices services, HttpCall call, String topic, String group) {
        boolean mayAlter =
                call.caller().now().allows(Operation.ALTER_CONFIGS, ResourceKind.TOPIC, topic)
                        && !MirrorConfigs.isMirrored(services.metadata().image(), topic);
        return new KeepUnread(services, call, topic, group, mayAlter ? false : null);
    }

    private boolean isNamed() {
        return RetentionHold.namedBy(services.metadata().image(), topic).contains(group);
    }

    private boolean isEnabling() {
        return Boolean.TRUE.equals(wanted);
    }

    private boolean isChange() {
        return isEnabling() || (wanted != null && isNamed());
    }

    /** Call before the request changes anything else. */
    public void validate() {
        if (!isChange()) {
            return;
        }
        call.require(Operation.ALTER_CONFIGS, ResourceKind.TOPIC, topic);
        if (!RetentionHold.canName(group)) {
            throw new ProblemException(
                    Problem.badRequest(
                            "retention.groups cannot list '%s': use a name without commas, and without spaces around it"
                                    .formatted(group)));
        }
        orProblem(MirrorConfigs.writeRejection(services.metadata().image(), topic));
        if (!PlannedTopic.isAssumed(call)) {
            var _ = orProblem(alter(true));
        }
    }

    /** The plan with this change. */
    public Plan addTo(Plan plan) {
        if (!isChange()) {
            return plan;
        }
        List<Map<String, @Nullable Object>> targets = new ArrayList<>(plan.targets());
        targets.add(Plan.target("name", "keep_unread", "before", isNamed(), "after", wanted));
        return new Plan(plan.operation(), targets).withEffects(this::effects);
    }

    List<Effect> effects() {
        // The default retention waits for the queue anyway.
        if (isEnabling()
                || !isNamed()
                || (isChange()
                        && RetentionHold.hasDefaultRetention(services.metadata().image(), topic))) {
            return List.of();
        }
        return List.of(
                isChange()
                        ? new Effect(
                                "Topic %s stops keeping records for %s, so its retention can delete them."
                                        .formatted(topic, group),
                                true)
                        : Effect.note(
                                "Topic %s keeps all records for %s until you run `%s`."
                                        .formatted(
                                                topic,
                                                group,
                                                RetentionHold.removalCommand(topic, group))));
    }

    public void apply() {
        if (!isChange()) {
            return;
        }
        if (alter(false) instanceof CallResult.Failure<?>(Rejection why)) {
            String command =
                    isEnabling()
                            ? RetentionHold.command(topic, group)
                            : RetentionHold.removalCommand(topic, group);
            orProblem(
                    new Rejection(
                            why.reason(),
                            "retention.groups may be unchanged (%s): run `%s`"
                                    .formatted(why.message(), command)));
        }
        var _ =
                services.metadata()
                        .await(
                                image ->
                                        RetentionHold.namedBy(image, topic).contains(group)
                                                == isEnabling(),
                                METADATA_WAIT_MS)
                        .join();
    }

    private CallResult<ClusterAdmin.Done> alter(boolean validateOnly) {
        var change =
                new ConfigChange(
                        TopicConfigs.RETENTION_GROUPS,
                        group,
                        isEnabling() ? ConfigChange.Edit.APPEND : ConfigChange.Edit.SUBTRACT);
        return services.cluster()
                .admin(call.caller().now())
                .alterConfigs(ConfigResource.topic(topic), List.of(change), validateOnly)
                .join();
    }
}
