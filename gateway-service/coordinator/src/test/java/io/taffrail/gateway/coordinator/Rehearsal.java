package io.taffrail.gateway.coordinator;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Drives a state machine with a log and a clock that the test controls. Writes are replicated
 * immediately.
 */
public final class Rehearsal<Q extends CoordinatorRequest<?>, E> {

    private final Supplier<CoordinatorStateMachine<Q, E>> factory;
    private final List<E> log = new ArrayList<>();
    private final Map<Long, Object> timers = new TreeMap<>();
    private final Random random = new Random(7);
    private final List<Object> sent = new ArrayList<>();
    private CoordinatorStateMachine<Q, E> machine;
    private MetadataImage image = MetadataImage.EMPTY;
    private long nowMs = 1_000_000;
    private long timersSet;
    private Predicate<E> tooLarge = entry -> false;

    private final Turn<E> turn =
            new Turn<>() {
                @Override
                public Moment now() {
                    return new Moment(nowMs, nowMs);
                }

                @Override
                public MetadataImage image() {
                    return image;
                }

                @Override
                public UUID newId() {
                    return new UUID(random.nextLong(), random.nextLong());
                }

                @Override
                public void write(E entry) {
                    log.add(entry);
                    machine.replay(entry);
                }

                @Override
                public @Nullable Rejection rejection(E entry) {
                    return tooLarge.test(entry)
                            ? new Rejection(ErrorCode.UNKNOWN_SERVER_ERROR, "too large")
                            : null;
                }

                @Override
                public <R> void respond(Reply<R> reply, CallResult<R> response) {
                    if (reply.isDone()) {
                        throw new AssertionError("answered twice, now with " + response);
                    }
                    reply.complete(response);
                }

                @Override
                public <R> void respondIfCurrent(Reply<R> reply, CallResult<R> response) {
                    respond(reply, response);
                }

                @Override
                public void send(Object message) {
                    sent.add(message);
                }

                @Override
                public void schedule(Object timer, long delayMs) {
                    cancel(timer);
                    timers.put((nowMs + delayMs) << 20 | timersSet++, timer);
                }

                @Override
                public void cancel(Object timer) {
                    timers.values().remove(timer);
                }
            };

    public Rehearsal(Supplier<CoordinatorStateMachine<Q, E>> factory) {
        this.factory = factory;
        this.machine = factory.get();
        machine.onLoaded(turn);
    }

    /** A response that may still be pending. */
    public record Requested<R>(CompletableFuture<CallResult<R>> future) {
        public boolean isOpen() {
            return !future.isDone();
        }

        /** The value. Fails the test if the response is pending or a rejection. */
        public R value() {
            return switch (now()) {
                case CallResult.Success<R> given -> given.value();
                case CallResult.Failure<R> rejected ->
                        throw new AssertionError("refused: " + rejected.rejected());
            };
        }

        /** The rejection. Fails the test if the response is pending or a value. */
        public ErrorCode rejection() {
            return switch (now()) {
                case CallResult.Success<R> given ->
                        throw new AssertionError("granted: " + given.value());
                case CallResult.Failure<R> rejected -> rejected.rejected().reason();
            };
        }

        private CallResult<R> now() {
            CallResult<R> now = future.getNow(null);
            if (now == null) {
                throw new AssertionError("there is no answer yet");
            }
            return now;
        }
    }

    @SuppressWarnings("unchecked") // Q is the machine's request type
    public <R> Requested<R> ask(CoordinatorRequest<R> request) {
        var response = new CompletableFuture<CallResult<R>>();
        machine.handle((Call<? extends Q>) (Call<?>) Call.of(request, response), turn);
        return new Requested<>(response);
    }

    /** Makes the log reject matching entries. */
    public void takeNone(Predicate<E> entries) {
        tooLarge = entries;
    }

    /** Advances the clock, and runs the due timers in order. */
    public void advance(long ms) {
        long until = nowMs + ms;
        while (true) {
            Long due = timers.keySet().stream().findFirst().orElse(null);
            if (due == null || due >> 20 > until) {
                break;
            }
            nowMs = Math.max(nowMs, due >> 20);
            machine.expire(timers.remove(due), turn);
        }
        nowMs = until;
    }

    public void metadata(MetadataImage now) {
        MetadataImage before = image;
        image = now;
        machine.onMetadata(before, turn);
    }

    /** Simulates a takeover by another gateway, which loses all state that is not in the log. */
    public void reload() {
        reload(image);
    }

    /** Simulates a takeover by a gateway with newer metadata. */
    public void reload(MetadataImage known) {
        image = known;
        timers.clear();
        machine = factory.get();
        log.forEach(machine::replay);
        machine.onLoaded(turn);
    }

    /** The response of another gateway that has loaded the log. This machine is unchanged. */
    @SuppressWarnings("unchecked") // Q is the machine's request type
    public <R> Requested<R> askLoaded(CoordinatorRequest<R> request) {
        CoordinatorStateMachine<Q, E> other = factory.get();
        log.forEach(other::replay);
        var response = new CompletableFuture<CallResult<R>>();
        other.handle((Call<? extends Q>) (Call<?>) Call.of(request, response), turn);
        return new Requested<>(response);
    }

    /** All entries ever written, in order. */
    public List<E> log() {
        return List.copyOf(log);
    }

    /** The messages that the machine has sent since the last call. */
    public List<Object> takeSent() {
        List<Object> all = List.copyOf(sent);
        sent.clear();
        return all;
    }

    public @Nullable E lastWritten() {
        return log.isEmpty() ? null : log.getLast();
    }

    public CoordinatorStateMachine<Q, E> machine() {
        return machine;
    }

    public long nowMs() {
        return nowMs;
    }
}
