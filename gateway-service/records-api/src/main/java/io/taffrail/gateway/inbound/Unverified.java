package io.taffrail.gateway.inbound;

/**
 * Why a request does not prove that it is from the sender. The message repeats none of its text.
 */
public final class Unverified extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean hasWrongSecret;

    public Unverified(String reason) {
        this(reason, false);
    }

    private Unverified(String reason, boolean hasWrongSecret) {
        super(reason, null, false, false);
        this.hasWrongSecret = hasWrongSecret;
    }

    /** The request has the form of the sender's, but was made with another secret. */
    public static Unverified wrongSecret(String reason) {
        return new Unverified(reason, true);
    }

    public boolean hasWrongSecret() {
        return hasWrongSecret;
    }
}
