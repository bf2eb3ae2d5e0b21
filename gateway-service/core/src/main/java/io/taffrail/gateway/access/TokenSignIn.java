package io.taffrail.gateway.access;

import org.jspecify.annotations.Nullable;

/**
 * Recognizes the user who sends a token or a key in a frame, since browsers set no headers for it.
 */
@FunctionalInterface
public interface TokenSignIn {

    /**
     * Null for a token that is not right.
     *
     * @param host the address that the socket comes from
     */
    @Nullable CallerAccess of(String token, String host);
}
