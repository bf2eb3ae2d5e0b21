package io.taffrail.gateway.idempotency;

import io.taffrail.gateway.keys.KeyIndex;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.transaction.AtomicWrite;
import io.taffrail.gateway.transaction.CommitSteps;
import io.taffrail.gateway.transaction.GroupCommit;
import io.taffrail.gateway.transaction.PartitionRecords;
import io.taffrail.gateway.transaction.Places;
import io.taffrail.gateway.transaction.TransactionPorts;
import io.taffrail.gateway.transaction.WaitingWrite;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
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
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The idempotency keys of one partition that this gateway owns. A request's records and its key are
 * written in one transaction. It commits only once every earlier entry of the partition is known,
 * and none has one of its keys. If two gateways write the same key, the later one therefore aborts,
 * whichever transactional ids they use. Owned by the loop.
 */
final class KeyShard implements CommitSteps<KeyShard.Write> {

    /** Clients retry soon, so a key is kept at least this long even if memory is short. */
    private static final long ALWAYS_KEPT_MS = 3_600_000;

    /** Each partition that fails during a transaction blocks one id until it is available again. */
    private static final int SPARE_IDS = 7;

    private final TransactionPorts ports;
    private final TopicPartition partition;
    private final LongSupplier retentionMs;
    private final BooleanSupplier mayUseSpares;
    private final KeyLog log;
    private final KeyMemory memory;
    private final KeyTable table;
    private final Map<KeyHash, Write> underWay = new HashMap<>();
    private final GroupCommit<Write> commits;

    /** A closed log does not call back, so {@link #close} completes these. */
    private final Set<CompletableFuture<Answer<KeyedOutcome>>> awaitingRoom = new LinkedHashSet<>();

    /** Whether the log has keys that did not fit, so that no key is known to be unused. */
    private boolean isIncomplete;

    /** Where the next entries begin if no other producer writes to the partition. */
    private long expectedOffset;

    private boolean isClosed;

    /** A request whose records are being written. */
    static final class Write extends WaitingWrite {
        private final KeyHash key;
        private final KeyHash fingerprint;
        private final CompletableFuture<Answer<KeyedOutcome>> answer;

        /** Whether a transaction with this write may have committed without a response. */
        private boolean isUndecided;

        /** Whether it only looks up the key. It is queued like a write until the log is read. */
        private final boolean isLookup;

        Write(
                KeyedWrite keyed,
                AtomicWrite write,
                long untilNs,
                CompletableFuture<Answer<KeyedOutcome>> answer) {
            super(write, untilNs);
            this.key = keyed.key();
            this.fingerprint = keyed.fingerprint();
            this.answer = answer;
            this.isLookup = keyed.content().length == 0;
        }
    }

    KeyShard(
            TransactionPorts ports,
            TopicPartition partition,
            LongSupplier retentionMs,
            BooleanSupplier mayUseSpares,
            KeyLog log,
            KeyMemory memory) {
        this.ports = ports;
        this.partition = partition;
        this.retentionMs = retentionMs;
        this.mayUseSpares = mayUseSpares;
        this.log = log;
        this.memory = memory;
        this.table = new KeyTable(memory);
        String id = IdempotencyTopic.transactionalId(partition.partition());
        this.commits = new GroupCommit<>(ports, List.of(id), true, this);
    }

    void submit(KeyedWrite keyed, CompletableFuture<Answer<KeyedOutcome>> answer) {
        if (isClosed) {
            rejectAsMoved(answer);
            return;
        }
        Write other = underWay.get(keyed.key());
        if (other != null) {
            answer.complete(
                    Answer.refused(
                            other.fingerprint.equals(keyed.fingerprint())
                                    ? Refusals.underWay()
                                    : Refusals.ofAnother()));
            return;
        }
        long offset = table.offset(keyed.key());
        if (offset != KeyIndex.NONE) {
            repeat(keyed, offset, answer);
        } else if (isIncomplete) {
            answer.complete(Answer.refused(Refusals.full(memory)));
        } else if (keyed.content().length == 0) {
            commits.add(write(keyed, new AtomicWrite(List.of(), Map.of()), answer));
        } else if (table.reserve(underWay.size() + 1)) {
            begin(keyed, answer);
        } else {
            makeRoomFor(keyed, answer);
        }
    }

    private static void rejectAsMoved(CompletableFuture<Answer<KeyedOutcome>> answer) {
        answer.complete(
                Answer.refused(ErrorCode.NOT_COORDINATOR, "the idempotency key has moved: retry"));
    }

    private void makeRoomFor(KeyedWrite keyed, CompletableFuture<Answer<KeyedOutcome>> answer) {
        awaitingRoom.add(answer);
        log.firstSince(
                keptSinceMs(),
                kept -> {
                    awaitingRoom.remove(answer);
                    table.forgetOldest(kept);
                    if (table.reserve(underWay.size() + 1)) {
                        submit(keyed, answer);
                    } else {
                        answer.complete(Answer.refused(Refusals.full(memory)));
                    }
                });
    }

    private void begin(KeyedWrite keyed, CompletableFuture<Answer<KeyedOutcome>> answer) {
        AtomicWrite content;
        try {
            content = WriteCodec.read(keyed.content());
        } catch (RuntimeException unreadable) {
            answer.complete(
                    Answer.refused(
                            ErrorCode.INVALID_REQUEST,
                            "cannot read the records forwarded by another gateway: "
                                    + unreadable.getMessage()));
            return;
        }
        Write write = write(keyed, content, answer);
        underWay.put(write.key, write);
        commits.add(write);
    }

    private Write write(
            KeyedWrite keyed, AtomicWrite content, CompletableFuture<Answer<KeyedOutcome>> answer) {
        return new Write(keyed, content, ports.inMs(ports.limits().deliveryTimeoutMs()), answer);
    }

    private void repeat(
            KeyedWrite keyed, long offset, CompletableFuture<Answer<KeyedOutcome>> answer) {
        log.entry(keyed.key(), offset)
                .thenAccept(found ->
                        ports.loop()
                                .execute(() -> {
                                    switch (found) {
                                        case Answer.Given<Optional<KeyEntry>>(var entry) -> {
                                            if (entry.isEmpty()) {
                                                // The entry has expired.
                                                table.remove(keyed.key());
                                                submit(keyed, answer);
                                            } else {
                                                answer.complete(
                                                        answer(
                                                                entry.get(),
                                                                keyed.fingerprint(),
                                                                true));
                                            }
                                        }
                                        case Answer.Refused<Optional<KeyEntry>>(Rejected why) ->
                                                answer.complete(Answer.refused(why));
                                    }
                                }));
    }

    private static Answer<KeyedOutcome> answer(
            KeyEntry entry, KeyHash fingerprint, boolean isRepeated) {
        return entry.fingerprint().equals(fingerprint)
                ? Answer.of(new KeyedOutcome(isRepeated, entry.places()))
                : Answer.refused(Refusals.ofAnother());
    }

    /** Removes expired keys. The topic's retention deletes their entries. */
    void expire() {
        log.firstSince(sinceMs(), table::removeBefore);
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
        log.close();
        table.close();
        awaitingRoom.forEach(KeyShard::rejectAsMoved);
    }

    @Override
    public void begun(Runnable ready) {
        log.findEnd(end ->
                readTo(
                        end,
                        () -> {
                            expectedOffset = log.position();
                            ready.run();
                        }));
    }

    private void readTo(long end, Runnable onEnd) {
        log.firstSince(
                keptSinceMs(),
                kept ->
                        log.readTo(
                                end, sinceMs(), (key, offset) -> load(key, offset, kept), onEnd));
    }

    @Override
    public int spareIds() {
        return mayUseSpares.getAsBoolean() ? SPARE_IDS : 0;
    }

    @Override
    public void confirm(List<Write> group, PartitionRecords last, Consumer<Boolean> mayCommit) {
        if (isClosed || !last.isContiguous()) {
            mayCommit.accept(false);
        } else if (last.firstOffset() == expectedOffset) {
            mayCommit.accept(areUnused(group));
        } else {
            readTo(last.firstOffset(), () -> mayCommit.accept(areUnused(group)));
        }
    }

    private boolean areUnused(List<Write> group) {
        return !isIncomplete
                && group.stream().allMatch(write -> table.offset(write.key) == KeyIndex.NONE);
    }

    private void load(KeyHash key, long offset, long keptFrom) {
        boolean hasRoom =
                table.offset(key) != KeyIndex.NONE
                        || (!isIncomplete && table.reserve(underWay.size() + 1));
        if (!hasRoom && !isIncomplete) {
            table.forgetOldest(keptFrom);
            hasRoom = table.reserve(underWay.size() + 1);
        }
        if (hasRoom) {
            table.put(key, offset);
        } else {
            isIncomplete = true;
        }
    }

    /** A key that was committed meanwhile, here or by another gateway, is not written again. */
    @Override
    public boolean isNeeded(Write write) {
        long offset = table.offset(write.key);
        if (offset == KeyIndex.NONE && isIncomplete) {
            refused(write, Refusals.full(memory));
            return false;
        }
        if (offset == KeyIndex.NONE) {
            if (write.isLookup) {
                write.answer.complete(Answer.refused(Refusals.unused()));
            }
            return !write.isLookup;
        }
        underWay.remove(write.key, write);
        log.entry(write.key, offset)
                .thenAccept(found ->
                        write.answer.complete(
                                switch (found) {
                                    case Answer.Given<Optional<KeyEntry>>(var entry) ->
                                            entry.map(known ->
                                                            answer(
                                                                    known,
                                                                    write.fingerprint,
                                                                    !write.isUndecided))
                                                    .orElseGet(() ->
                                                            Answer.refused(Refusals.underWay()));
                                    case Answer.Refused<Optional<KeyEntry>>(Rejected why) ->
                                            Answer.refused(why);
                                }));
        return false;
    }

    @Override
    public TopicPartition lastPartition() {
        return partition;
    }

    @Override
    public PartitionRecords last(
            List<Write> group, List<Places> places, ProducerIdentity producer) {
        var entries =
                new PartitionRecords(
                        partition, producer, ports.batchBytesMax().applyAsInt(partition.topic()));
        long nowMs = ports.clock().nowMs();
        for (int i = 0; i < group.size(); i++) {
            Write write = group.get(i);
            var entry = new KeyEntry(write.key, write.fingerprint, places.get(i).toBytes());
            entries.add(entry.record(partition.partition(), nowMs), i, 0);
        }
        return entries;
    }

    @Override
    public void committed(List<Write> group, List<Places> places, @Nullable PartitionRecords last) {
        if (!isClosed) {
            Objects.requireNonNull(last)
                    .forEach((write, _, offset, _) -> table.put(group.get(write).key, offset));
            log.skipTo(last.firstOffset() + group.size());
            // The commit marker precedes the next transaction of the same id.
            expectedOffset = last.firstOffset() + group.size() + 1;
        }
        for (int i = 0; i < group.size(); i++) {
            Write write = group.get(i);
            underWay.remove(write.key);
            write.answer.complete(Answer.of(new KeyedOutcome(false, places.get(i).toBytes())));
        }
    }

    @Override
    public void refused(Write write, Rejected why) {
        underWay.remove(write.key, write);
        write.answer.complete(
                Answer.refused(
                        write.isUndecided
                                ? new Rejected(ErrorCode.REQUEST_TIMED_OUT, why.message())
                                : why));
    }

    /** The log reveals the outcome once the producer has been initialized again. */
    @Override
    public void undecided(List<Write> group, Rejected why) {
        group.forEach(write -> write.isUndecided = true);
        commits.putBack(group);
    }
}
