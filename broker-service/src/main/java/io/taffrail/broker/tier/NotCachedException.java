package io.taffrail.broker.tier;

import io.taffrail.kernel.runtime.DownloadTurns;
import java.io.IOException;

/** A read of {@link TieredLog#cachedOnly} needs an object that is not in memory. */
public final class NotCachedException extends IOException {
    private static final long serialVersionUID = 1L;

    NotCachedException() {
        super(DownloadTurns.PENDING);
    }

    /** Every cache miss throws it, so it is not worth a stack trace. */
    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }
}
