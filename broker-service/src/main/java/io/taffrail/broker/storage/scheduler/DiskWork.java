package io.taffrail.broker.storage.scheduler;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Work that may use a disk. */
@FunctionalInterface
public interface DiskWork<T extends @Nullable Object> {
    T call() throws IOException;

    /** The same without a result. */
    @FunctionalInterface
    interface Action {
        void run() throws IOException;
    }

    static DiskWork<Boolean> of(Action action) {
        return () -> {
            action.run();
            return true;
        };
    }
}
