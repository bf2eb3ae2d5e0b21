package io.taffrail.gateway.http;

import java.io.IOException;

/**
 * The rest of an answer cannot be sent after its first part. The container then breaks the
 * connection, so that the client does not take the part for the whole.
 */
public final class IncompleteAnswer extends IOException {
    private static final long serialVersionUID = 1L;

    public IncompleteAnswer(String why) {
        super(why);
    }
}
