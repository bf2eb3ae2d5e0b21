package io.taffrail.gateway.rest.queue;

import static io.taffrail.gateway.http.ProblemException.orProblem;

import io.taffrail.gateway.clusterclient.ClusterAdmin;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ConfigChange;
import io.taffrail.gateway.clusterclient.WorkQueue;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.queue.DeadLetterCopies;
import io.taffrail.gateway.queue.QueueCreation;
import io.taffrail.gateway.queue.QueueOptions;
import io.taffrail.gateway.queue.QueueServices;
import io.taffrail.gateway.webhook.WebhookDefinitions;
import io.taffrail.kernel.access.Creator;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.access.TokenGroups;
import io.taffrail.kernel.config.DeadLetterPermissions;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.GroupConfigs;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.config.RetentionHold;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.metadata.TopicQueues;
import io.taffrail.plan.Effect;
import io.taffrail.plan.MirroredChanges;
import io.taffrail.plan.Plan;
import io.taffrail.protocol.wire.QueueCounts;
import io.taffrail.protocol.wire.QueueResult;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Lists, describes, configures and deletes queues. */
public final class QueueAdministration {

    /** No topic can have this name. */
    private static final String ALL_TOPICS = "*";

    private static final String WAITING = "dead_letters_waiting";

    private static final long METADATA_WAIT_MS = 5_000;

    private static final List<String> SETTINGS =
            GroupConfigs.all().names().stream().filter(ShareConfigs::contains).sorted().toList();

    record Put(List<ConfigChange> configs, @Nullable Boolean keepUnread) {}

    private record Count(String field, ToLongFunction<QueueCounts> read) {}

    private static final List<Count> COUNTS =
            List.of(
                    new Count("ready", QueueCounts::ready),
                    new Count("in_flight", QueueCounts::inFlight),
                    new Count("delayed", QueueCounts::delayed),
                    new Count("blocked", QueueCounts::blocked),
                    new Count("dead_lettering", QueueCounts::deadLettering),
                    new Count("accepted", QueueCounts::accepted),
                    new Count("dead_lettered", QueueCounts::deadLettered),
                    new Count("discarded", QueueCounts::discarded),
                    new Count("lost_offsets", QueueCounts::lostOffsets));

    private final QueueServices services;

    public QueueAdministration(QueueServices services) {
        this.services = services;
    }

    /** The changes in the body of a PUT request. A null value restores the default. */
    public static List<ConfigChange> changes(@Nullable JsonNode configs) {
        List<ConfigChange> changes = new ArrayList<>();
        if (configs == null || configs.isNull()) {
            return changes;
        }
        if (!configs.isObject()) {
            throw new IllegalArgumentException(
                    "\"configs\" is "
                            + configs
                            + ": use an object such as {\"share.paused\":true}");
        }
        configs.forEachEntry((name, value) -> {
            if (!SETTINGS.contains(name)) {
                throw new IllegalArgumentException(
                        name + " is not a queue setting: use " + String.join(", ", SETTINGS));
            }
            String text = value.isString() ? value.asString() : value.toString();
            if (name.equals(ShareConfigs.FILTER) && !value.isNull()) {
                changes.add(QueueOptions.filterSetting(text));
            } else {
                changes.add(new ConfigChange(name, value.isNull() ? null : text));
            }
        });
        return changes;
    }

    /** As above, with the fields that are stored as settings. */
    public static List<ConfigChange> changes(
            @Nullable JsonNode configs, @Nullable JsonNode filter, @Nullable Double rateLimit) {
        List<ConfigChange> changes = changes(configs);
        for (ConfigChange field : QueueOptions.changes(filter, rateLimit)) {
            if (changes.stream().anyMatch(each -> each.name().equals(field.name()))) {
                throw new IllegalArgumentException(
                        "%s is in \"configs\", and also has its own field: specify it once"
                                .formatted(field.name()));
            }
            changes.add(field);
        }
        return changes;
    }

    void list(HttpCall call, String topic) throws IOException {
        if (topic.equals(ALL_TOPICS)) {
            orProblem(call.caller().authenticationError());
        } else {
            call.require(Operation.DESCRIBE, ResourceKind.TOPIC, topic);
            orProblem(services.metadata().topic(topic));
        }
        List<WorkQueue.Listed> found =
                all(call).stream()
                        .filter(each -> topic.equals(ALL_TOPICS) || each.topic().equals(topic))
                        .toList();
        var counts =
                found.stream()
                        .map(each -> queue(call, each.topic(), each.group()).counts())
                        .toList();
        List<Map<String, @Nullable Object>> queues = new ArrayList<>();
        List<CompletableFuture<?>> waiting = new ArrayList<>();
        for (int i = 0; i < found.size(); i++) {
            WorkQueue.Listed each = found.get(i);
            Map<String, @Nullable Object> json =
                    summary(each.topic(), each.group(), orProblem(counts.get(i).join()));
            waiting.add(addWaitingLetters(call, each.topic(), each.group(), json));
            queues.add(json);
        }
        waiting.forEach(CompletableFuture::join);
        send(call, 200, Map.of("queues", queues));
    }

    /** Completes when the count is in the queue's summary. */
    public CompletableFuture<?> addWaitingLetters(
            HttpCall call, String topic, String group, Map<String, @Nullable Object> summary) {
        summary.put(WAITING, null);
        return summary.get("dead_lettered") instanceof Long written
                ? queue(call, topic, group)
                        .waitingDeadLetters(written)
                        .thenAccept(count -> summary.put(WAITING, count))
                : CompletableFuture.completedFuture(null);
    }

    void describe(HttpCall call, String topic, String group) throws IOException {
        var _ = authorize(call, topic, Operation.DESCRIBE);
        send(call, 200, details(call, topic, group, existing(call, topic, group)));
    }

    void put(HttpCall call, String topic, String group, Put put) throws IOException {
        List<ConfigChange> requested = put.configs;
        call.require(Operation.READ, ResourceKind.TOPIC, topic);
        TopicImage found =
                PlannedTopic.isAssumed(call)
                        ? orProblem(services.metadata().known()).topic(topic)
                        : orProblem(services.metadata().topic(topic));
        WorkQueue queue = queue(call, topic, group);
        var creation = new QueueCreation(services, call.caller().now().caller());
        if (!requested.isEmpty()) {
            call.require(Operation.ALTER_CONFIGS, ResourceKind.GROUP, group);
            requireNotMirrored(services.metadata().image(), topic, group);
        }
        List<Effect> filtering = setsFilter(requested) ? filtering(call, topic, group) : List.of();
        var keeping = new KeepUnread(services, call, topic, group, put.keepUnread);
        keeping.validate();
        ConfigResource resource = ConfigResource.group(group);
        Map<String, String> before = services.metadata().image().configs(resource);
        MetadataImage current = services.metadata().image();
        boolean isWebhook =
                current.access().webhooks().keySet().stream()
                        .anyMatch(id -> id.group().equals(group));
        if (current.access().webhooks().values().stream()
                .anyMatch(each -> each.hasTargets() && each.id().group().equals(group))) {
            orProblem(WebhookDefinitions.rejectionForTargets(requested));
        }
        List<ConfigChange> changes =
                DeadLetterCopies.addTo(
                        isWebhook
                                ? WebhookDefinitions.restoreDefaults(requested, current)
                                : creation.restoreDefaults(topic, requested),
                        current,
                        group);
        Supplier<List<ConfigChange>> withDefaults =
                () -> {
                    List<ConfigChange> all = new ArrayList<>(changes);
                    all.addAll(orProblem(creation.defaults(queue, topic, group, changes)));
                    return all;
                };
        if (DeadLetterCopies.areSpecified(requested)
                && !before.containsKey(ShareConfigs.DEAD_LETTER_TOPIC)) {
            // The copies may go to the default topic.
            authorizeDeadLetters(call, services.metadata().image(), group, withDefaults.get());
        }
        ClusterAdmin admin = services.cluster().admin(call.caller().now());
        PlanRequest.of(call.request())
                .confirm(
                        () -> {
                            boolean exists = found != null && orProblem(queue.exists().join());
                            Plan plan =
                                    keeping.addTo(
                                            plan(
                                                    target(topic, found, group),
                                                    exists,
                                                    withDefaults.get(),
                                                    before));
                            return plan.withEffects(() ->
                                    Stream.concat(plan.effects().get().stream(), filtering.stream())
                                            .toList());
                        },
                        () -> {
                            if (!TopicQueues.has(current, topic, group)) {
                                orProblem(creation.validateGroup(group));
                            }
                            if (!changes.isEmpty()) {
                                orProblem(admin.alterConfigs(resource, changes, true).join());
                            }
                        });
        if (!changes.isEmpty()) {
            orProblem(admin.alterConfigs(resource, changes).join());
            if (isWebhook) {
                orProblem(WebhookDefinitions.createDeadLetterTopic(creation, changes));
            }
            // It times out only if another request has changed the same setting, or metadata lags.
            var _ =
                    services.metadata()
                            .await(
                                    image -> isApplied(changes, image.configs(resource)),
                                    METADATA_WAIT_MS)
                            .join();
        }
        List<QueueResult> partitions = orProblem(queue.counts().join());
        boolean isNew = isAbsent(partitions);
        if (!isUnavailable(call, topic, group, partitions)) {
            orProblem(creation.create(queue, topic, group, changes));
            partitions = orProblem(queue.counts().join());
        }
        keeping.apply();
        send(call, isNew ? 201 : 200, details(call, topic, group, partitions));
    }

    private static boolean setsFilter(List<ConfigChange> changes) {
        return changes.stream()
                .anyMatch(each -> each.name().equals(ShareConfigs.FILTER) && each.value() != null);
    }

    /** The effect of setting a filter. Rejects it if it would stop the group's Kafka members. */
    private List<Effect> filtering(HttpCall call, String topic, String group) {
        var topics = new TreeSet<>(List.of(topic));
        for (WorkQueue.Listed each : all(call)) {
            if (each.group().equals(group)) {
                topics.add(each.topic());
                if (each.hasMembers()) {
                    orProblem(
                            new Rejection(
                                    ErrorCode.NON_EMPTY_GROUP,
                                    "group %s has Kafka members, which cannot apply a filter: stop them first, or use another group"
                                            .formatted(group)));
                }
            }
        }
        return List.of(
                Effect.note(
                        "Group %s finishes the records of %s that do not match the filter, without delivering them."
                                .formatted(group, String.join(", ", topics))));
    }

    /** Whether the queue exists, but some of its partitions do not respond. */
    private boolean isUnavailable(
            HttpCall call, String topic, String group, List<QueueResult> partitions) {
        return QueueResult.firstError(partitions) != null
                && partitions.stream()
                        .noneMatch(each -> each.hasFailedWith(ErrorCode.GROUP_ID_NOT_FOUND))
                && (partitions.stream().anyMatch(each -> each.counts() != null)
                        || isListed(call, topic, group));
    }

    private boolean isListed(HttpCall call, String topic, String group) {
        return all(call).stream()
                .anyMatch(each -> each.topic().equals(topic) && each.group().equals(group));
    }

    /** Authorizes changes that the gateway stores with its own permissions. */
    public static void authorizeDeadLetters(
            HttpCall call, MetadataImage image, String group, List<ConfigChange> changes) {
        Map<String, @Nullable String> values = new HashMap<>();
        changes.forEach(each -> values.put(each.name(), each.value()));
        String written = DeadLetterPermissions.writtenAfter(image, group, values);
        if (written != null) {
            call.require(Operation.WRITE, ResourceKind.TOPIC, written);
        }
    }

    private static boolean isApplied(List<ConfigChange> changes, Map<String, String> stored) {
        return changes.stream()
                .allMatch(each -> {
                    String wanted = each.value();
                    String value = stored.get(each.name());
                    var catalogue = GroupConfigs.all();
                    return wanted == null || value == null
                            ? Objects.equals(wanted, value)
                            : catalogue
                                    .canonical(each.name(), wanted)
                                    .equals(catalogue.canonical(each.name(), value));
                });
    }

    private static Plan plan(
            Map<String, @Nullable Object> queue,
            boolean exists,
            List<ConfigChange> changes,
            Map<String, String> before) {
        List<Map<String, @Nullable Object>> targets = new ArrayList<>();
        targets.add(queue);
        targets.getFirst().put("exists", exists);
        for (ConfigChange each : changes) {
            targets.add(
                    Plan.target(
                            "name",
                            each.name(),
                            "before",
                            before.get(each.name()),
                            "after",
                            each.value()));
        }
        return new Plan("put_queue", targets);
    }

    private static Map<String, @Nullable Object> target(TopicImage topic, String group) {
        return target(topic.name(), topic, group);
    }

    private static Map<String, @Nullable Object> target(
            String name, @Nullable TopicImage topic, String group) {
        return Plan.target(
                "topic_name",
                name,
                "topic_id",
                topic == null ? null : topic.id().toString(),
                "group",
                group);
    }

    void delete(HttpCall call, String topic, String group) {
        TopicImage found = authorize(call, topic, Operation.READ);
        var _ = existing(call, topic, group);
        orProblem(services.metadata().image().access().queueDeletionRejection(topic, group));

        PlanRequest.of(call.request())
                .confirm(
                        () -> deletionPlan(call, found, group),
                        () -> requireNoMembers(call, topic, group));
        orProblem(queue(call, topic, group).delete().join());
        KeepUnread.ofDeletion(services, call, topic, group).apply();
        call.empty(204);
    }

    private Plan deletionPlan(HttpCall call, TopicImage topic, String group) {
        return new Plan("delete_queue", List.of(target(topic, group)))
                .withEffects(() -> {
                    var effects =
                            new ArrayList<>(deletion(call, "queue " + group, topic.name(), group));
                    effects.add(Effect.QUEUE_RELEASED);
                    return effects;
                });
    }

    /** Completes the dry run of a dismissal, or returns if the request is no dry run. */
    void confirmDismissal(HttpCall call, String topic, String group) {
        TopicImage found = authorize(call, topic, Operation.READ);
        List<QueueResult> partitions = existing(call, topic, group);
        PlanRequest.of(call.request())
                .confirm(
                        () ->
                                new Plan("dismiss_dead_letters", List.of(target(found, group)))
                                        .withEffects(() ->
                                                List.of(dismissal(call, topic, group, partitions))),
                        () -> {});
    }

    private Effect dismissal(
            HttpCall call, String topic, String group, List<QueueResult> partitions) {
        String count =
                summary(topic, group, partitions).get("dead_lettered") instanceof Long written
                        ? "up to "
                                + Effect.count(
                                        queue(call, topic, group)
                                                .waitingDeadLetters(written)
                                                .join(),
                                        "letter")
                        : "an unknown number";
        return new Effect(
                "This dismisses dead letters of queue %s (%s). Their records are not delivered again, and retention can delete them."
                        .formatted(group, count),
                true);
    }

    public List<Effect> deletion(HttpCall call, String reader, String topic, String group) {
        List<Effect> effects = new ArrayList<>(List.of(lostProgress(call, reader, topic, group)));
        effects.addAll(
                MirrorConfigs.isCopiedQueue(services.metadata().image(), topic, group)
                        ? List.of(MirroredChanges.ofDeletion("The " + reader))
                        : KeepUnread.ofDeletion(services, call, topic, group).effects());
        return effects;
    }

    /** Rejects a change of a queue or webhook that its mirror would undo. */
    public static void requireNotMirrored(MetadataImage image, String topic, String group) {
        if (MirrorConfigs.isCopiedQueue(image, topic, group)) {
            throw new ProblemException(Problem.badRequest(MirroredChanges.ofQueue(group)));
        }
    }

    private void requireNoMembers(HttpCall call, String topic, String group) {
        if (all(call).contains(new WorkQueue.Listed(topic, group, true))) {
            orProblem(
                    new Rejection(
                            ErrorCode.NON_EMPTY_GROUP,
                            "group " + group + " has active members: stop them first"));
        }
    }

    /** The effect of deleting the group's progress, with its unfinished records. */
    private Effect lostProgress(HttpCall call, String reader, String topic, String group) {
        List<@Nullable Long> unfinished = new ArrayList<>();
        for (QueueResult each : orProblem(queue(call, topic, group).counts().join())) {
            QueueCounts counts = each.counts();
            if (!each.hasFailedWith(ErrorCode.GROUP_ID_NOT_FOUND)) {
                unfinished.add(counts == null ? null : Long.valueOf(counts.lag()));
            }
        }
        return Effect.ofProgressDeletion(reader, topic, unfinished);
    }

    /** The route table checks only the permission on the group. */
    private TopicImage authorize(HttpCall call, String topic, Operation onTopic) {
        call.require(onTopic, ResourceKind.TOPIC, topic);
        return orProblem(services.metadata().topic(topic));
    }

    private WorkQueue queue(HttpCall call, String topic, String group) {
        return orProblem(services.directory()).of(topic, group, call.caller().now());
    }

    private List<WorkQueue.Listed> all(HttpCall call) {
        var _ = orProblem(services.metadata().known());
        return orProblem(orProblem(services.directory()).list(call.caller().now()).join());
    }

    /** A queue whose Kafka members have not fetched yet exists only at the coordinator. */
    private List<QueueResult> existing(HttpCall call, String topic, String group) {
        List<QueueResult> partitions = orProblem(queue(call, topic, group).counts().join());
        if (isAbsent(partitions) && !isListed(call, topic, group)) {
            throw new ProblemException(
                    Problem.notFound(
                            "topic %s has no queue %s: create it, or list the queues at /topics/%s/queues"
                                    .formatted(topic, group, topic)));
        }
        return partitions;
    }

    private static boolean isAbsent(List<QueueResult> partitions) {
        return partitions.stream()
                .allMatch(each -> each.hasFailedWith(ErrorCode.GROUP_ID_NOT_FOUND));
    }

    public Map<String, @Nullable Object> summary(
            String topic, String group, List<QueueResult> partitions) {
        var json = new LinkedHashMap<String, @Nullable Object>();
        json.put("topic", topic);
        json.put("group", group);
        json.put("paused", Boolean.parseBoolean(setting(group, ShareConfigs.PAUSED)));
        putCounts(json, partitions);
        MetadataImage image = services.metadata().image();
        QueueOptions.addTo(json, image, group);
        boolean isNamed = RetentionHold.namedBy(image, topic).contains(group);
        json.put("keep_unread", isNamed);
        json.put(
                "retention_waits",
                isNamed
                        || (RetentionHold.hasDefaultRetention(image, topic)
                                && TopicQueues.has(image, topic, group)));
        json.put(
                "has_dead_letter_topic", !setting(group, ShareConfigs.DEAD_LETTER_TOPIC).isEmpty());
        json.put(
                "problem",
                partitions.stream()
                        .map(QueueAdministration::problem)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null));
        QueueOptions.conditionsOf(image, group)
                .accept(_ -> {}, why -> json.putIfAbsent("problem", why.message()));
        return json;
    }

    private static @Nullable String problem(QueueResult partition) {
        Rejection error = partition.error();
        QueueCounts counts = partition.counts();
        return error != null ? error.message() : counts == null ? null : counts.problem();
    }

    public Map<String, @Nullable Object> details(
            HttpCall call, String topic, String group, List<QueueResult> results) {
        Map<String, @Nullable Object> json = summary(topic, group, results);
        List<Object> partitions = new ArrayList<>();
        for (QueueResult result : results) {
            QueueCounts counts = result.counts();
            var partition = new LinkedHashMap<String, @Nullable Object>();
            partition.put("partition", partitions.size());
            partition.put("start_offset", counts == null ? null : counts.startOffset());
            putCounts(partition, List.of(result));
            partition.put("problem", problem(result));
            partitions.add(partition);
        }
        json.put("partitions", partitions);
        MetadataImage image = services.metadata().image();
        if (DeadLetterPermissions.creator(image, group) instanceof Creator creator
                && TokenGroups.warning(
                                creator.caller(),
                                image.access(),
                                "set " + ShareConfigs.DEAD_LETTER_TOPIC + " again")
                        instanceof String warning) {
            json.put("warning", warning);
        }
        if (call.caller().now().allows(Operation.DESCRIBE_CONFIGS, ResourceKind.GROUP, group)) {
            Map<String, String> configs = new TreeMap<>();
            SETTINGS.forEach(name -> configs.put(name, setting(group, name)));
            if (!image.configs(ConfigResource.group(group))
                    .containsKey(ShareConfigs.OFFSET_RESET)) {
                // The default depends on who created the queue.
                configs.compute(
                        ShareConfigs.OFFSET_RESET,
                        (_, _) -> TopicQueues.start(image, topic, group));
            }
            json.put("configs", configs);
        }
        return json;
    }

    private String setting(String group, String name) {
        return ShareConfigs.value(
                EffectiveConfigs.ofCluster(services.metadata().image()), group, name);
    }

    /** A total is null unless every partition has reported its counts. */
    private void putCounts(Map<String, @Nullable Object> json, List<QueueResult> partitions) {
        List<QueueCounts> known =
                partitions.stream().map(QueueResult::counts).filter(Objects::nonNull).toList();
        boolean isComplete = known.size() == partitions.size();
        for (Count count : COUNTS) {
            json.put(
                    count.field(),
                    isComplete ? known.stream().mapToLong(count.read()).sum() : null);
        }
        long oldestMs =
                known.stream()
                        .filter(each -> each.lag() > 0)
                        .mapToLong(QueueCounts::oldestTimestampMs)
                        .min()
                        .orElse(-1);
        json.put(
                "oldest_age_ms",
                isComplete && oldestMs >= 0
                        ? Math.max(0, services.clock().nowMs() - oldestMs)
                        : null);
    }

    private static void send(HttpCall call, int status, Object body) throws IOException {
        call.response().setHeader("Cache-Control", "no-store");
        call.json(status, JsonMapper.shared().writeValueAsBytes(body));
    }
}
