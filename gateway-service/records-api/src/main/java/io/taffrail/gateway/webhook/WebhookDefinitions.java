package io.taffrail.gateway.webhook;

import io.taffrail.gateway.clusterclient.Accounts;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ConfigChange;
import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import io.taffrail.gateway.clusterclient.WorkQueue;
import io.taffrail.gateway.queue.DeadLetterCopies;
import io.taffrail.gateway.queue.QueueCreation;
import io.taffrail.gateway.queue.QueueServices;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.AccessChange.ChangeWebhook;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.QueueDefaults;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.WebhookTopics;
import io.taffrail.kernel.runtime.Retries;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Stores and deletes webhooks together with their queues, for callers that are already authorized.
 * Calls block. The queue is created first and deleted last, so a failure leaves no webhook without
 * its queue.
 */
public final class WebhookDefinitions {

    private static final long METADATA_WAIT_MS = 5_000;
    private static final int WAITING_RECORDS_OF_TARGETS = 50_000;

    private final WebhookWorkers workers;
    private final QueueServices services;

    public WebhookDefinitions(WebhookWorkers workers) {
        this.workers = workers;
        this.services = workers.services().queues();
    }

    /** The requested settings of a new webhook, and defaults for those that its group lacks. */
    public List<ConfigChange> withDefaults(Webhook webhook, List<ConfigChange> requested) {
        Webhook.Id id = webhook.id();
        MetadataImage image = services.metadata().image();
        Map<String, String> defaults = defaults(image);
        if (webhook.hasTargets()) {
            // Earlier records would be finished before their targets exist.
            defaults.put(ShareConfigs.OFFSET_RESET, "latest");
            defaults.put(ShareConfigs.KEY_BACKLOGS, "true");
            defaults.put(
                    ShareConfigs.MAX_WAITING_RECORDS, Integer.toString(WAITING_RECORDS_OF_TARGETS));
        }
        defaults.keySet().removeAll(image.configs(ConfigResource.group(id.group())).keySet());
        requested.forEach(each -> defaults.remove(each.name()));
        List<ConfigChange> all = new ArrayList<>(requested);
        defaults.forEach((name, value) -> all.add(new ConfigChange(name, value)));
        return DeadLetterCopies.addTo(all, image, id.group());
    }

    /** Replaces each removal with a webhook's default, because a group's would discard records. */
    public static List<ConfigChange> restoreDefaults(
            List<ConfigChange> requested, MetadataImage image) {
        List<ConfigChange> all =
                new ArrayList<>(QueueCreation.replaceRemovals(requested, defaults(image)));
        // A chosen limit that equals the stored default must be told from it.
        if (requested.stream()
                .noneMatch(each -> each.name().equals(ShareConfigs.EXTENDED_RETRIES))) {
            String usual = Integer.toString(Retries.WEBHOOK_DEFAULTS.attemptsMax());
            requested.stream()
                    .filter(each ->
                            each.name().equals(ShareConfigs.DELIVERY_LIMIT.key())
                                    && (each.value() == null || usual.equals(each.value())))
                    .forEach(each ->
                            all.add(
                                    new ConfigChange(
                                            ShareConfigs.EXTENDED_RETRIES,
                                            each.value() == null ? null : "false")));
        }
        return all;
    }

    private static Map<String, String> defaults(MetadataImage image) {
        Retries retries = Retries.WEBHOOK_DEFAULTS;
        int attempts =
                ShareConfigs.DELIVERY_LIMIT.clamp(
                        retries.attemptsMax(), EffectiveConfigs.ofCluster(image));
        Map<String, String> defaults = new TreeMap<>();
        defaults.put(ShareConfigs.DELIVERY_LIMIT.key(), Integer.toString(attempts));
        defaults.put(ShareConfigs.RETRY_BACKOFF_MS, Long.toString(retries.backoffMs()));
        defaults.put(ShareConfigs.RETRY_BACKOFF_MAX_MS, Long.toString(retries.backoffMsMax()));
        defaults.put(ShareConfigs.ORDERING, "key");
        defaults.put(ShareConfigs.ISOLATION_LEVEL, "read_committed");
        defaults.put(ShareConfigs.DEAD_LETTER_TOPIC, QueueDefaults.webhookDeadLetterTopic(image));
        return defaults;
    }

    /** Rejects a change that would reorder a target's records, or let it delay the others. */
    public static @Nullable Rejection rejectionForTargets(List<ConfigChange> changes) {
        Map<String, String> required =
                Map.of(ShareConfigs.ORDERING, "key", ShareConfigs.KEY_BACKLOGS, "true");
        for (ConfigChange each : changes) {
            if (required.get(each.name()) instanceof String value && !value.equals(each.value())) {
                return new Rejection(
                        ErrorCode.INVALID_REQUEST,
                        "a webhook with targets needs %s=%s: omit the setting"
                                .formatted(each.name(), value));
            }
        }
        return null;
    }

    /** Checks the settings without applying them. */
    public CallResult<Done> validate(Webhook.Id id, List<ConfigChange> changes, Caller caller) {
        return configure(id, changes, caller, true);
    }

    /** Creates or replaces a webhook, on behalf of its creator. */
    public CallResult<Done> put(
            Webhook webhook, @Nullable Webhook before, List<ConfigChange> changes) {
        Webhook.Id id = webhook.id();
        Caller caller = webhook.creator();
        return configure(id, changes, caller, false)
                .flatMap(_ -> createDeadLetterTopic(new QueueCreation(services, caller), changes))
                .map(_ ->
                        await(image ->
                                areSet(changes, image.configs(ConfigResource.group(id.group())))))
                .flatMap(_ -> queue(id, caller))
                .flatMap(queue -> queue.create().join())
                .flatMap(_ -> unsetStart(id, caller))
                .map(done -> before == null ? noteCreation(id) : done)
                .flatMap(_ -> before == null ? createTopics(webhook) : CallResult.of(Done.DONE))
                .flatMap(_ -> store(id, webhook, before, caller))
                // The deletion of the topic's last other webhook may just have removed its targets.
                .flatMap(_ -> before == null ? createTopics(webhook) : CallResult.of(Done.DONE));
    }

    /** A webhook does not depend on its log, so a failure only mixes two histories. */
    private Done noteCreation(Webhook.Id id) {
        if (services.metadata().image().topic(WebhookTopics.deliveries(id.topic())) != null) {
            var _ = new DeliveryLog(id, workers.services()).onCreated();
        }
        return Done.DONE;
    }

    /** An application can read the events of targets before the first one. */
    private CallResult<Done> createTopics(Webhook webhook) {
        if (!webhook.hasTargets()) {
            return CallResult.of(Done.DONE);
        }
        return workers.services()
                .logs()
                .ensure(WebhookTopics.deliveries(webhook.id().topic()))
                .flatMap(_ -> new TargetTable(webhook, workers.services()).create());
    }

    /**
     * Once the queue exists, the setting could only skip the first records of a recreated topic.
     */
    private CallResult<Done> unsetStart(Webhook.Id id, Caller caller) {
        Predicate<MetadataImage> isUnset =
                image ->
                        !image.configs(ConfigResource.group(id.group()))
                                .containsKey(ShareConfigs.OFFSET_RESET);
        if (isUnset.test(services.metadata().image())) {
            return CallResult.of(Done.DONE);
        }
        var unset = new ConfigChange(ShareConfigs.OFFSET_RESET, null);
        return configure(id, List.of(unset), caller, false).map(_ -> await(isUnset));
    }

    /** The settings must be applied first, because they determine where a new queue starts. */
    private static boolean areSet(List<ConfigChange> changes, Map<String, String> stored) {
        return changes.stream()
                .allMatch(each -> each.value() == null || stored.containsKey(each.name()));
    }

    private CallResult<Done> configure(
            Webhook.Id id, List<ConfigChange> changes, Caller caller, boolean isDryRun) {
        return changes.isEmpty()
                ? CallResult.of(Done.DONE)
                : admin(caller)
                        .alterConfigs(ConfigResource.group(id.group()), changes, isDryRun)
                        .join();
    }

    /** Creates the default dead-letter topic, if the changes select it. */
    public static CallResult<Done> createDeadLetterTopic(
            QueueCreation creation, List<ConfigChange> changes) {
        String name = QueueDefaults.webhookDeadLetterTopic(creation.services().metadata().image());
        return changes.contains(new ConfigChange(ShareConfigs.DEAD_LETTER_TOPIC, name))
                ? creation.createDeadLetterTopic(name)
                : CallResult.of(Done.DONE);
    }

    /**
     * Replaces only the definition, and waits until this gateway's metadata shows the change.
     *
     * @param webhook null deletes it
     */
    public CallResult<Done> store(
            Webhook.Id id, @Nullable Webhook webhook, @Nullable Webhook before, Caller caller) {
        UUID replaced = before == null ? null : before.revision();
        CallResult<Done> result =
                new Accounts(services.metadata(), services.cluster())
                        .change(caller, new ChangeWebhook(id, webhook, replaced))
                        .join();
        if (result instanceof CallResult.Success<Done>) {
            awaitReplaced(id, before);
        }
        return result;
    }

    /** Waits briefly until this gateway's metadata no longer has that definition. */
    public void awaitReplaced(Webhook.Id id, @Nullable Webhook before) {
        var _ = await(image -> !Objects.equals(image.access().webhooks().get(id), before));
    }

    private Done await(Predicate<MetadataImage> isApplied) {
        var _ = services.metadata().await(isApplied, METADATA_WAIT_MS).join();
        return Done.DONE;
    }

    /** Must be called on the webhook's gateway, whose worker would otherwise recreate the queue. */
    public CallResult<Done> delete(Webhook webhook, Caller caller) {
        Webhook.Id id = webhook.id();
        return store(id, null, webhook, caller)
                .flatMap(_ -> {
                    workers.awaitStopped(id);
                    return deleteQueue(id, caller)
                            .fold(
                                    CallResult::of,
                                    why ->
                                            CallResult.failure(
                                                    why.reason(),
                                                    "%s was deleted, but its group %s remains: %s"
                                                            .formatted(
                                                                    id,
                                                                    id.group(),
                                                                    why.message())));
                });
    }

    private CallResult<Done> deleteQueue(Webhook.Id id, Caller caller) {
        List<ConfigChange> unset =
                services
                        .metadata()
                        .image()
                        .configs(ConfigResource.group(id.group()))
                        .keySet()
                        .stream()
                        .map(name -> new ConfigChange(name, null))
                        .toList();
        CallResult<Done> deleted = queue(id, caller).flatMap(queue -> queue.delete().join());
        return ignoring(deleted, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, ErrorCode.GROUP_ID_NOT_FOUND)
                .flatMap(_ -> {
                    // If this fails, only the name of an empty group remains.
                    var _ =
                            services.cluster()
                                    .groupDirectory(Access.unrestricted(caller))
                                    .delete(id.group())
                                    .join();
                    return configure(id, unset, caller, false);
                })
                // The next PUT must not mistake these settings for those of an existing group.
                .map(_ ->
                        await(image -> image.configs(ConfigResource.group(id.group())).isEmpty()));
    }

    private static CallResult<Done> ignoring(CallResult<Done> result, ErrorCode... reasons) {
        return result instanceof CallResult.Failure<Done>(Rejection why)
                        && List.of(reasons).contains(why.reason())
                ? CallResult.of(Done.DONE)
                : result;
    }

    private CallResult<WorkQueue> queue(Webhook.Id id, Caller caller) {
        return services.directory()
                .map(queues -> queues.of(id.topic(), id.group(), Access.unrestricted(caller)));
    }

    private ClusterAdmin admin(Caller caller) {
        return services.cluster().admin(Access.unrestricted(caller));
    }
}
