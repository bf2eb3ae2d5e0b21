package io.taffrail.gateway.coordinator;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Moment;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One step of a state machine: what it can read from its environment, and the effects that it
 * requests. A response is sent after everything written before it is replicated.
 *
 * @param <E> the log entry type
 */
public interface Turn<E> {

    /** The wall-clock time, for written entries. Timers do not depend on it. */
    default long nowMs() {
        return now().wallMs();
    }

    Moment now();

    MetadataImage image();

    /** A new random id, for members. */
    UUID newId();

    /** Appends the entry to the log, and applies it to the state machine at once. */
    void write(E entry);

    /**
     * Returns an error if the log would reject the entry, or else null. Check entries whose size a
     * client controls before changing any state: a rejected write fails all requests in progress on
     * the partition.
     */
    default @Nullable Rejection rejection(E entry) {
        return null;
    }

    <R> void respond(Reply<R> reply, CallResult<R> response);

    /**
     * Responds from written state, but only if no other gateway can have written since: the
     * partition leader must confirm this gateway's epoch. Errors are always confirmed in this way.
     */
    <R> void respondIfCurrent(Reply<R> reply, CallResult<R> response);

    /**
     * Sends a message outside the partition once everything written so far is replicated. If
     * replication fails, the decision is void and nothing is sent. After loading, a state machine
     * resends messages that were not sent or not acknowledged.
     */
    void send(Object message);

    /**
     * Calls {@link CoordinatorStateMachine#expire} after the delay, replacing any equal timer.
     *
     * @param timer a value that implements equals and identifies the action
     */
    void schedule(Object timer, long delayMs);

    void cancel(Object timer);

    default <R> void succeed(Reply<R> reply, R value) {
        respond(reply, CallResult.of(value));
    }

    default <R> void reject(Reply<R> reply, Rejection rejection) {
        respond(reply, CallResult.failure(rejection));
    }

    default <R> void reject(Reply<R> reply, ErrorCode reason, String message) {
        respond(reply, CallResult.failure(reason, message));
    }
}
