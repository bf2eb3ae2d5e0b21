package io.taffrail.gateway.access;

import io.taffrail.gateway.clusterclient.CallResult;

/** Authenticates a token or key that arrives in a frame, since browsers cannot set its header. */
@FunctionalInterface
public interface TokenAuthenticator {

    /**
     * @param host the address that the socket comes from
     */
    CallResult<CallerAccess> of(String token, String host);
}
