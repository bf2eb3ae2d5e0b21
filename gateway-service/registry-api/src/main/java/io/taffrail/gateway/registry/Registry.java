package io.taffrail.gateway.registry;

import io.taffrail.gateway.clusterclient.ClusterAdmin;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.ConditionalWriter;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.schema.TopicSubjects;
import io.taffrail.kernel.access.Acl;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.schema.RegisteredSchema;
import io.taffrail.schema.RegistryEntry;
import io.taffrail.schema.RegistryEntry.SchemaWritten;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.rules.RegistryChange;
import io.taffrail.schema.rules.RegistryException;
import io.taffrail.schema.rules.StableIds;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The schema registry on one gateway. Each gateway has all schemas in memory, and any gateway may
 * write. Thread-safe; blocking methods should be called on virtual threads.
 */
public final class Registry implements AutoCloseable {

    private static final int READ_WAIT_MS = 2_000;
    private static final int WRITE_WAIT_MS = 15_000;
    private static final int CREATION_RETRY_MS = 100;

    private final ClusterMetadata metadata;
    private final Loop loop;
    private final Clock clock;
    private final RegistryLogFollower log;
    private final CurrentImage current;
    private final RegistryWrites writes;
    private final RegistryTopic topic;

    private volatile RegistryImage image = RegistryImage.EMPTY;
    private volatile boolean isRead;

    /** The topic whose log is being read. Confined to the loop. */
    private @Nullable UUID topicId;

    private boolean isKnown;
    private boolean isCreating;
    private boolean isRecordingPins;

    /**
     * @param marks supplies a value that is unique across all writes of all gateways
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
        this.log =
                new RegistryLogFollower(
                        reader, loop, RegistryTopic.PARTITION, next -> image = next);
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
        writes.advance();
    }

    /** Writes one version at a time, so that no batch is too large. Runs on the loop. */
    private void recordPins() {
        if (isRecordingPins || !isRead || image.withPinsToRecord().isEmpty()) {
            return;
        }
        isRecordingPins = true;
        var outcome = new CompletableFuture<ChangeOutcome<Boolean>>();
        outcome.thenAccept(result ->
                loop.execute(() -> {
                    isRecordingPins = false;
                    if (result instanceof ChangeOutcome.Done<Boolean>) {
                        recordPins();
                    }
                }));
        RegistryChange<Boolean> first =
                (latest, _) ->
                        new RegistryChange.Decision<>(
                                latest.withPinsToRecord().stream()
                                        .limit(1)
                                        .<RegistryEntry>map(SchemaWritten::new)
                                        .toList(),
                                true);
        writes.submit(new PendingChange<>(first, outcome));
    }

    /** The registry state that this gateway has read so far. */
    public RegistryImage image() {
        return image;
    }

    /**
     * Returns everything that was registered before the call, through any gateway. If the log is
     * unavailable, returns the state that was last read.
     *
     * @throws RegistryException if the log has never been read
     */
    public RegistryImage current() {
        if (awaitCurrent() instanceof RegistryImage found) {
            return found;
        }
        if (!isRead) {
            throw notRead();
        }
        return image;
    }

    /** As {@link #current}, but it fails instead of returning an image that may be behind. */
    RegistryImage confirmed() {
        if (awaitCurrent() instanceof RegistryImage found) {
            return found;
        }
        throw notRead();
    }

    private @Nullable RegistryImage awaitCurrent() {
        var reached = new CompletableFuture<RegistryImage>();
        loop.execute(() -> {
            if (isKnown) {
                current.whenCurrent(() -> reached.complete(log.image()));
            }
        });
        return reached.completeOnTimeout(null, READ_WAIT_MS, TimeUnit.MILLISECONDS).join();
    }

    /** Returns the image. Blocks only until the log has been read once. */
    public RegistryImage known() {
        return isRead ? image : current();
    }

    private static RegistryException notRead() {
        return RegistryException.store(
                "this gateway has not read topic "
                        + RegistryTopic.NAME
                        + " yet: check that its leader is up");
    }

    /** Whether an ACL allows someone to write to the subject by its name or a prefix of it. */
    public boolean hasOwner(String subject) {
        String name = TopicSubjects.topicOf(subject);
        return metadata.image().access().acls().stream()
                .filter(acl ->
                        acl.isAllowed()
                                && (acl.operation() == Operation.WRITE
                                        || acl.operation() == Operation.ALL))
                .map(Acl::resource)
                .anyMatch(each ->
                        each.kind() == ResourceKind.TOPIC && !each.isAny() && each.covers(name));
    }

    /** See {@link SubjectTopics#of}. */
    public List<String> topicsOf(
            String subject, boolean mayBeShared, @Nullable RegisteredSchema added) {
        return SubjectTopics.of(known(), metadata.image(), subject, mayBeShared, added);
    }

    /** Returns the result that a change would have now, without writing anything. */
    public <T> T validate(RegistryImage current, RegistryChange<T> change) {
        return StableIds.decide(change, current, clock.nowMs()).result();
    }

    /**
     * Applies a change, and waits until it is replicated.
     *
     * @throws RegistryException if it is rejected, or its outcome is unknown
     */
    public <T> T change(RegistryChange<T> change) {
        var response = new CompletableFuture<ChangeOutcome<T>>();
        loop.execute(() -> {
            writes.submit(new PendingChange<>(change, response));
            createIfNeeded();
        });
        ChangeOutcome<T> late =
                new ChangeOutcome.Rejected<>(
                        RegistryException.timeout(
                                "the write to topic "
                                        + RegistryTopic.NAME
                                        + " timed out. It may still succeed: check what is registered, or retry"));
        ChangeOutcome<T> outcome =
                response.completeOnTimeout(late, WRITE_WAIT_MS, TimeUnit.MILLISECONDS).join();
        return switch (outcome) {
            case ChangeOutcome.Done<T>(T value) -> value;
            case ChangeOutcome.Rejected<T>(RegistryException rejection) -> throw rejection;
        };
    }

    /** If the topic does not exist, the changes are decided after it is created. */
    private void createIfNeeded() {
        if (!isKnown || log.exists() || isCreating) {
            return;
        }
        writes.completeWithoutLog();
        if (writes.isEmpty()) {
            return;
        }
        Rejection rejection = topic.creationError();
        if (rejection != null) {
            writes.rejectAll(
                    RegistryException.store(
                            "topic "
                                    + RegistryTopic.NAME
                                    + " cannot be created: "
                                    + rejection.message()));
            topic.clearCreationError();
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
