package io.taffrail.gateway.coordinator.group.embedded;

/** Bytes that are not a valid consumer subscription or assignment. */
public final class MalformedEmbedded extends Exception {

    private static final long serialVersionUID = 1L;

    MalformedEmbedded(String message) {
        super(message);
    }
}
