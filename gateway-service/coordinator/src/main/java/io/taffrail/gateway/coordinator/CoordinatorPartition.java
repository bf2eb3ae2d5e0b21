package io.taffrail.gateway.coordinator;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import java.nio.ByteBuffer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * A coordinator partition that this gateway owns: a state machine and the state of its log. It
 * loads the log, and the machine then processes requests, timers and metadata changes. After a new
 * leader epoch, it checks the log end offset before it continues. After a permanent write failure,
 * it reloads the log. Owned by its loop.
 *
 * <p>Requests wait briefly while the log loads, so that clients see a short failover as a pause and
 * not as an error.
 */
final class CoordinatorPartition<Q extends CoordinatorRequest<?>, E> {

    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorPartition.class);
    private static final int OPEN_MAX = 20_000;
    private static final long HOLD_MS = 1_000;
    private static final long RETRY_MS = 50;

    /** How a new request is handled. */
    private enum Phase {
        /** It waits, because the partition will be active soon. */
        HOLDS_REQUESTS,
        /** It is rejected, because loading is taking too long. */
        REJECTS_REQUESTS,
        /** The state machine processes it. */
        ACTIVE,
        /** It is rejected permanently, because another gateway owns the partition. */
        GONE
    }

    /** How much of the log the state machine has replayed. */
    private enum Replay {
        INCOMPLETE,
        COMPLETE,
        /** The state machine has also taken its first turn, and set its timers. */
        STARTED
    }

    private final CoordinatorPorts ports;
    private final CoordinatorLoop loop;
    private final TopicPartition partition;
    private final Supplier<CoordinatorStateMachine<Q, E>> newMachine;
    private final CoordinatorRecordCodec<E> codec;
    private final IntSupplier batchBytesMax;
    private final OpenReplies open = new OpenReplies();
    private final CoordinatorTimers timers;
    private final HeldWork held = new HeldWork(this::isActive);
    private final Ownership ownership;
    private final CoordinatorTurn<E> turn;
    private final ReloadBackoff pauses = new ReloadBackoff();
    private final CoordinatorErrors errors;
    private final CoordinatorMemory memory;

    private Phase phase = Phase.REJECTS_REQUESTS;
    private Replay replay = Replay.INCOMPLETE;
    private CoordinatorStateMachine<Q, E> machine;
    private MetadataImage seen = MetadataImage.EMPTY;
    private @Nullable OwnershipPeriod period;
    private boolean isWriteDelayed;
    private int leaderEpoch = -1;
    private long nextOffset = -1;
    private @Nullable CoordinatorLoader<E> load;
    private @Nullable CoordinatorLogWriter<E> writes;

    CoordinatorPartition(
            CoordinatorPorts ports,
            TopicPartition partition,
            Supplier<CoordinatorStateMachine<Q, E>> newMachine,
            CoordinatorRecordCodec<E> codec,
            IntSupplier batchBytesMax,
            CoordinatorOutbox outbox) {
        this.loop = new CoordinatorLoop(ports.loop(), this::onBug);
        this.ports = ports.with(loop);
        this.partition = partition;
        this.newMachine = newMachine;
        this.codec = codec;
        this.batchBytesMax = batchBytesMax;
        this.machine = newMachine.get();
        this.timers = new CoordinatorTimers(loop, ports.clock(), this::expire);
        this.ownership = new Ownership(this.ports, partition, this::onOwnershipChanged);
        this.turn =
                new CoordinatorTurn<>(
                        this.ports,
                        partition,
                        codec,
                        batchBytesMax,
                        timers,
                        open,
                        ownership,
                        outbox);
        this.memory = new CoordinatorMemory(ports.memory());
        this.errors = new CoordinatorErrors(ports.nodeId(), partition);
    }

    /** Takes ownership under that leader epoch. Does nothing if the epoch is unchanged. */
    void own(int epoch) {
        if (epoch == leaderEpoch) {
            return;
        }
        boolean hasUnknownWrites = writes != null && !writes.isIdle();
        if (epoch > leaderEpoch + 1) {
            // The owner during a skipped epoch is unknown.
            period = null;
        }
        leaderEpoch = epoch;
        ownership.reset(epoch);
        if (replay != Replay.INCOMPLETE && !hasUnknownWrites) {
            checkEnd();
        } else {
            reload();
        }
    }

    /** Gives up ownership, which has moved to another gateway or to none. */
    void disown() {
        phase = Phase.GONE;
        ownership.reset(-1);
        stop();
        timers.cancelAll();
        memory.clear();
        open.rejectAll(errors.moved());
        held.release();
    }

    void submit(Call<? extends Q> call) {
        if (open.size() >= OPEN_MAX) {
            call.reply().complete(CallResult.failure(errors.full(OPEN_MAX)));
            return;
        }
        ownership.check();
        whenActive(
                () -> {
                    if (ownership.status() != Ownership.Status.CURRENT) {
                        call.reply().complete(CallResult.failure(inactiveError()));
                        return;
                    }
                    if (period == null || period.mayBeOvertaken(call.sentAfterNs())) {
                        call.reply().complete(CallResult.failure(errors.late()));
                        return;
                    }
                    if (!memory.admits(machine.growth(call.request()))) {
                        call.reply().complete(CallResult.failure(errors.noMemory()));
                        return;
                    }
                    open.add(call.reply());
                    loop.run(() -> machine.handle(call, turn));
                    memory.countUnwritten(machine.unwrittenBytes());
                },
                () -> call.reply().complete(CallResult.failure(inactiveError())));
    }

    private Rejection inactiveError() {
        if (phase == Phase.GONE) {
            return errors.notCoordinator();
        }
        var image = ports.image().get().partition(partition.topic(), partition.partition());
        return switch (ownership.status()) {
            case REPLACED -> errors.moved();
            case UNCONFIRMED -> errors.unconfirmed();
            case CURRENT ->
                    image != null && image.hasLeader() ? errors.loading() : errors.noLeader();
        };
    }

    private void onOwnershipChanged() {
        updateTimers();
        if (ownership.status() != Ownership.Status.CURRENT) {
            open.rejectAll(inactiveError());
        }
    }

    private void updateTimers() {
        timers.pause(
                !isActive() || isWriteDelayed || ownership.status() != Ownership.Status.CURRENT);
    }

    /** Handles a metadata change. An inactive state machine is notified when it becomes active. */
    void onMetadata() {
        MetadataImage before = seen;
        MetadataImage now = ports.image().get();
        if (isActive() && now != before) {
            seen = now;
            loop.run(() -> machine.onMetadata(before, turn));
        }
    }

    boolean isActive() {
        return phase == Phase.ACTIVE;
    }

    private void expire(Object timer) {
        loop.run(() -> machine.expire(timer, turn));
        memory.countUnwritten(machine.unwrittenBytes());
    }

    /**
     * Runs the action now or after loading. Runs {@code otherwise} if loading takes too long or
     * never completes.
     */
    private void whenActive(Runnable action, Runnable otherwise) {
        switch (phase) {
            case ACTIVE -> action.run();
            case HOLDS_REQUESTS -> held.add(action, otherwise);
            case REJECTS_REQUESTS, GONE -> otherwise.run();
        }
    }

    /**
     * A task that threw may have left the state partly modified. The state machine processes
     * nothing more, and a new one replays the log.
     */
    private void onBug(Throwable bug) {
        LOG.error("unexpected error in the coordinator of {}: reloading its log", partition, bug);
        if (isActive()) {
            phase = Phase.REJECTS_REQUESTS;
        }
        updateTimers();
        replay = Replay.INCOMPLETE;
        abandonLoad();
        open.rejectAll(errors.bug());
        if (phase == Phase.GONE) {
            return;
        }
        long pauseMs = pauses.nextMs(ports.clock().nanoTime());
        CoordinatorLogWriter<E> last = writes;
        if (last == null) {
            reloadAfter(pauseMs, null);
        } else {
            last.giveUp(() -> reloadAfter(pauseMs, last));
        }
    }

    /**
     * @param last the writer at the time of the bug; if it has been replaced, the log has already
     *     been reloaded
     */
    private void reloadAfter(long pauseMs, @Nullable CoordinatorLogWriter<E> last) {
        int ofEpoch = leaderEpoch;
        Runnable again =
                () -> {
                    boolean isAsItWas = ofEpoch == leaderEpoch && last == writes && load == null;
                    if (isAsItWas && !isActive() && phase != Phase.GONE) {
                        reload();
                    }
                };
        if (pauseMs == 0) {
            again.run();
        } else {
            loop.schedule(pauseMs, again);
        }
    }

    private void checkEnd() {
        stop();
        var checking =
                new CoordinatorLoader<>(
                        ports, partition, codec, memory, _ -> {}, () -> {}, this::onEndChecked);
        load = checking;
        checking.findEnd();
    }

    private void onEndChecked(long end) {
        beginPeriod(end);
        if (end == nextOffset) {
            beginWriting(load);
        } else {
            LOG.warn("{} ends at {}, not at {}: reloading it", partition, end, nextOffset);
            reload();
        }
    }

    private void reload() {
        open.rejectAll(errors.reloading());
        stop();
        timers.cancelAll();

        replay = Replay.INCOMPLETE;
        machine = newMachine.get();
        memory.clear();
        var loading =
                new CoordinatorLoader<>(
                        ports,
                        partition,
                        codec,
                        memory,
                        machine::replay,
                        machine::onOvertaken,
                        this::onLoaded);
        load = loading;
        loading.start();
    }

    private void onLoaded(long end) {
        nextOffset = end;
        replay = Replay.COMPLETE;
        beginPeriod(end);
        beginWriting(load);
    }

    /**
     * The leader has returned the log end offset under this epoch, so no other gateway can append
     * any more. Until then, the previous owner could still accept requests newer than those waiting
     * here.
     */
    private void beginPeriod(long end) {
        if (period == null) {
            period = new OwnershipPeriod(ports.clock().nanoTime(), end == 0);
        }
    }

    private void stop() {
        abandonLoad();
        turn.end();
        if (writes != null) {
            writes.abandon();
            writes = null;
        }
        if (phase != Phase.GONE) {
            phase = Phase.HOLDS_REQUESTS;
            int ofEpoch = leaderEpoch;
            loop.schedule(HOLD_MS, () -> stopHolding(ofEpoch));
        }
        isWriteDelayed = false;
        updateTimers();
    }

    private void abandonLoad() {
        if (load != null) {
            load.abandon();
            load = null;
        }
    }

    private void stopHolding(int ofEpoch) {
        if (phase == Phase.HOLDS_REQUESTS && ofEpoch == leaderEpoch) {
            phase = Phase.REJECTS_REQUESTS;
            held.release();
        }
    }

    /**
     * @param done the load that found the log end; ignored if another load has replaced it
     */
    private void beginWriting(@Nullable CoordinatorLoader<E> done) {
        if (done == null || done != load) {
            return;
        }
        ports.producerIds()
                .get()
                .thenAccept(response ->
                        loop.execute(() -> {
                            if (done != load) {
                                return;
                            }
                            switch (response) {
                                case CallResult.Success<ProducerIdentity> given ->
                                        activate(given.value());
                                case CallResult.Failure<ProducerIdentity> _ ->
                                        loop.schedule(RETRY_MS, () -> beginWriting(done));
                            }
                        }));
    }

    private void activate(ProducerIdentity producer) {
        load = null;
        var log = newWrites(producer);
        writes = log;
        turn.begin(machine, log, leaderEpoch);
        phase = Phase.ACTIVE;
        ownership.onConfirmed();
        updateTimers();
        if (replay == Replay.COMPLETE) {
            replay = Replay.STARTED;
            seen = ports.image().get();
            memory.countUnwritten(machine.unwrittenBytes());
            loop.run(() -> machine.onLoaded(turn));
            if (!isActive()) {
                return;
            }
        }
        onMetadata();

        held.release();
    }

    private CoordinatorLogWriter<E> newWrites(ProducerIdentity producer) {
        var owner =
                new CoordinatorLogWriter.Owner() {
                    @Override
                    public void onReplicated(long offset) {
                        nextOffset = offset;
                        isWriteDelayed = false;
                        ownership.onConfirmed();
                        updateTimers();
                    }

                    @Override
                    public void onDelayed() {
                        isWriteDelayed = true;
                        ownership.check();
                        updateTimers();
                    }

                    @Override
                    public void onBroken(Rejection why) {
                        reloadBecause(why);
                    }

                    @Override
                    public void onEntry(ByteBuffer key, @Nullable ByteBuffer value) {
                        memory.count(key, value);
                    }
                };
        return new CoordinatorLogWriter<>(
                ports, partition, leaderEpoch, producer, codec, batchBytesMax.getAsInt(), owner);
    }

    private void reloadBecause(Rejection why) {
        boolean isFenced = why.reason() == ErrorCode.FENCED_LEADER_EPOCH;
        LOG.atLevel(isFenced ? Level.DEBUG : Level.INFO)
                .log(
                        "{} cannot be written for epoch {}: {}",
                        partition,
                        leaderEpoch,
                        why.message());
        open.rejectAll(
                new Rejection(
                        isFenced ? ErrorCode.NOT_COORDINATOR : ErrorCode.UNKNOWN_SERVER_ERROR,
                        why.message()));
        reload();
    }
}
