package io.taffrail.copy.backup;

import io.taffrail.copy.CopiedHolds;
import io.taffrail.copy.CopiedReplicas;
import io.taffrail.copy.CopiedTiering;
import io.taffrail.copy.Names;
import io.taffrail.copy.TargetLevel;
import io.taffrail.copy.backup.Manifest.Topic;
import io.taffrail.copy.kafka.Router.Metadata;
import io.taffrail.copy.run.CopyException;
import io.taffrail.kernel.access.InboundEndpoint;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.config.BackupConfigs;
import io.taffrail.kernel.config.ConfigKey;
import io.taffrail.kernel.config.DeadLetterPermissions;
import io.taffrail.kernel.config.GroupConfigs;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.config.Protections;
import io.taffrail.kernel.config.QueueDefaults;
import io.taffrail.kernel.config.RetentionHold;
import io.taffrail.kernel.config.ScheduleConfigs;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.config.TierConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.CanaryTopic;
import io.taffrail.kernel.metadata.Companion;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.ImageCodec;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.AccessEvent;
import io.taffrail.kernel.metadata.MetadataEvent.AclAdded;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.MetadataEvent.InboundChanged;
import io.taffrail.kernel.metadata.MetadataEvent.QuotaChanged;
import io.taffrail.kernel.metadata.MetadataEvent.WebhookChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.QueueStateTopic;
import io.taffrail.kernel.metadata.ScheduleTopics;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.metadata.TopicQueues;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Decides what a restore does, from the backup and the target's metadata. Pure. */
public final class RestorePlan {

    /** A new cluster may have these. */
    private static final Set<String> OF_EVERY_CLUSTER =
            Set.of(
                    CoordinatedTopics.CONSUMER_OFFSETS,
                    CoordinatedTopics.TRANSACTION_STATE,
                    QueueStateTopic.NAME,
                    CanaryTopic.NAME);

    /** Settings that describe the original nodes, rather than the data. */
    private static final Pattern OF_NODES =
            Pattern.compile(
                    ".*(replication\\.factor|min\\.isr|min\\.insync\\.replicas|throttled\\.\\w+)|rebalance\\.state|cluster\\.(members|passive)|backup\\.last\\.ms|listener\\..*|ssl\\..*");

    static final int EVENTS_AT_ONCE = 2_000;

    private final Manifest backup;
    private final RestoreOptions options;
    private final Metadata target;
    private final MetadataImage source;
    private final List<ConfigChanged> holds;
    private final Map<String, String> clusterSettings = new TreeMap<>();
    private final List<RestoredTopic> topics = new ArrayList<>();
    private final List<Topic> letterTopics = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final Set<String> lacking = new TreeSet<>();

    /**
     * @param name its name in the target
     * @param isExpiring whether its retention would soon delete restored records
     * @param isFinished whether an earlier attempt has restored it
     */
    public record RestoredTopic(
            Topic source,
            String name,
            int replicas,
            Map<String, String> settings,
            boolean isExpiring,
            boolean isFinished) {}

    /**
     * @param source the backup's metadata; empty for a single topic
     */
    RestorePlan(
            Manifest backup,
            MetadataImage source,
            RestoreOptions options,
            Metadata target,
            long nowMs) {
        this.backup = backup;
        this.options = options;
        this.target = target;
        // Topics are finished last. Since then, operators may have changed the restored metadata.
        boolean isImported =
                backup.topics().stream()
                        .anyMatch(topic ->
                                (options.isWholeCluster() || options.includes(topic.name()))
                                        && isFinished(topic, topic.name()));
        this.source = isImported ? MetadataImage.EMPTY : source;
        this.holds =
                CopiedHolds.additions(
                        target.image(),
                        isImported ? List.of() : backup.holds(),
                        topic -> options.includes(topic) && options.nameOf(topic).equals(topic));
        TargetLevel.require(target.image());
        clusterSettings.putAll(this.source.configs(ConfigResource.ALL_BROKERS));
        clusterSettings
                .keySet()
                .removeIf(name ->
                        OF_NODES.matcher(name).matches()
                                || (CopiedTiering.isDefaultLimit(name)
                                        && !CopiedTiering.isPossible(target.image()))
                                || target.image()
                                        .configs(ConfigResource.ALL_BROKERS)
                                        .containsKey(name));
        notes.addAll(backup.warnings());
        for (Topic topic : selected()) {
            topics.add(plan(topic, options.nameOf(topic.name()), nowMs));
        }
        requireRoom();
        Set<UUID> open =
                unfinished().stream().map(each -> each.source().id()).collect(Collectors.toSet());
        if (options.restoresPositions()
                && backup.queues().stream().anyMatch(queue -> open.contains(queue.topicId()))) {
            backup.topics().stream()
                    .filter(topic ->
                            !options.includes(topic.name())
                                    && DeadLetterPermissions.accepts(
                                            target.image(), topic.name(), topic.settings()))
                    .forEach(letterTopics::add);
        }
        if (options.isWholeCluster()
                && !unfinished().isEmpty()
                && unfinished().size() < topics.size()) {
            notes.add(
                    "An earlier command finished some topics, so they, access control and the cluster settings are not restored again.");
        }
        noteScope();
        noteSinks();
        noteSecurity(source);
        noteAccess();
    }

    public Manifest backup() {
        return backup;
    }

    public List<RestoredTopic> topics() {
        return topics;
    }

    List<RestoredTopic> unfinished() {
        return topics.stream().filter(topic -> !topic.isFinished()).toList();
    }

    /** The dead-letter topics that are not restored, but can have letters of those that are. */
    List<Topic> letterTopics() {
        return letterTopics;
    }

    /** What the operator must know, as sentences. */
    public List<String> notes() {
        return notes;
    }

    void note(String sentence) {
        notes.add(sentence);
    }

    RestoreOptions options() {
        return options;
    }

    Map<String, String> clusterSettings() {
        return clusterSettings;
    }

    private List<Topic> selected() {
        Set<String> names =
                backup.topics().stream()
                        .map(Topic::name)
                        .collect(Collectors.toCollection(TreeSet::new));
        for (String name :
                Stream.concat(Stream.ofNullable(options.topic()), options.excluded().stream())
                        .toList()) {
            if (!names.contains(name)
                    && (name.equals(options.topic()) || target.image().topic(name) == null)) {
                throw new CopyException(
                        "Backup %s has no topic %s. Its topics are: %s.",
                        backup.id(), name, Names.listed(names));
            }
        }
        if (Stream.of(options.topic(), options.newName())
                .anyMatch(name ->
                        name != null
                                && (StateTopics.contains(name)
                                        || Companion.isReserved(name)
                                        || OF_EVERY_CLUSTER.contains(name)))) {
            throw new CopyException(
                    "An internal topic cannot be restored alone. Restore the whole backup into an empty cluster.");
        }
        return backup.topics().stream().filter(each -> options.includes(each.name())).toList();
    }

    private RestoredTopic plan(Topic topic, String name, long nowMs) {
        TopicImage existing = target.image().topic(name);
        int replicas =
                existing == null
                        ? replicas(topic)
                        : existing.partitions().getFirst().targetReplicas().size();
        Map<String, String> settings = new TreeMap<>(topic.settings());
        settings.keySet()
                .removeIf(key ->
                        OF_NODES.matcher(key).matches() || BackupConfigs.NAMES.contains(key));
        boolean isExpiring = false;
        if (ScheduleTopics.hasPrefix(name)) {
            keepMinimum(topic, replicas, settings);
            settings.remove(ScheduleConfigs.STATE);
            notes.add(
                    "The pending records of topic %s are restored, and delivered when they are due, even if the original cluster has delivered them since the backup. "
                            .formatted(ScheduleTopics.targetOf(name)));
        } else if (Companion.isReserved(name)) {
            keepMinimum(topic, replicas, settings);
        } else if (!StateTopics.contains(name)) {
            keepInherited(topic, replicas, settings);
            keepTiering(topic, name, settings);
            isExpiring = noteRetention(topic, name, nowMs);
            noteHold(topic, name);
        }
        if (options.isWholeCluster()) {
            settings.put(
                    BackupConfigs.ORIGINAL_TOPIC_ID,
                    topic.settings()
                            .getOrDefault(BackupConfigs.ORIGINAL_TOPIC_ID, topic.id().toString()));
        }
        if (options.isWholeCluster() && TopicQueues.areRecorded(target.image())) {
            Set<String> ids = MirrorConfigs.formerIds(topic.settings());
            ids.add(topic.id().toString());
            settings.put(BackupConfigs.FORMER_TOPIC_IDS, String.join(",", ids));
        }
        settings.put(
                BackupConfigs.RESTORED_FROM, RestoreMark.of(backup, topic.name(), options).text());
        settings.put(BackupConfigs.IN_PROGRESS, "true");
        return new RestoredTopic(
                topic, name, replicas, settings, isExpiring, isFinished(topic, name));
    }

    private boolean isFinished(Topic topic, String name) {
        return isOurs(target.image(), topic, name) && !isInProgress(name);
    }

    private boolean isInProgress(String name) {
        return target.image()
                .configs(ConfigResource.topic(name))
                .containsKey(BackupConfigs.IN_PROGRESS);
    }

    private int replicas(Topic topic) {
        return options.replicas() > 0
                ? options.replicas()
                : CopiedReplicas.count(target.image(), topic.name(), topic.replicas());
    }

    /** A topic that inherited unlimited retention must not inherit seven days in the target. */
    private void keepInherited(Topic topic, int replicas, Map<String, String> settings) {
        backup.topicDefaults()
                .forEach((name, value) -> {
                    ConfigKey key = TopicConfigs.all().find(name);
                    boolean isRestored =
                            key != null
                                    && key.brokerSynonyms().stream()
                                            .anyMatch(each ->
                                                    clusterSettings.containsKey(each.name()));
                    if (key != null
                            && !isRestored
                            && !OF_NODES.matcher(name).matches()
                            && !value.equals(
                                    target.topicDefaults()
                                            .getOrDefault(name, key.defaultValue()))) {
                        settings.putIfAbsent(
                                topic.settings().containsKey(name)
                                        ? name
                                        : RetentionHold.nameOfCopiedDefault(target.image(), name),
                                value);
                    }
                });
        keepMinimum(topic, replicas, settings);
    }

    private void keepMinimum(Topic topic, int replicas, Map<String, String> settings) {
        int minimum = (int) Math.min(number(topic, TopicConfigs.MIN_INSYNC_REPLICAS), replicas);
        if (topic.settings().containsKey(TopicConfigs.MIN_INSYNC_REPLICAS)
                || minimum
                        > Integer.parseInt(
                                target.topicDefaults()
                                        .getOrDefault(TopicConfigs.MIN_INSYNC_REPLICAS, "1")
                                        .strip())) {
            settings.put(TopicConfigs.MIN_INSYNC_REPLICAS, Integer.toString(minimum));
        }
    }

    private void keepTiering(Topic topic, String name, Map<String, String> settings) {
        boolean isTiered = TierConfigs.isSet(topic.settings(), TierConfigs.ENABLE);
        if (isTiered && CopiedTiering.isPossible(target.image())) {
            CopiedTiering.adapt(settings, key -> effective(topic, key));
        } else {
            settings.keySet().removeAll(TierConfigs.NAMES);
            if (isTiered) {
                notes.add(CopiedTiering.note(name));
            }
        }
    }

    private String effective(Topic topic, String name) {
        return topic.settings().getOrDefault(name, inherited(topic, name)).strip();
    }

    private String inherited(Topic topic, String name) {
        return name.equals(TopicConfigs.RETENTION_MS)
                        && topic.settings().get(TopicConfigs.RETENTION_DEFAULT_MS)
                                instanceof String copied
                ? copied
                : backup.topicDefaults().getOrDefault(name, TopicConfigs.key(name).defaultValue());
    }

    private long number(Topic topic, String name) {
        return Long.parseLong(effective(topic, name));
    }

    private void noteHold(Topic topic, String name) {
        List<String> groups = RetentionHold.parse(effective(topic, TopicConfigs.RETENTION_GROUPS));
        if (!groups.isEmpty()) {
            notes.add(
                    "Topic %s keeps the records that these groups have not finished beyond its retention.ms, up to its retention.max.ms: %s. A group whose position is not restored holds all records."
                            .formatted(name, Names.listed(groups)));
        }
    }

    /** Returns whether retention would delete records of the topic before the pause ends. */
    private boolean noteRetention(Topic topic, String name, long nowMs) {
        long retentionMs = number(topic, TopicConfigs.RETENTION_MS);
        long retentionBytes = number(topic, TopicConfigs.RETENTION_BYTES);
        long oldestMs =
                topic.partitions().stream()
                        .mapToLong(Manifest.Partition::oldestMs)
                        .min()
                        .orElse(Long.MAX_VALUE);
        boolean isTooOld =
                retentionMs >= 0 && nowMs + options.effectivePauseMs() - oldestMs > retentionMs;
        boolean isTooLarge =
                retentionBytes >= 0
                        && topic.partitions().stream()
                                .anyMatch(each -> each.sizeBytes() > retentionBytes);
        if (!effective(topic, TopicConfigs.CLEANUP_POLICY).contains("delete")
                || !(isTooOld || isTooLarge)) {
            return false;
        }
        String setting = isTooOld ? TopicConfigs.RETENTION_MS : TopicConfigs.RETENTION_BYTES;
        notes.add(
                "Once its retention resumes, topic %s loses the records beyond its %s of %d%s%s. To keep them, run `taffrail topic alter %s -c %s=-1`."
                        .formatted(
                                name,
                                setting,
                                isTooOld ? retentionMs : retentionBytes,
                                isTooOld
                                                && !topic.settings().containsKey(setting)
                                                && TopicQueues.areRecorded(target.image())
                                        ? ", unless a queue or sink holds them"
                                        : "",
                                isTooOld
                                        ? "; the oldest is from " + Instant.ofEpochMilli(oldestMs)
                                        : "",
                                name,
                                setting));
        return true;
    }

    /** Only what an earlier attempt of this restore has created may exist. */
    private void requireRoom() {
        Map<String, RestoredTopic> byName =
                topics.stream().collect(Collectors.toMap(RestoredTopic::name, each -> each));
        List<String> others = new ArrayList<>();
        for (TopicImage existing : target.image().topics()) {
            RestoredTopic planned = byName.get(existing.name());
            if (planned == null
                    ? options.isWholeCluster()
                            && !OF_EVERY_CLUSTER.contains(existing.name())
                            && !options.excludes(existing.name())
                    : !isOurs(target.image(), planned.source(), planned.name())) {
                others.add(existing.name());
            }
        }
        List<String> abandoned = others.stream().filter(this::isInProgress).toList();
        if (!abandoned.isEmpty()) {
            throw new CopyException(
                    "Another restore has not finished the topics %s. Continue it with `taffrail restore TARGET %s`, or %s.",
                    Names.listed(abandoned),
                    InterruptedRestore.arguments(target.image(), abandoned.getFirst()),
                    InterruptedRestore.remedy(abandoned));
        }
        if (!others.isEmpty()) {
            throw options.isWholeCluster()
                    ? new CopyException(
                            "The cluster is not empty: it has the topics %s. Restore into a new cluster while no clients are connected, keep those topics with --exclude, or restore one topic with --topic.",
                            Names.listed(others))
                    : new CopyException(
                            "Topic %s exists. Delete it, or choose another name with --as.",
                            others.getFirst());
        }
    }

    /** Whether the same kind of restore created the topic of that name from this source. */
    boolean isOurs(MetadataImage image, Topic topic, String name) {
        RestoreMark mark = RestoreMark.read(image, name);
        return mark != null
                && mark.backupId().equals(backup.id())
                && mark.topic().equals(topic.name())
                && InterruptedRestore.isOfWholeCluster(image, name) == options.isWholeCluster();
    }

    /**
     * @param original empty for a single topic. Version 1 has the protections only there
     */
    private void noteSecurity(MetadataImage original) {
        lacking.addAll(backup.protections());
        lacking.addAll(Protections.missing(original, List.of()));
        Protections.missing(target.image(), List.of()).forEach(lacking::remove);
    }

    /** The security that the original cluster had, and this one lacks. */
    public Set<String> lackingProtections() {
        return lacking;
    }

    private void noteScope() {
        if (options.isWholeCluster() && !backup.selection().isEmpty()) {
            notes.add("The backup has only the topics of " + backup.selection() + ".");
        }
        List<String> abandoned =
                options.excluded().stream().filter(this::isInProgress).sorted().toList();
        if (!abandoned.isEmpty()) {
            notes.add(
                    "These excluded topics stay unfinished, and reject writes until you delete them: "
                            + Names.listed(abandoned)
                            + ".");
        }
    }

    private void noteSinks() {
        List<String> groups =
                holds.stream()
                        .filter(each -> each.key().equals(GroupConfigs.RETENTION_TOPICS))
                        .map(each -> each.resource().name())
                        .toList();
        if (!groups.isEmpty()) {
            notes.add(
                    "The default retention keeps the restored records that these groups have not read: %s. If a sink no longer exists, run `taffrail topic alter TOPIC --stop-keeping-for GROUP`."
                            .formatted(Names.listed(groups)));
        }
    }

    private void noteAccess() {
        List<String> fewer =
                topics.stream()
                        .filter(each -> each.replicas() < each.source().replicas())
                        .map(RestoredTopic::name)
                        .toList();
        if (!fewer.isEmpty()) {
            notes.add(
                    "These topics get fewer replicas than they had: " + Names.listed(fewer) + ".");
        }
        List<String> kept =
                source.access().users().stream()
                        .filter(user -> !target.image().access().credentials(user).isEmpty())
                        .toList();
        if (!kept.isEmpty()) {
            notes.add(
                    "These users exist, and keep their passwords. API keys that were created with another password are not restored: "
                            + Names.listed(kept)
                            + ".");
        }
        List<String> omitted =
                source.access().inbound().values().stream()
                        .filter(each ->
                                !isRestored(each.id())
                                        && !each.equals(
                                                target.image().access().inbound().get(each.id())))
                        .map(InboundEndpoint::toString)
                        .toList();
        if (!omitted.isEmpty()) {
            notes.add(
                    "These are not restored, because their topics are not, or their names are in use: "
                            + Names.listed(omitted)
                            + ".");
        }
        List<String> webhooks = webhooks().map(Webhook.Id::toString).toList();
        if (!webhooks.isEmpty()) {
            notes.add(
                    "These webhooks are paused until you run `taffrail queue resume TOPIC webhook:TOPIC:NAME`: "
                            + Names.listed(webhooks)
                            + ".");
        }
        boolean hasSchemas =
                backup.topics().stream().anyMatch(each -> each.name().equals(StateTopics.SCHEMAS));
        if (!options.isWholeCluster()
                && hasSchemas
                && !backup.clusterId().equals(target.image().clusterId())) {
            notes.add(
                    "The backup is of another cluster, and its schemas are not restored. Records with a schema id are decoded with this cluster's schema of that id.");
        }
    }

    /** The backup's URL and secret must not replace those in use, or open a topic that stays. */
    private boolean isRestored(InboundEndpoint.Id id) {
        return !target.image().access().inbound().containsKey(id)
                && topics.stream().anyMatch(topic -> topic.name().equals(id.topic()));
    }

    /** An excluded topic keeps its own webhook of that name. */
    private boolean isKept(Webhook.Id id) {
        return options.excluded().contains(id.topic())
                && target.image().access().webhooks().containsKey(id);
    }

    /** A webhook refers to its topic by name, so the target's would send the restored records. */
    private Stream<Webhook.Id> webhooks() {
        return Stream.concat(
                        source.access().webhooks().keySet().stream().filter(id -> !isKept(id)),
                        target.image().access().webhooks().keySet().stream()
                                .filter(id ->
                                        topics.stream()
                                                .anyMatch(topic ->
                                                        !topic.isFinished()
                                                                && topic.name()
                                                                        .equals(id.topic()))))
                .distinct();
    }

    /**
     * The metadata to import, in commands of limited size. Webhooks and credentials come last, when
     * the pauses and ACLs are in place, and together, because keys depend on passwords.
     */
    List<List<MetadataEvent>> imports() {
        List<MetadataEvent> first = new ArrayList<>(holds);
        List<MetadataEvent> last = new ArrayList<>();
        Set<ConfigResource> paused =
                webhooks()
                        .map(id -> ConfigResource.group(id.group()))
                        .collect(Collectors.toCollection(TreeSet::new));
        Set<String> kept =
                target.image().access().webhooks().keySet().stream()
                        .filter(this::isKept)
                        .map(Webhook.Id::group)
                        .collect(Collectors.toSet());
        for (MetadataEvent event : ImageCodec.eventsOf(source)) {
            switch (event) {
                case ConfigChanged setting
                        when setting.resource().type() == ConfigResource.Type.GROUP -> {
                    // The queues of a standby are restored as ordinary ones, like its topics.
                    if (!setting.key().equals(MirrorConfigs.SOURCE)
                            && !setting.key().equals(GroupConfigs.RETENTION_TOPICS)
                            && !kept.contains(setting.resource().name())
                            && !(paused.contains(setting.resource())
                                    && setting.key().equals(ShareConfigs.PAUSED))) {
                        first.add(event);
                    }
                }

                case ConfigChanged former
                        when QueueDefaults.isOfFormerTopics(former.resource())
                                && TopicQueues.areRecorded(target.image()) ->
                        first.add(event);
                case InboundChanged changed when !isRestored(changed.id()) -> {}
                case WebhookChanged changed when isKept(changed.id()) -> {}
                case AclAdded _, QuotaChanged _ -> first.add(event);
                case AccessEvent _ -> last.add(event);
                default -> {}
            }
        }
        paused.forEach(group -> first.add(new ConfigChanged(group, ShareConfigs.PAUSED, "true")));
        return Stream.concat(
                        first.stream().gather(Gatherers.windowFixed(EVENTS_AT_ONCE)),
                        Stream.of(last))
                .filter(events -> !events.isEmpty())
                .toList();
    }
}
