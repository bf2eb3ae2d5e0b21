package io.taffrail.protocol.server;

import io.taffrail.kernel.runtime.WorkTimer;

/** The quotas of a request's client, for the code that works on the request. Any thread. */
public interface RequestQuota extends WorkTimer {

    RequestQuota UNLIMITED = () -> Integer.MAX_VALUE;

    /**
     * How many bytes of records the response may contain now. Unless it is 0, one batch is always
     * allowed.
     */
    int fetchBytesLeft();
}
