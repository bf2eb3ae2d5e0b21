package io.taffrail.gateway.queue;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ConfigChange;
import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import io.taffrail.gateway.clusterclient.ClusterAdmin.NewTopic;
import io.taffrail.gateway.clusterclient.WorkQueue;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.config.QueueDefaults;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates queues with settings under which no job is dropped or delivered in error. They are stored
 * as group settings, so Kafka's defaults still apply to all other groups. The caller must be
 * authorized to read the queue, and needs no other permission. Calls block.
 */
public record QueueCreation(QueueServices services, Caller caller) {

    private static final Logger LOG = LoggerFactory.getLogger(QueueCreation.class);
    private static final long METADATA_WAIT_MS = 5_000;
    private static final short CLUSTER_DEFAULT = -1;

    /**
     * The settings that {@link #create} would add: none if the group is in use.
     *
     * @param requested changes that take precedence
     */
    public CallResult<List<ConfigChange>> defaults(
            WorkQueue queue, String topic, String group, List<ConfigChange> requested) {
        return queue.isGroupInUse()
                .join()
                .map(isInUse -> isInUse ? List.of() : missing(topic, group, requested));
    }

    /** The check of the group's type that {@link #create} makes, for a dry run. */
    public CallResult<Done> validateGroup(String group) {
        return services.cluster()
                .groupDirectory(Access.unrestricted(caller))
                .describe(group)
                .join()
                .fold(
                        _ ->
                                CallResult.failure(
                                        ErrorCode.GROUP_ID_NOT_FOUND,
                                        "group %s is a consumer group, not a share group: use another group id"
                                                .formatted(group)),
                        why ->
                                why.reason() == ErrorCode.GROUP_ID_NOT_FOUND
                                        ? CallResult.of(Done.DONE)
                                        : CallResult.failure(why));
    }

    /** Replaces each removal with a queue's default, because a group's would discard records. */
    public List<ConfigChange> restoreDefaults(String topic, List<ConfigChange> requested) {
        return replaceRemovals(requested, defaultsOn(topic));
    }

    /** A setting that has no entry in the defaults is still removed. */
    public static List<ConfigChange> replaceRemovals(
            List<ConfigChange> requested, Map<String, String> defaults) {
        return requested.stream()
                .map(each ->
                        each.value() == null
                                ? new ConfigChange(each.name(), defaults.get(each.name()))
                                : each)
                .toList();
    }

    private Map<String, String> defaultsOn(String topic) {
        Map<String, String> defaults = new TreeMap<>(QueueDefaults.of(services.metadata().image()));
        defaults.remove(ShareConfigs.DEAD_LETTER_TOPIC, topic);
        return defaults;
    }

    private List<ConfigChange> missing(String topic, String group, List<ConfigChange> requested) {
        Map<String, String> defaults = defaultsOn(topic);
        // The unchanged defaults of an unused group may be expiring, so they are stored again.
        if (!QueueDefaults.areAllSettingsOf(group, services.metadata().image())) {
            defaults.keySet().removeAll(settings(services.metadata().image(), group).keySet());
        }
        requested.forEach(each -> defaults.remove(each.name()));
        List<ConfigChange> changes =
                defaults.entrySet().stream()
                        .map(each -> new ConfigChange(each.getKey(), each.getValue()))
                        .toList();
        return DeadLetterCopies.areSpecified(requested)
                ? changes
                : DeadLetterCopies.addTo(changes, services.metadata().image(), group);
    }

    /** The queue state is created last, so that a failure leaves no queue without its settings. */
    public CallResult<Done> create(
            WorkQueue queue, String topic, String group, List<ConfigChange> requested) {
        return queue.register()
                .join()
                .flatMap(_ -> defaults(queue, topic, group, requested))
                .flatMap(defaults -> store(group, defaults))
                .flatMap(_ -> {
                    provideSharedTopic(group);
                    return queue.create().join();
                });
    }

    private CallResult<Done> store(String group, List<ConfigChange> defaults) {
        if (defaults.isEmpty()) {
            return CallResult.of(Done.DONE);
        }
        List<String> names =
                defaults.stream()
                        .filter(each -> each.value() != null)
                        .map(ConfigChange::name)
                        .toList();
        Predicate<MetadataImage> isApplied =
                image -> settings(image, group).keySet().containsAll(names);
        CallResult<Done> stored =
                admin().alterConfigs(ConfigResource.group(group), defaults).join();
        return stored instanceof CallResult.Failure<?>
                        || services.metadata().await(isApplied, METADATA_WAIT_MS).join()
                ? stored
                : CallResult.failure(
                        ErrorCode.REQUEST_TIMED_OUT,
                        "this gateway does not have the settings of group "
                                + group
                                + " yet: retry");
    }

    /**
     * The queue works without the topic: it holds back its dead letters and reports the problem.
     */
    private void provideSharedTopic(String group) {
        String name = QueueDefaults.deadLetterTopic(services.metadata().image());
        if (name.equals(
                        settings(services.metadata().image(), group)
                                .get(ShareConfigs.DEAD_LETTER_TOPIC))
                && createDeadLetterTopic(name) instanceof CallResult.Failure<?>(Rejection why)) {
            LOG.warn("cannot create the dead-letter topic {}: {}", name, why.message());
        }
    }

    /** Succeeds if the topic exists. */
    public CallResult<Done> createDeadLetterTopic(String name) {
        if (services.metadata().image().topic(name) != null) {
            return CallResult.of(Done.DONE);
        }
        var topic =
                new NewTopic(
                        name,
                        1,
                        CLUSTER_DEFAULT,
                        Map.of(),
                        Map.of(ShareConfigs.DEAD_LETTER_ENABLE, "true"));
        CallResult<Done> created = admin().createTopic(topic, false).join();
        return created instanceof CallResult.Failure<?>(Rejection why)
                        && why.reason() == ErrorCode.TOPIC_ALREADY_EXISTS
                ? CallResult.of(Done.DONE)
                : created;
    }

    private static Map<String, String> settings(MetadataImage image, String group) {
        return image.configs(ConfigResource.group(group));
    }

    private ClusterAdmin admin() {
        return services.cluster().admin(Access.unrestricted(caller));
    }
}
