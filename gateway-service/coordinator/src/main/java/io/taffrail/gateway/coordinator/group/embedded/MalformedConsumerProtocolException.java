package io.taffrail.gateway.coordinator.group.embedded;

/** Bytes that are not a valid consumer subscription or assignment. */
public final class MalformedConsumerProtocolException extends Exception {

    private static final long serialVersionUID = 1L;

    MalformedConsumerProtocolException(String message) {
        super(message);
    }
}
