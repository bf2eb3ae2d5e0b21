package io.taffrail.gateway.inbound;

/**
 * Why a request does not prove that it is from the sender. The message repeats none of its text.
 */
public final class Unverified extends Exception {
    private static final long serialVersionUID = 1L;

    public Unverified(String reason) {
        super(reason, null, false, false);
    }
}
