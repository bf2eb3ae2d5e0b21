package io.taffrail.copy.mirror;

import io.taffrail.copy.run.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Lets threads wait for a change, in real or in virtual time. */
final class Signal {

    private final Run run;
    private final List<CompletableFuture<Boolean>> waiting = new ArrayList<>();

    Signal(Run run) {
        this.run = run;
    }

    /** Returns at once if the condition holds. */
    void await(long timeoutMs, BooleanSupplier isReady) {
        var woken = new CompletableFuture<Boolean>();
        synchronized (this) {
            waiting.add(woken);
        }
        if (timeoutMs > 0 && !isReady.getAsBoolean()) {
            run.await(woken, timeoutMs);
        }
        woken.complete(false);
        synchronized (this) {
            waiting.removeIf(CompletableFuture::isDone);
        }
    }

    void wake() {
        List<CompletableFuture<Boolean>> all;
        synchronized (this) {
            all = List.copyOf(waiting);
        }
        all.forEach(each -> each.complete(true));
    }
}
