package io.taffrail.gateway.registry;

import io.taffrail.gateway.link.ClusterAdmin;
import io.taffrail.gateway.link.ClusterMetadata;
import io.taffrail.gateway.link.ConditionalWriter;
import io.taffrail.gateway.link.PartitionReader;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.schema.RegisteredSchema;
import io.taffrail.schema.RegistryEntry;
import io.taffrail.schema.RegistryEntry.SchemaWritten;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.rules.Change;
import io.taffrail.schema.rules.Refusal;
import io.taffrail.schema.rules.StableIds;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The cluster's schemas, at one gateway. Each gateway has all of them in memory, and each may
 * write. Any thread; those that wait should be virtual.
 */
public final class Registry implements AutoCloseable {

    private static final int READ_WAIT_MS = 2_000;
    private static final int WRITE_WAIT_MS = 15_000;
    private static final int CREATION_RETRY_MS = 100;

    private final ClusterMetadata metadata;
    private final Loop loop;
    private final Clock clock;
    private final SchemaLog log;
    private final CurrentImage current;
    private final RegistryWrites writes;
    private final RegistryTopic topic;

    private volatile RegistryImage image = RegistryImage.EMPTY;
    private volatile boolean isRead;

    /** The topic whose log is read; on the loop. */
    private @Nullable UUID topicId;

    private boolean isKnown;
    private boolean isCreating;
    private boolean isRecordingPins;

    /**
     * @param marks gives bytes that no other write of any gateway has
     */
    public Registry(
            ClusterMetadata metadata,
            ClusterAdmin admin,
            PartitionReader reader,
            ConditionalWriter writer,
            Loop loop,
            Clock clock,
            Supplier<byte[]> marks) {
        this.metadata = metadata;
        this.loop = loop;
        this.clock = clock;
        this.log = new SchemaLog(reader, loop, RegistryTopic.PARTITION, next -> image = next);
        this.current = new CurrentImage(log);
        this.writes = new RegistryWrites(log, current, writer, loop, clock, marks);
        this.topic = new RegistryTopic(admin);
        metadata.listen(next -> loop.execute(() -> follow(next)));
    }

    private void follow(MetadataImage cluster) {
        if (cluster.clusterId().isEmpty()) {
            return;
        }
        TopicImage found = cluster.topic(RegistryTopic.NAME);
        UUID id = found == null ? null : found.id();
        if (isKnown && Objects.equals(id, topicId)) {
            recordPins();
            return;
        }
        isKnown = true;
        topicId = id;
        if (id == null) {
            log.stop();
        } else {
            log.begin();
        }
        current.whenCurrent(() -> {
            isRead = true;
            recordPins();
        });
        writes.goOn();
    }

    /** Writes one version at a time, so that no batch is too large. On the loop. */
    private void recordPins() {
        if (isRecordingPins
                || !isRead
                || metadata.image().featureLevel(RulesLevels.FEATURE)
                        < RulesLevels.PINNED_REFERENCES
                || image.withPinsToRecord().isEmpty()) {
            return;
        }
        isRecordingPins = true;
        var outcome = new CompletableFuture<Outcome<Boolean>>();
        outcome.thenAccept(result ->
                loop.execute(() -> {
                    isRecordingPins = false;
                    if (result instanceof Outcome.Done<Boolean>) {
                        recordPins();
                    }
                }));
        Change<Boolean> first =
                (latest, _) ->
                        new Change.Decision<>(
                                latest.withPinsToRecord().stream()
                                        .limit(1)
                                        .<RegistryEntry>map(SchemaWritten::new)
                                        .toList(),
                                true);
        writes.submit(new PendingChange<>(first, outcome));
    }

    /** What is registered, as far as this gateway has read. */
    public RegistryImage image() {
        return image;
    }

    /**
     * Everything that was registered before the call, at any gateway. When the log cannot be read
     * now, it is what was read before.
     *
     * @throws Refusal when nothing has been read yet
     */
    public RegistryImage current() {
        var reached = new CompletableFuture<RegistryImage>();
        loop.execute(() -> {
            if (isKnown) {
                current.whenCurrent(() -> reached.complete(log.image()));
            }
        });
        RegistryImage found =
                reached.completeOnTimeout(null, READ_WAIT_MS, TimeUnit.MILLISECONDS).join();
        if (found != null) {
            return found;
        }
        if (!isRead) {
            throw notRead();
        }
        return image;
    }

    /** The image as soon as the log has been read once; afterwards without any wait. */
    public RegistryImage known() {
        return isRead ? image : current();
    }

    private static Refusal notRead() {
        return Refusal.store(
                "this gateway has not read topic "
                        + RegistryTopic.NAME
                        + " yet: check that its leader is up");
    }

    /** See {@link SubjectTopics#of}. */
    public List<String> topicsOf(
            String subject, boolean mayBeShared, @Nullable RegisteredSchema added) {
        return SubjectTopics.of(known(), metadata.image(), subject, mayBeShared, added);
    }

    /** What a change would return now. Nothing is written. */
    public <T> T validate(RegistryImage current, Change<T> change) {
        return StableIds.decide(change, current, clock.nowMs()).answer();
    }

    /**
     * Decides a change, and waits until it is replicated.
     *
     * @throws Refusal when it is refused, or its outcome is not known
     */
    public <T> T change(Change<T> change) {
        var answer = new CompletableFuture<Outcome<T>>();
        loop.execute(() -> {
            writes.submit(new PendingChange<>(change, answer));
            createIfNeeded();
        });
        Outcome<T> late =
                new Outcome.Refused<>(
                        Refusal.timeout(
                                "the write to topic "
                                        + RegistryTopic.NAME
                                        + " timed out. It may still succeed: check what is registered, or retry"));
        Outcome<T> outcome =
                answer.completeOnTimeout(late, WRITE_WAIT_MS, TimeUnit.MILLISECONDS).join();
        return switch (outcome) {
            case Outcome.Done<T>(T value) -> value;
            case Outcome.Refused<T>(Refusal refusal) -> throw refusal;
        };
    }

    /** Without a topic, the changes are decided once there is one. */
    private void createIfNeeded() {
        if (!isKnown || log.isThere() || isCreating) {
            return;
        }
        writes.answerWithoutLog();
        if (writes.isEmpty()) {
            return;
        }
        Rejected obstacle = topic.obstacle();
        if (obstacle != null) {
            writes.refuseAll(
                    Refusal.store(
                            "topic "
                                    + RegistryTopic.NAME
                                    + " cannot be created: "
                                    + obstacle.message()));
            topic.forgetObstacle();
            return;
        }
        topic.create(metadata.image());
        isCreating = true;
        loop.schedule(
                CREATION_RETRY_MS,
                () -> {
                    isCreating = false;
                    createIfNeeded();
                });
    }

    @Override
    public void close() {
        loop.close();
    }
}
