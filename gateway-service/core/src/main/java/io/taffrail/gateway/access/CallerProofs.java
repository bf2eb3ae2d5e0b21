package io.taffrail.gateway.access;

import org.jspecify.annotations.Nullable;

/** By these, another gateway knows whose request this one passes on to it. */
@FunctionalInterface
public interface CallerProofs {

    /** A token for one request; null when the client's own credentials have to do. */
    @Nullable String of(CallerAccess caller);
}
