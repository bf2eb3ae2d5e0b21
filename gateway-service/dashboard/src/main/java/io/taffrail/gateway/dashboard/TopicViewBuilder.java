package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.dashboard.BrokerSample.TopicSample;
import io.taffrail.gateway.dashboard.ImageTally.Trouble;
import io.taffrail.gateway.dashboard.TopicPageViews.Compaction;
import io.taffrail.gateway.dashboard.TopicPageViews.Partition;
import io.taffrail.gateway.dashboard.TopicPageViews.Reader;
import io.taffrail.gateway.dashboard.TopicPageViews.ReplicaLag;
import io.taffrail.gateway.dashboard.TopicPageViews.Topic;
import io.taffrail.gateway.dashboard.TopicPageViews.TopicDetail;
import io.taffrail.gateway.dashboard.TopicPageViews.TopicLag;
import io.taffrail.gateway.dashboard.TopicPageViews.TopicPage;
import io.taffrail.gateway.lag.Lag;
import io.taffrail.gateway.mirror.MirroredTopic;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.config.TierConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.wire.BrokerCompaction;
import io.taffrail.protocol.wire.BrokerCounters.Follower;
import io.taffrail.protocol.wire.BrokerCounters.Replica;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Builds the views of topics. Deterministic, without I/O.
 *
 * @param samples the counters of each topic, summed over all brokers
 * @param worst the group with the highest lag in each topic
 */
record TopicViewBuilder(
        ImageTally tally,
        EffectiveConfigs configs,
        Map<String, TopicSample> samples,
        Map<String, TopicLag> worst,
        Map<String, MirroredTopic> mirrored) {

    private static final long UNLIMITED = -1;

    /** A page of the topics that the caller may describe. */
    TopicPage page(Channel.Topics channel, Access access) {
        // Settings are looked up only for the topics of the page, not for all that are sorted.
        ViewPaging.Slice<TopicImage> page =
                ViewPaging.of(
                        tally.image().topics().stream()
                                .filter(topic -> channel.internal() || !topic.internal())
                                .filter(topic ->
                                        ViewPermissions.mayDescribeTopic(access, topic.name())),
                        TopicImage::name,
                        channel.q(),
                        order(channel.sort()),
                        channel.isDescending(),
                        channel.offset(),
                        channel.limit());
        return new TopicPage(page.total(), page.items().stream().map(this::topic).toList());
    }

    private Comparator<TopicImage> order(Channel.TopicSort sort) {
        return switch (sort) {
            case NAME -> Comparator.comparing(TopicImage::name);
            case PARTITIONS -> Comparator.comparingInt(topic -> topic.partitions().size());
            case REPLICAS -> Comparator.comparingInt(ImageTally::fewestReplicas);
            case SIZE -> Comparator.comparingLong(this::totalBytes);
            case RECORDS -> Comparator.comparingDouble(topic -> sample(topic).recordsInPerS());
            case BYTES -> Comparator.comparingDouble(topic -> sample(topic).bytesInPerS());
            case LAG -> Comparator.comparingDouble(this::lagSeconds);
        };
    }

    /** A lag of unknown duration is sorted below the known ones, and above no lag. */
    private double lagSeconds(TopicImage topic) {
        TopicLag lag = worst.get(topic.name());
        if (lag == null) {
            return -1;
        }
        Double seconds = lag.seconds();
        return seconds == null ? 0 : seconds;
    }

    private long totalBytes(TopicImage topic) {
        Long remote = remoteBytes(topic, topic.partitions());
        return sample(topic).sizeBytes() + (remote == null ? 0 : remote);
    }

    private TopicSample sample(TopicImage topic) {
        return samples.getOrDefault(topic.name(), TopicSample.NONE);
    }

    Topic topic(TopicImage topic) {
        Trouble trouble = tally.trouble(topic.name());
        TopicSample measured = samples.get(topic.name());
        TopicSample sample = measured == null ? TopicSample.NONE : measured;
        String name = topic.name();
        // Brokers may have dynamic defaults of their own.
        EffectiveConfigs configs =
                this.configs.onBroker(topic.partitions().getFirst().replicas().getFirst());
        boolean isDeleted = configs.topicList(name, TopicConfigs.CLEANUP_POLICY).contains("delete");
        return new Topic(
                name,
                topic.id().toString(),
                topic.internal(),
                topic.partitions().size(),
                topic.partitions().getFirst().targetReplicas().size(),
                trouble.underReplicated(),
                trouble.offline(),
                measured == null || trouble.offline() > 0 ? null : measured.sizeBytes(),
                remoteBytes(topic, topic.partitions()),
                Rounding.tenths(sample.recordsInPerS()),
                Rounding.tenths(sample.bytesInPerS()),
                isDeleted ? configs.topicLong(name, TopicConfigs.RETENTION_MS) : UNLIMITED,
                isDeleted ? configs.topicLong(name, TopicConfigs.RETENTION_BYTES) : UNLIMITED,
                configs.topicText(name, TopicConfigs.CLEANUP_POLICY),
                worst.get(name),
                MirrorConfigs.isMirrored(tally.image(), name)
                        ? MirrorViews.Mirror.of(
                                configs.topicText(name, MirrorConfigs.SOURCE), mirrored.get(name))
                        : null);
    }

    /**
     * @param starts the start offset of a partition, or null if unknown; likewise {@code ends}
     * @param led the state that each partition's leader reported, for open logs
     * @param compacted the compaction status that each partition's leader reported, for a compacted
     *     topic
     * @param readers the lags of each group in this topic
     */
    TopicDetail detail(
            TopicImage topic,
            IntFunction<@Nullable Long> starts,
            IntFunction<@Nullable Long> ends,
            Map<Integer, Replica> led,
            Map<Integer, BrokerCompaction.Log> compacted,
            Map<String, List<Lag>> readers,
            GroupSnapshot groups,
            HeldRecords held,
            Access access) {
        Topic summary = topic(topic);
        MirroredTopic copy = summary.mirror() == null ? null : mirrored.get(topic.name());
        Map<Integer, Partition> partitions = new TreeMap<>();
        for (PartitionImage image : topic.partitions()) {
            int number = image.partition();
            Replica leader = led.get(number);
            Long start = starts.apply(number);
            Long end = ends.apply(number);
            partitions.put(
                    number,
                    new Partition(
                            image.hasLeader() ? image.leader() : null,
                            image.leaderEpoch(),
                            image.replicas(),
                            image.isr(),
                            image.elr(),
                            image.isr().size() < image.replicationFactor(),
                            start == null && leader != null
                                    ? Long.toString(leader.startOffset())
                                    : text(start),
                            end == null && leader != null
                                    ? Long.toString(leader.highWatermark())
                                    : text(end),
                            leader == null ? null : leader.sizeBytes(),
                            remoteBytes(topic, List.of(image)),
                            leader == null ? Map.of() : lags(leader),
                            Compaction.of(compacted.get(number)),
                            copy == null ? null : MirrorViews.Copy.of(copy, number, access)));
        }
        Map<String, Reader> groupViews = new TreeMap<>();
        readers.forEach((name, lags) ->
                groupViews.put(name, reader(groups, name, lags, topic.partitions().size())));
        return TopicDetail.of(
                summary,
                partitions,
                groupViews,
                groups.isComplete() && tally.trouble(topic.name()).offline() == 0,
                ViewPermissions.allowed(access, topic.name()),
                held.of(
                        topic,
                        configs.onBroker(topic.partitions().getFirst().replicas().getFirst()),
                        access));
    }

    private @Nullable Long remoteBytes(TopicImage topic, List<PartitionImage> partitions) {
        return TierConfigs.isTiered(tally.image(), topic.name())
                ? partitions.stream()
                        .mapToLong(each ->
                                tally.image().tier(topic.id(), each.partition()).sizeBytes())
                        .sum()
                : null;
    }

    private static Reader reader(
            GroupSnapshot groups, String name, List<Lag> lags, int partitionCount) {
        GroupSnapshot.GroupEntry entry = groups.groups().get(name);
        boolean isComplete = lags.size() == partitionCount || (entry != null && entry.isComplete());
        return new Reader(
                state(groups, name),
                isComplete ? Long.toString(lags.stream().mapToLong(Lag::records).sum()) : null,
                Rounding.tenths(Lag.longest(lags, isComplete, groups.at().wallMs())));
    }

    private static String state(GroupSnapshot groups, String name) {
        GroupSnapshot.GroupEntry entry = groups.groups().get(name);
        return entry == null ? "" : entry.listed().state();
    }

    private static @Nullable String text(@Nullable Long offset) {
        return offset == null ? null : Long.toString(offset);
    }

    private static Map<Integer, ReplicaLag> lags(Replica leader) {
        Map<Integer, ReplicaLag> lags = new HashMap<>();
        for (Follower follower : leader.followers()) {
            lags.put(
                    follower.id(),
                    new ReplicaLag(
                            follower.lagRecords() < 0 ? null : Long.toString(follower.lagRecords()),
                            follower.lagMs() < 0
                                    ? null
                                    : Double.valueOf(Rounding.tenths(follower.lagMs() / 1000.0))));
        }
        return new TreeMap<>(lags);
    }
}
