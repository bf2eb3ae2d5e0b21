package io.taffrail.broker.storage;

import java.io.IOException;
import java.nio.file.Path;

/** Notified of failures of a log's disk. */
@FunctionalInterface
public interface StorageFailure {

    /** Called once; the failure is permanent. */
    void onFailure(Path directory, IOException failure);
}
