package io.taffrail.gateway.access;

import io.taffrail.gateway.link.Answer;

/** Authenticates a token or key that arrives in a frame, since browsers cannot set its header. */
@FunctionalInterface
public interface TokenSignIn {

    /**
     * @param host the address that the socket comes from
     */
    Answer<CallerAccess> of(String token, String host);
}
