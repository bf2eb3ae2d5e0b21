package io.taffrail.broker.compactor;

import io.taffrail.broker.storage.compact.CompactorActivity;
import org.jspecify.annotations.Nullable;

/** Runs a broker's compactions: on threads ({@link Compactor}), or as events of a simulation. */
public interface CompactionRunner extends AutoCloseable {

    /** Compacts nothing. */
    CompactionRunner NONE = () -> {};

    /** Applies new settings. Thread-safe. */
    default void follow(CompactorSettings next) {}

    /** Makes it look for work without its usual pause; false if it is disabled. Thread-safe. */
    default boolean wake() {
        return true;
    }

    /** The statistics; null if none are kept. */
    default @Nullable CompactorActivity activity() {
        return null;
    }

    /** Returns when no compaction reads a log any more, so that the logs can be closed. */
    @Override
    void close();
}
