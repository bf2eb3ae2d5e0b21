package io.taffrail.gateway.idempotency;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.keys.KeyIndex;
import io.taffrail.gateway.keys.KeyMemory;
import io.taffrail.gateway.transaction.AtomicWrite;
import io.taffrail.gateway.transaction.CommitSteps;
import io.taffrail.gateway.transaction.PartitionRecords;
import io.taffrail.gateway.transaction.RecordPositions;
import io.taffrail.gateway.transaction.TransactionBatcher;
import io.taffrail.gateway.transaction.TransactionPorts;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.IdempotencyTopic;
import io.taffrail.protocol.records.KeyHash;
import io.taffrail.protocol.wire.KeyedOutcome;
import io.taffrail.protocol.wire.KeyedWrite;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The idempotency keys of one partition that this gateway owns. A request's key is written in a
 * {@link Claim} before its records, or in one transaction with them. Either proceeds only once
 * every earlier record of the partition is known, and none has one of its keys. If two gateways
 * write the same key, the later one therefore yields. Owned by the loop.
 */
final class IdempotencyPartition
        implements CommitSteps<PendingWrite>, ClaimedWrites.Owner, KeyLog.Listener {

    /** Clients retry soon, so a key is kept at least this long even if memory is short. */
    private static final long ALWAYS_KEPT_MS = 3_600_000;

    /** Each partition that fails during a transaction blocks one id until it is available again. */
    private static final int SPARE_IDS = 7;

    private final TransactionPorts ports;
    private final TopicPartition partition;
    private final LongSupplier retentionMs;
    private final KeyLog log;
    private final KeyMemory memory;
    private final KeyTable table;
    private final Map<KeyHash, PendingWrite> inProgress = new HashMap<>();
    private final KeyLogWriter writer;
    private final ClaimedWrites claims;
    private final ForeignClaims foreignClaims;
    private final TransactionBatcher<PendingWrite> commits;

    /** A closed log does not call back, so {@link #close} completes these. */
    private final Set<CompletableFuture<CallResult<KeyedOutcome>>> awaitingRoom =
            new LinkedHashSet<>();

    /** Whether the log has keys that did not fit, so that no key is known to be unused. */
    private boolean isIncomplete;

    /** Where the next entries begin if no other producer writes to the partition. */
    private long expectedOffset;

    /** Loading may evict the keys before this offset. */
    private long keptFromOffset;

    private boolean isCatchingUp;
    private boolean isClosed;

    IdempotencyPartition(
            TransactionPorts ports,
            ClaimPorts claimPorts,
            TopicPartition partition,
            LongSupplier retentionMs,
            KeyLog log,
            KeyMemory memory,
            int indexCount) {
        this.ports = ports;
        this.partition = partition;
        this.retentionMs = retentionMs;
        this.log = log;
        this.memory = memory;
        this.table = new KeyTable(memory, indexCount);
        this.writer = new KeyLogWriter(ports, claimPorts.writer(), partition, this::onAppended);
        var fences = new ClaimFences(ports, claimPorts, () -> isClosed);
        this.claims = new ClaimedWrites(ports, claimPorts, writer, fences, this);
        this.foreignClaims = new ForeignClaims(writer, fences, this::load);
        String id = IdempotencyTopic.transactionalId(partition.partition());
        this.commits = new TransactionBatcher<>(ports, List.of(id), true, this);
    }

    void submit(KeyedWrite keyed, CompletableFuture<CallResult<KeyedOutcome>> result) {
        if (isClosed) {
            rejectAsMoved(result);
            return;
        }
        PendingWrite other = inProgress.get(keyed.key());
        if (other != null && other.stored != null) {
            result.complete(result(other.stored, keyed.fingerprint(), true));
            return;
        }
        if (other != null) {
            result.complete(
                    CallResult.failure(
                            other.fingerprint.equals(keyed.fingerprint())
                                    ? IdempotencyErrors.inProgress()
                                    : IdempotencyErrors.keyReused()));
            return;
        }
        long offset = table.offset(keyed.key());
        if (offset != KeyIndex.NONE) {
            replay(keyed, offset, result);
        } else if (isIncomplete) {
            result.complete(CallResult.failure(IdempotencyErrors.full(memory)));
        } else if (keyed.content().length == 0) {
            commits.add(write(keyed, new AtomicWrite(List.of(), Map.of()), result));
        } else if (table.reserve(inProgress.size() + 1)) {
            begin(keyed, result);
        } else {
            makeRoomFor(keyed, result);
        }
    }

    private static void rejectAsMoved(CompletableFuture<CallResult<KeyedOutcome>> result) {
        result.complete(CallResult.failure(IdempotencyErrors.moved()));
    }

    private void makeRoomFor(KeyedWrite keyed, CompletableFuture<CallResult<KeyedOutcome>> result) {
        awaitingRoom.add(result);
        log.firstSince(
                keptSinceMs(),
                kept -> {
                    awaitingRoom.remove(result);
                    table.evictOldest(kept);
                    if (table.reserve(inProgress.size() + 1)) {
                        submit(keyed, result);
                    } else {
                        result.complete(CallResult.failure(IdempotencyErrors.full(memory)));
                    }
                });
    }

    private void begin(KeyedWrite keyed, CompletableFuture<CallResult<KeyedOutcome>> result) {
        AtomicWrite content;
        try {
            content = WriteCodec.read(keyed.content());
        } catch (RuntimeException unreadable) {
            result.complete(
                    CallResult.failure(
                            ErrorCode.INVALID_REQUEST,
                            "cannot read the records forwarded by another gateway: "
                                    + unreadable.getMessage()));
            return;
        }
        PendingWrite write = write(keyed, content, result);
        inProgress.put(write.key, write);
        if (claims.accepts(content)) {
            claims.add(write);
        } else {
            commits.add(write);
        }
    }

    private PendingWrite write(
            KeyedWrite keyed,
            AtomicWrite content,
            CompletableFuture<CallResult<KeyedOutcome>> result) {
        return new PendingWrite(
                keyed, content, ports.deadlineAfterMs(ports.limits().deliveryTimeoutMs()), result);
    }

    private void replay(
            KeyedWrite keyed, long offset, CompletableFuture<CallResult<KeyedOutcome>> result) {
        log.entry(keyed.key(), offset)
                .thenAccept(found -> ports.loop().execute(() -> replay(keyed, found, result)));
    }

    private void replay(
            KeyedWrite keyed,
            CallResult<Optional<KeyEntry>> found,
            CompletableFuture<CallResult<KeyedOutcome>> result) {
        switch (found) {
            case CallResult.Success<Optional<KeyEntry>>(var entry) -> {
                if (entry.isEmpty()) {
                    // The entry has expired.
                    table.remove(keyed.key());
                    submit(keyed, result);
                } else {
                    result.complete(result(entry.get(), keyed.fingerprint(), true));
                }
            }
            case CallResult.Failure<Optional<KeyEntry>>(Rejection why) ->
                    result.complete(CallResult.failure(why));
        }
    }

    private static CallResult<KeyedOutcome> result(
            KeyEntry entry, KeyHash fingerprint, boolean isRepeated) {
        return entry.fingerprint().equals(fingerprint)
                ? CallResult.of(new KeyedOutcome(isRepeated, entry.places()))
                : CallResult.failure(IdempotencyErrors.keyReused());
    }

    /** Removes expired keys. The topic's retention deletes their entries. */
    void expire() {
        log.firstSince(sinceMs(), table::removeBefore);
    }

    /** Finds a claim that arrived late, and that no later write would find. */
    void catchUp() {
        if (!isCatchingUp && log.position() > 0) {
            isCatchingUp = true;
            log.findEnd(end -> readTo(end, () -> isCatchingUp = false));
        }
    }

    /** The time before which keys have expired. A retention of -1 means no limit. */
    private long sinceMs() {
        long keptMs = retentionMs.getAsLong();
        return keptMs < 0 ? 0 : Math.max(0, ports.clock().nowMs() - keptMs);
    }

    /** Only a gateway without index files evicts keys before they expire. */
    private long keptSinceMs() {
        return memory.space().hasFiles() ? sinceMs() : ports.clock().nowMs() - ALWAYS_KEPT_MS;
    }

    boolean isIncomplete() {
        return isIncomplete;
    }

    /** Called when the partition moves to another gateway, or is reloaded. */
    void close() {
        isClosed = true;
        commits.close();
        claims.close();
        writer.close();
        log.close();
        table.close();
        awaitingRoom.forEach(IdempotencyPartition::rejectAsMoved);
    }

    @Override
    public void initialized(Runnable ready) {
        log.findEnd(end ->
                readTo(
                        end,
                        () -> {
                            expectedOffset = log.position();
                            claims.start();
                            ready.run();
                        }));
    }

    private void readTo(long end, Runnable onEnd) {
        Runnable onRead =
                () -> {
                    foreignClaims.resolve();
                    onEnd.run();
                };
        log.firstSince(
                keptSinceMs(),
                kept -> {
                    keptFromOffset = kept;
                    log.readTo(end, sinceMs(), this, onRead);
                });
    }

    @Override
    public void onKey(KeyHash key, long offset) {
        load(key, offset);
    }

    @Override
    public void onClaim(ProducerIdentity id, @Nullable Claim claim) {
        if (!claims.isOwn(id)) {
            foreignClaims.follow(id, claim);
        }
    }

    private void onAppended(long firstOffset, long endOffset) {
        if (firstOffset == log.position()) {
            log.skipTo(endOffset);
        }
    }

    @Override
    public void confirm(List<PendingWrite> group, long claimOffset, Consumer<Boolean> mayWrite) {
        if (log.position() >= claimOffset) {
            mayWrite.accept(areUnused(group));
        } else {
            readTo(claimOffset, () -> mayWrite.accept(areUnused(group)));
        }
    }

    @Override
    public void onEntry(KeyHash key, long offset) {
        inProgress.remove(key);
        if (!isClosed) {
            table.put(key, offset);
        }
    }

    @Override
    public int spareIds() {
        return SPARE_IDS;
    }

    @Override
    public void confirm(
            List<PendingWrite> group, PartitionRecords last, Consumer<Boolean> mayCommit) {
        if (isClosed || !last.isContiguous()) {
            mayCommit.accept(false);
        } else if (last.firstOffset() == expectedOffset) {
            mayCommit.accept(areUnused(group));
        } else {
            readTo(last.firstOffset(), () -> mayCommit.accept(areUnused(group)));
        }
    }

    private boolean areUnused(List<PendingWrite> group) {
        return !isIncomplete
                && group.stream()
                        .allMatch(write ->
                                table.offset(write.key) == KeyIndex.NONE
                                        && !foreignClaims.contain(write.key));
    }

    private void load(KeyHash key, long offset) {
        if (isClosed) {
            return;
        }
        boolean hasRoom =
                table.offset(key) != KeyIndex.NONE
                        || (!isIncomplete && table.reserve(inProgress.size() + 1));
        if (!hasRoom && !isIncomplete) {
            table.evictOldest(keptFromOffset);
            hasRoom = table.reserve(inProgress.size() + 1);
        }
        if (hasRoom) {
            table.put(key, offset);
        } else {
            isIncomplete = true;
        }
    }

    /** A key that was committed meanwhile, here or by another gateway, is not written again. */
    @Override
    public boolean isNeeded(PendingWrite write) {
        long offset = table.offset(write.key);
        if (offset == KeyIndex.NONE && isIncomplete) {
            rejected(write, IdempotencyErrors.full(memory));
            return false;
        }
        if (offset == KeyIndex.NONE && foreignClaims.contain(write.key)) {
            rejected(write, IdempotencyErrors.inProgress());
            return false;
        }
        if (offset == KeyIndex.NONE) {
            if (write.isLookup) {
                write.result.complete(CallResult.failure(IdempotencyErrors.unused()));
            }
            return !write.isLookup;
        }
        inProgress.remove(write.key, write);

        log.entry(write.key, offset)
                .thenApply(found -> found.flatMap(entry -> storedResult(write, entry)))
                .thenAccept(write.result::complete);
        return false;
    }

    private CallResult<KeyedOutcome> storedResult(PendingWrite write, Optional<KeyEntry> entry) {
        return entry.map(known -> result(known, write.fingerprint, !write.isUndecided))
                .orElseGet(() -> CallResult.failure(IdempotencyErrors.inProgress()));
    }

    @Override
    public TopicPartition lastPartition() {
        return partition;
    }

    @Override
    public PartitionRecords last(
            List<PendingWrite> group, List<RecordPositions> places, ProducerIdentity producer) {
        var entries =
                new PartitionRecords(
                        partition, producer, ports.batchBytesMax().applyAsInt(partition.topic()));
        long nowMs = ports.clock().nowMs();
        for (int i = 0; i < group.size(); i++) {
            PendingWrite write = group.get(i);
            var entry = new KeyEntry(write.key, write.fingerprint, places.get(i).toBytes());
            entries.add(entry.record(partition.partition(), nowMs), i, 0);
        }
        return entries;
    }

    @Override
    public void committed(
            List<PendingWrite> group,
            List<RecordPositions> places,
            @Nullable PartitionRecords last) {
        if (!isClosed) {
            Objects.requireNonNull(last)
                    .forEach((write, _, offset, _) -> table.put(group.get(write).key, offset));
            log.skipTo(last.firstOffset() + group.size());
            // The commit marker precedes the next transaction of the same id.
            expectedOffset = last.firstOffset() + group.size() + 1;
        }
        for (int i = 0; i < group.size(); i++) {
            PendingWrite write = group.get(i);
            inProgress.remove(write.key);
            write.result.complete(CallResult.of(new KeyedOutcome(false, places.get(i).toBytes())));
        }
    }

    @Override
    public void rejected(PendingWrite write, Rejection why) {
        inProgress.remove(write.key, write);
        write.result.complete(
                CallResult.failure(
                        write.isUndecided
                                ? new Rejection(ErrorCode.REQUEST_TIMED_OUT, why.message())
                                : why));
    }

    /** The log reveals the outcome once the producer has been initialized again. */
    @Override
    public void undecided(List<PendingWrite> group, Rejection why) {
        group.forEach(write -> write.isUndecided = true);
        commits.requeue(group);
    }
}
