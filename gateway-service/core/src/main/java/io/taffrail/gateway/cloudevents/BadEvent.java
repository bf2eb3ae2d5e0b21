package io.taffrail.gateway.cloudevents;

/** An invalid event; the message names the attribute. */
public final class BadEvent extends Exception {
    private static final long serialVersionUID = 1L;

    BadEvent(String message) {
        super(message, null, false, false);
    }

    /** The same error, for one event of a batch. */
    BadEvent ofEvent(int index) {
        return new BadEvent("event " + index + ": " + getMessage());
    }
}
