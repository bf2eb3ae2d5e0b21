package io.taffrail.protocol.server;

/** The quotas of a request's client, for the code that builds the response. Any thread. */
public interface RequestQuota {

    RequestQuota UNLIMITED = () -> Integer.MAX_VALUE;

    /**
     * How many bytes of records the response may have now. Unless it is 0, one batch always may.
     */
    int fetchBytesLeft();
}
