package io.taffrail.broker.tier;

import io.taffrail.kernel.runtime.DownloadTurns;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/** A read needs an object that is being downloaded. Repeat the read when it has arrived. */
public final class NotLoadedException extends IOException {
    private static final long serialVersionUID = 1L;

    private final transient CompletableFuture<Void> settled;

    NotLoadedException(CompletableFuture<Void> settled) {
        super(DownloadTurns.PENDING);
        this.settled = settled;
    }

    /** Runs the action on any thread when the download has ended, whatever its outcome. */
    public void whenSettled(Runnable action) {
        var _ = settled.thenRun(action);
    }

    /** Every cache miss throws it, so it is not worth a stack trace. */
    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }
}
