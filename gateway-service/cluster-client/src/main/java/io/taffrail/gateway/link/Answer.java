package io.taffrail.gateway.link;

import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The result of a request to another node: a value or a rejection. A future of this type never
 * completes exceptionally.
 */
public sealed interface Answer<T> {

    /** The request succeeded. */
    record Given<T>(T value) implements Answer<T> {}

    /** The request was rejected, or its outcome is unknown. */
    record Refused<T>(Rejected rejected) implements Answer<T> {}

    static <T> Answer<T> of(T value) {
        return new Given<>(value);
    }

    static <T> Answer<T> refused(Rejected rejected) {
        return new Refused<>(rejected);
    }

    static <T> Answer<T> refused(ErrorCode reason, String message) {
        return new Refused<>(new Rejected(reason, message));
    }

    /** All values, or one of the rejections. */
    static <K, T> Answer<Map<K, T>> all(Map<K, Answer<T>> answers) {
        Map<K, T> values = new LinkedHashMap<>();
        for (var each : answers.entrySet()) {
            switch (each.getValue()) {
                case Given<T>(T value) -> values.put(each.getKey(), value);
                case Refused<T>(Rejected why) -> {
                    return refused(why);
                }
            }
        }
        return of(values);
    }

    default <R> Answer<R> map(Function<T, R> change) {
        return flatMap(value -> of(change.apply(value)));
    }

    default <R> Answer<R> flatMap(Function<T, Answer<R>> next) {
        return fold(next, Answer::refused);
    }

    /** As {@link #flatMap}, for a step that is another request. */
    default <R> CompletableFuture<Answer<R>> thenRequest(
            Function<T, CompletableFuture<Answer<R>>> next) {
        return fold(next, why -> CompletableFuture.completedFuture(refused(why)));
    }

    default <R> R fold(Function<T, R> onValue, Function<Rejected, R> onRejected) {
        return switch (this) {
            case Given<T>(T value) -> onValue.apply(value);
            case Refused<T>(Rejected why) -> onRejected.apply(why);
        };
    }

    default void accept(Consumer<T> onValue, Consumer<Rejected> onRejected) {
        switch (this) {
            case Given<T>(T value) -> onValue.accept(value);
            case Refused<T>(Rejected why) -> onRejected.accept(why);
        }
    }
}
