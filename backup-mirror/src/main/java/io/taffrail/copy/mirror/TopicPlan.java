package io.taffrail.copy.mirror;

import io.taffrail.copy.CopiedReplicas;
import io.taffrail.copy.CopiedTiering;
import io.taffrail.copy.Names;
import io.taffrail.copy.kafka.Outcome;
import io.taffrail.copy.kafka.PublicCluster;
import io.taffrail.copy.kafka.PublicCluster.Layout;
import io.taffrail.copy.kafka.PublicCluster.Setting;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.kafka.TopicChanges.Change;
import io.taffrail.copy.kafka.TopicChanges.NewTopic;
import io.taffrail.kernel.config.BackupConfigs;
import io.taffrail.kernel.config.ConfigKey;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.config.RetentionHold;
import io.taffrail.kernel.config.ScheduleConfigs;
import io.taffrail.kernel.config.TierConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.CanaryTopic;
import io.taffrail.kernel.metadata.Companion;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.metadata.TopicQueues;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Decides how the target's topics must change to match the source's. Pure. */
final class TopicPlan {

    /**
     * The defaults of the source that a topic keeps. The others, such as those for syncs and
     * elections, are properties of a cluster.
     */
    private static final Set<String> INHERITED =
            Set.of(
                    TopicConfigs.CLEANUP_POLICY,
                    TopicConfigs.COMPRESSION_TYPE,
                    TopicConfigs.DELETE_RETENTION_MS,
                    TopicConfigs.MAX_COMPACTION_LAG_MS,
                    TopicConfigs.MAX_MESSAGE_BYTES,
                    TopicConfigs.MESSAGE_TIMESTAMP_AFTER_MAX_MS,
                    TopicConfigs.MESSAGE_TIMESTAMP_BEFORE_MAX_MS,
                    TopicConfigs.MESSAGE_TIMESTAMP_TYPE,
                    TopicConfigs.MIN_CLEANABLE_DIRTY_RATIO,
                    TopicConfigs.MIN_COMPACTION_LAG_MS,
                    TopicConfigs.RETENTION_BYTES,
                    TopicConfigs.RETENTION_MAX_MS,
                    TopicConfigs.RETENTION_MS,
                    TopicConfigs.SEGMENT_BYTES,
                    TopicConfigs.SEGMENT_MS);

    /** Internal topics that Metadata does not mark as such. */
    private static final List<String> UNMARKED_INTERNAL =
            List.of(
                    CanaryTopic.NAME,
                    "__cluster_metadata",
                    "__remote_log_metadata",
                    "__amazon_msk_canary*");

    /**
     * Before Kafka 3.6, this limits timestamps in both directions. Until 4.0, it is their default.
     */
    private static final String TIMESTAMP_DIFFERENCE = "message.timestamp.difference.max.ms";

    final List<NewTopic> created = new ArrayList<>();
    final Map<String, Integer> grown = new TreeMap<>();
    final List<Change> changed = new ArrayList<>();

    /** The topics that exist in the target, and are still mirrored. */
    final List<MirroredTopic> continued = new ArrayList<>();

    /** The selected topics that cannot be copied, with the reasons. */
    final Map<String, String> omitted = new TreeMap<>();

    /** Likewise, those whose settings and whose new partitions cannot be copied. */
    final Map<String, String> stale = new TreeMap<>();

    final Map<String, String> stunted = new TreeMap<>();

    /** The promoted topics whose name the source still uses. */
    final List<MirroredTopic> promoted = new ArrayList<>();

    /** Sentences about what could not be compared. */
    final List<String> delays = new ArrayList<>();

    final List<String> notes = new ArrayList<>();

    /** The topics that have a setting which is not copied, by the reason. */
    private final Map<String, List<String>> unsupported = new TreeMap<>();

    private final Layout source;
    private final Router.Metadata target;
    private final Map<String, Outcome<Map<String, Setting>>> settings;

    /**
     * @param topics the selected topics of the source
     * @param settings the source's settings of the topics that are to be created or updated
     */
    TopicPlan(
            Layout source,
            List<PublicCluster.Topic> topics,
            Map<String, Outcome<Map<String, Setting>>> settings,
            Router.Metadata target) {
        this.source = source;
        this.target = target;
        this.settings = settings;
        topics.forEach(this::plan);
        unsupported.forEach((why, names) ->
                notes.add(
                        "A setting of %s %s is not copied: %s."
                                .formatted(
                                        names.size() == 1 ? "topic" : "topics",
                                        Names.listed(names),
                                        why)));
    }

    /** The topic of each sentence. */
    Map<String, String> problems() {
        Map<String, String> problems = new LinkedHashMap<>();
        omitted.forEach((topic, why) ->
                problems.put("Topic %s is not copied: %s".formatted(topic, why), topic));
        stunted.forEach((topic, why) ->
                problems.put(
                        "The new partitions of topic %s are not copied: %s".formatted(topic, why),
                        topic));
        stale.forEach((topic, why) ->
                problems.put(
                        "The settings of topic %s are not copied: %s".formatted(topic, why),
                        topic));
        return problems;
    }

    /** These describe the cluster that has them. */
    static boolean isInternal(PublicCluster.Topic topic) {
        String name = topic.name();
        return (topic.isInternal() && !Companion.isReserved(name))
                || Names.matches(UNMARKED_INTERNAL, name)
                || (StateTopics.contains(name) && !name.equals(StateTopics.SCHEMAS));
    }

    static String defaultOf(Router.Metadata target, String name) {
        return target.topicDefaults().getOrDefault(name, TopicConfigs.key(name).defaultValue());
    }

    private void plan(PublicCluster.Topic topic) {
        String name = topic.name();
        TopicImage existing = target.image().topic(name);
        MirroredTopic mirrored = existing == null ? null : MirroredTopic.of(target, existing);
        if (existing == null && Companion.ofName(name) instanceof Companion kind) {
            createCompanion(kind, topic);
        } else if (existing == null) {
            create(topic);
        } else if (mirrored == null || !mirrored.isFrom(source)) {
            omitted.put(
                    name,
                    "the target has another topic of that name. Delete it, or leave it out with --exclude "
                            + name);
        } else if (mirrored.isPromoted()) {
            promoted.add(mirrored);
        } else if (mirrored.in(source) != null) {
            update(topic, mirrored);
        }
    }

    /** Its records must not reach any other topic than the copy of their own. */
    private void createCompanion(Companion kind, PublicCluster.Topic companion) {
        TopicImage topic = target.image().topic(Companion.ownerOf(companion.name()));
        MirroredTopic copy = topic == null ? null : MirroredTopic.of(target, topic);
        if (!companion.isInternal()) {
            omitted.put(
                    companion.name(),
                    "its name is reserved for %s. Leave it out with --exclude %s"
                            .formatted(kind.contents(), companion.name()));
        } else if (topic == null
                || hasOutlivedOwner(companion.name())
                || (copy != null
                        && !copy.isPromoted()
                        && copy.isFrom(source)
                        && copy.in(source) != null)) {
            create(companion);
        } else if (copy != null && copy.isPromoted()) {
            omitted.put(
                    companion.name(),
                    "its topic is already promoted. Leave it out with --exclude "
                            + companion.name());
        } else {
            omitted.put(
                    companion.name(),
                    "topic %s of the target is not the copy of its topic".formatted(topic.name()));
        }
    }

    /** Targets are copied without their topic once the source has deleted it, as webhooks are. */
    boolean hasOutlivedOwner(String name) {
        return Companion.ofName(name) == Companion.TARGETS
                && !source.topics().containsKey(Companion.ownerOf(name));
    }

    private void create(PublicCluster.Topic topic) {
        Outcome<Map<String, Setting>> described = settings.get(topic.name());
        if (described == null || described.hasFailed()) {
            omitted.put(
                    topic.name(),
                    "its settings cannot be read"
                            + (described == null ? "" : ". " + described.reason()));
            return;
        }
        int replicas = CopiedReplicas.count(target.image(), topic.name(), topic.replicas());
        if (replicas < topic.replicas()) {
            notes.add(
                    "Topics with %d replicas get %d, because the target has no more brokers."
                            .formatted(topic.replicas(), replicas));
        }
        Map<String, String> wanted = settingsOf(topic.name(), described.value(), replicas);
        keepOriginalId(topic, described.value(), wanted);
        wanted.put(MirrorConfigs.SOURCE, MirroredTopic.sourceText(source, topic));
        wanted.put(MirrorConfigs.IN_PROGRESS, "true");
        created.add(new NewTopic(topic.name(), topic.partitions(), replicas, wanted));
    }

    private void update(PublicCluster.Topic topic, MirroredTopic mirrored) {
        String name = topic.name();
        continued.add(mirrored);
        if (topic.partitions() > mirrored.image().partitions().size()) {
            grown.put(name, topic.partitions());
        }
        Outcome<Map<String, Setting>> described = settings.get(name);
        if (described != null && described.hasFailed()) {
            if (!described.isRetriable()) {
                stale.put(name, described.reason());
            }
            notes.add(
                    "The settings of topic %s are not copied: %s"
                            .formatted(name, described.reason()));
        } else if (described != null && !name.equals(StateTopics.SCHEMAS)) {
            int replicas = mirrored.image().partitions().getFirst().targetReplicas().size();
            Map<String, String> wanted = settingsOf(name, described.value(), replicas);
            keepOriginalId(topic, described.value(), wanted);
            Map<String, String> own = target.image().configs(ConfigResource.topic(name));
            Set<String> deleted = new TreeSet<>(own.keySet());
            deleted.removeIf(key ->
                    wanted.containsKey(key)
                            || isOfCluster(key)
                            || isOwnTiering(key, wanted)
                            || key.equals(TopicConfigs.MIN_INSYNC_REPLICAS));
            wanted.entrySet().removeIf(each -> each.getValue().equals(own.get(each.getKey())));
            if (!wanted.isEmpty() || !deleted.isEmpty()) {
                changed.add(new Change(name, wanted, deleted));
            }
        }
    }

    /**
     * Disabling tiering would delete records that the source can still have, so a copy's settings
     * for it only follow a tiered source.
     */
    private static boolean isOwnTiering(String name, Map<String, String> wanted) {
        return TierConfigs.NAMES.contains(name)
                && !(wanted.containsKey(TierConfigs.ENABLE) && CopiedTiering.LIMITS.contains(name));
    }

    /** The overrides that make a topic behave as it does in the source. */
    private Map<String, String> settingsOf(
            String topic, Map<String, Setting> described, int replicas) {
        Map<String, String> wanted = new TreeMap<>();
        if (topic.equals(StateTopics.SCHEMAS)) {
            // The target has its own requirements for this topic.
            return wanted;
        }
        withTimestampLimits(described)
                .forEach((name, setting) -> {
                    ConfigKey key = TopicConfigs.all().find(name);
                    String value = key == null ? setting.value() : key.canonical(setting.value());
                    boolean isKept =
                            setting.isOverride()
                                    || (!Companion.isReserved(topic)
                                            && (INHERITED.contains(name)
                                                    || CopiedTiering.LIMITS.contains(name))
                                            && !value.equals(defaultOf(target, name)));
                    if (!isKept || isOfCluster(name)) {
                        return;
                    }
                    String rejection =
                            key == null
                                    ? name + " is not a topic setting of Taffrail"
                                    : key.rejection(value).map(each -> each.message()).orElse(null);
                    if (rejection == null) {
                        wanted.put(
                                setting.isOverride()
                                        ? name
                                        : RetentionHold.nameOfCopiedDefault(target.image(), name),
                                value);
                    } else {
                        unsupported.computeIfAbsent(rejection, _ -> new ArrayList<>()).add(topic);
                    }
                });
        wanted.computeIfPresent(
                TopicConfigs.MIN_INSYNC_REPLICAS,
                (_, value) ->
                        Integer.toString(Math.min(replicas, Integer.parseInt(value.strip()))));
        keepTiering(topic, described.get(TierConfigs.ENABLE), wanted);
        return wanted;
    }

    private static Map<String, Setting> withTimestampLimits(Map<String, Setting> described) {
        Map<String, Setting> current = new TreeMap<>(described);
        Setting difference = current.remove(TIMESTAMP_DIFFERENCE);
        if (difference != null) {
            for (String name :
                    List.of(
                            TopicConfigs.MESSAGE_TIMESTAMP_BEFORE_MAX_MS,
                            TopicConfigs.MESSAGE_TIMESTAMP_AFTER_MAX_MS)) {
                current.merge(
                        name,
                        difference,
                        (own, old) ->
                                own.value().equals(Long.toString(Long.MAX_VALUE)) ? old : own);
            }
        }
        return current;
    }

    /** Idempotency keys refer to the first id of a topic of Taffrail, and dead letters to any. */
    private void keepOriginalId(
            PublicCluster.Topic topic, Map<String, Setting> described, Map<String, String> wanted) {
        Setting original = described.get(BackupConfigs.ORIGINAL_TOPIC_ID);
        if (original != null
                && topic.partition(0).hasTopicId()
                && !topic.name().equals(StateTopics.SCHEMAS)) {
            wanted.put(
                    BackupConfigs.ORIGINAL_TOPIC_ID,
                    original.value().isEmpty() ? topic.id().toString() : original.value());
            Map<String, String> values = new TreeMap<>();
            described.forEach((name, setting) -> values.put(name, setting.value()));
            Set<String> ids = MirrorConfigs.formerIds(values);
            if (!ids.isEmpty() && TopicQueues.areRecorded(target.image())) {
                wanted.put(BackupConfigs.FORMER_TOPIC_IDS, String.join(",", ids));
            }
        }
    }

    private void keepTiering(String topic, @Nullable Setting enabled, Map<String, String> wanted) {
        boolean isTiered = enabled != null && Boolean.parseBoolean(enabled.value().strip());
        MetadataImage image = target.image();
        if (isTiered && (TierConfigs.isTiered(image, topic) || CopiedTiering.isPossible(image))) {
            CopiedTiering.adapt(wanted, name -> defaultOf(target, name));
        } else {
            wanted.keySet().removeAll(TierConfigs.NAMES);
            if (isTiered) {
                notes.add(CopiedTiering.note(topic));
            }
        }
    }

    /** Whether each cluster has its own value of the setting. */
    private static boolean isOfCluster(String name) {
        return MirrorConfigs.NAMES.contains(name)
                || BackupConfigs.NAMES.contains(name)
                || ScheduleConfigs.OF_SCHEDULE.contains(name)
                || name.equals(TopicConfigs.LEADER_THROTTLED_REPLICAS)
                || name.equals(TopicConfigs.FOLLOWER_THROTTLED_REPLICAS);
    }
}
