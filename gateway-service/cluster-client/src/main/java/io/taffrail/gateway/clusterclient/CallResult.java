package io.taffrail.gateway.clusterclient;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The result of a request to another node: a value or a rejection. A future of this type never
 * completes exceptionally.
 */
public sealed interface CallResult<T> {

    /** The request succeeded. */
    record Success<T>(T value) implements CallResult<T> {}

    /** The request was rejected, or its outcome is unknown. */
    record Failure<T>(Rejection rejected) implements CallResult<T> {}

    static <T> CallResult<T> of(T value) {
        return new Success<>(value);
    }

    static <T> CallResult<T> failure(Rejection rejection) {
        return new Failure<>(rejection);
    }

    static <T> CallResult<T> failure(ErrorCode reason, String message) {
        return new Failure<>(new Rejection(reason, message));
    }

    /** All values, or one of the rejections. */
    static <K, T> CallResult<Map<K, T>> all(Map<K, CallResult<T>> responses) {
        Map<K, T> values = new LinkedHashMap<>();
        for (var each : responses.entrySet()) {
            switch (each.getValue()) {
                case Success<T>(T value) -> values.put(each.getKey(), value);
                case Failure<T>(Rejection why) -> {
                    return failure(why);
                }
            }
        }
        return of(values);
    }

    default <R> CallResult<R> map(Function<T, R> change) {
        return flatMap(value -> of(change.apply(value)));
    }

    default <R> CallResult<R> flatMap(Function<T, CallResult<R>> next) {
        return fold(next, CallResult::failure);
    }

    /** As {@link #flatMap}, for a step that is another request. */
    default <R> CompletableFuture<CallResult<R>> thenRequest(
            Function<T, CompletableFuture<CallResult<R>>> next) {
        return fold(next, why -> CompletableFuture.completedFuture(failure(why)));
    }

    default <R> R fold(Function<T, R> onValue, Function<Rejection, R> onRejected) {
        return switch (this) {
            case Success<T>(T value) -> onValue.apply(value);
            case Failure<T>(Rejection why) -> onRejected.apply(why);
        };
    }

    default void accept(Consumer<T> onValue, Consumer<Rejection> onRejected) {
        switch (this) {
            case Success<T>(T value) -> onValue.accept(value);
            case Failure<T>(Rejection why) -> onRejected.accept(why);
        }
    }
}
