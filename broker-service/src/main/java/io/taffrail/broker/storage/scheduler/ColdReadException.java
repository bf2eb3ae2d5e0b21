package io.taffrail.broker.storage.scheduler;

import java.io.IOException;

/** A read of {@link ColdReads#attempt} would have to wait for the disk. */
public final class ColdReadException extends IOException {
    private static final long serialVersionUID = 1L;

    public ColdReadException() {
        super("the records are being read from disk");
    }

    /** Every cache miss throws it, so it is not worth a stack trace. */
    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }
}
