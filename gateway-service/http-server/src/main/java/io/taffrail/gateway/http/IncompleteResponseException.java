package io.taffrail.gateway.http;

import java.io.IOException;

/**
 * A response cannot be completed after its first part was sent. It is then {@linkplain
 * ResponseAbort aborted}, so that the client does not mistake the part for the whole.
 */
public final class IncompleteResponseException extends IOException {
    private static final long serialVersionUID = 1L;

    public IncompleteResponseException(String why) {
        super(why);
    }
}
