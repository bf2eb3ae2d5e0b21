package io.taffrail.gateway.stream;

import io.taffrail.gateway.access.ReadPermission;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Creates runnable subscriptions from subscribers' options. Blocks until the offsets are known. */
public final class Subscriptions {

    private static final long REFRESH_MS = 1_000;

    private final ClusterMetadata metadata;
    private final SharedFetches fetches;
    private final Positions committed;
    private final Positions uncommitted;
    private final TableSource tables;
    private final Clock clock;

    /** Without tables. */
    public Subscriptions(ClusterMetadata metadata, SharedFetches fetches, Clock clock) {
        this(metadata, fetches, TableSource.NONE, clock);
    }

    public Subscriptions(
            ClusterMetadata metadata, SharedFetches fetches, TableSource tables, Clock clock) {
        this.metadata = metadata;
        this.tables = tables;
        this.fetches = fetches;
        this.committed = positionsFor(Isolation.COMMITTED);
        this.uncommitted = positionsFor(Isolation.UNCOMMITTED);
        this.clock = clock;
    }

    private Positions positionsFor(Isolation isolation) {
        return new Positions(
                fetches.reader(isolation),
                topic -> EmptyOffsets.mayBeIn(metadata.image(), topic, tables.isCompacted(topic)));
    }

    /** The selected partitions: all of each topic, or the given ones. */
    public CallResult<List<TopicPartition>> partitions(
            ReadPermission permission, List<Integer> wanted) {
        // Checked first, so that an unauthorized caller cannot learn which topics exist.
        Rejection rejection = permission.rejection();
        if (rejection == null) {
            rejection = permission.overQuota();
        }
        if (rejection != null) {
            return CallResult.failure(rejection);
        }
        CallResult<List<TopicPartition>> known = knownPartitions(permission, wanted);
        if (known instanceof CallResult.Failure<?>(Rejection why)
                && why.reason().isUnknownTopic()) {
            // It may have just been created through another node.
            fetches.reader().sleeper().await(fetches.reader().refreshLeaders(), REFRESH_MS);
            return knownPartitions(permission, wanted);
        }
        return known;
    }

    private CallResult<List<TopicPartition>> knownPartitions(
            ReadPermission permission, List<Integer> wanted) {
        List<TopicPartition> partitions = new ArrayList<>();
        for (String name : permission.topics()) {
            CallResult<TopicImage> found = metadata.topic(name);
            if (!(found instanceof CallResult.Success<TopicImage>(TopicImage topic))) {
                return found.map(_ -> partitions);
            }
            if (wanted.isEmpty()) {
                for (PartitionImage partition : topic.partitions()) {
                    partitions.add(new TopicPartition(name, partition.partition()));
                }
            }
            for (int partition : wanted) {
                if (topic.partition(partition) == null) {
                    return CallResult.failure(
                            ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                            "topic "
                                    + name
                                    + " has no partition "
                                    + partition
                                    + ": use a partition from 0 to "
                                    + (topic.partitions().size() - 1));
                }
                partitions.add(new TopicPartition(name, partition));
            }
        }
        return CallResult.of(partitions);
    }

    /** The start offset of each selected partition. */
    public CallResult<Map<TopicPartition, Long>> positions(
            ReadPermission permission,
            List<Integer> wanted,
            StartPosition from,
            Isolation isolation) {
        return partitions(permission, wanted).flatMap(found -> positions(found, from, isolation));
    }

    /** The start offset of each of these partitions. */
    public CallResult<Map<TopicPartition, Long>> positions(
            List<TopicPartition> partitions, StartPosition from, Isolation isolation) {
        if (from instanceof StartPosition.At at) {
            return current(at.token(), partitions)
                    .flatMap(_ -> positions(isolation).resolve(from, partitions));
        }
        return from instanceof StartPosition.Table
                ? CallResult.failure(
                        ErrorCode.INVALID_REQUEST,
                        "from=table applies only to a new stream or socket: for a page of the table, use GET"
                                + " /topics/{topic}/table")
                : positions(isolation).resolve(from, partitions);
    }

    /** The start offsets as a token, with the topic ids from before the lookup. */
    public CallResult<ResumeToken> start(
            List<TopicPartition> partitions, StartPosition from, Isolation isolation) {
        MetadataImage image = metadata.image();
        return positions(partitions, from, isolation).map(at -> new ResumeToken(at).in(image));
    }

    /** The token, unless the topic of one of the partitions has been recreated since. */
    CallResult<ResumeToken> current(ResumeToken token, List<TopicPartition> partitions) {
        MetadataImage image = metadata.image();
        for (TopicPartition partition : partitions) {
            Rejection rejection = token.rejection(partition.topic(), image);
            if (rejection != null) {
                return CallResult.failure(rejection);
            }
        }
        return CallResult.of(token);
    }

    public Positions positions(Isolation isolation) {
        return isolation == Isolation.COMMITTED ? committed : uncommitted;
    }

    public CallResult<Subscription> open(SubscribeOptions options, Credit credit) {
        CallResult<List<TopicPartition>> partitions =
                partitions(options.permission(), options.partitions());
        // Before the positions, so that a topic that is recreated meanwhile ends the subscription.
        MetadataImage image = metadata.image();
        return partitions
                .flatMap(found ->
                        switch (options.from()) {
                            case StartPosition.Table _ -> openTable(options, credit, found);
                            case StartPosition.At at when options.onReset() != OnReset.CLOSE ->
                                    resume(options, credit, at, found, image);
                            default ->
                                    positions(found, options.from(), options.isolation())
                                            .map(at ->
                                                    new Subscription(
                                                            at, credit, options.recordsMax()));
                        })
                .map(subscription -> subscription.in(image));
    }

    /** The partitions of a recreated topic start as {@code on_reset} specifies. */
    private CallResult<Subscription> resume(
            SubscribeOptions options,
            Credit credit,
            StartPosition.At at,
            List<TopicPartition> partitions,
            MetadataImage image) {
        List<TopicPartition> recreated =
                partitions.stream()
                        .filter(each -> at.token().rejection(each.topic(), image) != null)
                        .toList();
        StartPosition restart =
                options.onReset() == OnReset.LATEST
                        ? new StartPosition.Latest()
                        : new StartPosition.Earliest();
        Positions logs = positions(options.isolation());
        return logs.resolve(at, partitions)
                .flatMap(before ->
                        logs.resolve(restart, recreated)
                                .map(starts ->
                                        new Subscription(before, credit, options.recordsMax())
                                                .restartingAt(starts)));
    }

    private CallResult<Subscription> openTable(
            SubscribeOptions options, Credit credit, List<TopicPartition> partitions) {
        return tables.open(partitions, options.isolation())
                .flatMap(parts ->
                        positions(options.isolation())
                                .resolve(options.from(), partitions)
                                .map(at ->
                                        new Subscription(at, credit, options.recordsMax())
                                                .beginningWith(parts)));
    }

    public SubscriptionRunner runner(
            SubscribeOptions options, Subscription subscription, RecordSink sink) {
        return new SubscriptionRunner(
                fetches, metadata, options, subscription, sink, clock::nanoTime);
    }

    /** This gateway's current metadata image. */
    public MetadataImage image() {
        return metadata.image();
    }

    /** The current image, or an error for the client if there is no metadata yet. */
    public CallResult<MetadataImage> known() {
        return metadata.known();
    }

    /** Uses {@code read_committed} by default. */
    public StatelessReader statelessReader() {
        return new StatelessReader(fetches.reader(), fetches.schemas());
    }

    public SharedFetches fetches() {
        return fetches;
    }
}
