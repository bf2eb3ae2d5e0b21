package io.taffrail.connect.worker;

import java.lang.reflect.InvocationTargetException;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A failure that skipping a record would not solve, such as an outage. It is an {@link Error},
 * because {@code errors.tolerance=all} skips the record after any exception. A retriable exception
 * is no alternative: a worker skips that record if the task stops during the retries.
 */
public final class Unavailable extends Error {

    private static final long serialVersionUID = 1L;

    public Unavailable(String message) {
        super(message);
    }

    public Unavailable(String action, Throwable cause) {
        super(action + ": " + reasons(cause), cause);
    }

    private static String reasons(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .filter(each ->
                        !(each instanceof InvocationTargetException
                                || each instanceof ExecutionException))
                .limit(3)
                .map(each ->
                        Objects.requireNonNullElse(
                                each.getMessage(), each.getClass().getSimpleName()))
                .distinct()
                .collect(Collectors.joining(": "));
    }
}
