package io.taffrail.gateway.access;

import org.jspecify.annotations.Nullable;

/** Creates tokens that identify the caller of a request that is forwarded to another gateway. */
@FunctionalInterface
public interface CallerProofs {

    /** A token for one request; null if the client's own credentials must be forwarded. */
    @Nullable String of(CallerAccess caller);
}
