package io.taffrail.simulation.storage;

import java.io.IOException;
import java.util.Map;

/** Runs {@link StorageSimulation#runAfterTruncationDuringSync} from one seed. */
record ReplacedTailSimulation(long seed) {

    Map<Mark, Integer> run() throws IOException {
        return new StorageSimulation(seed).runAfterTruncationDuringSync();
    }
}
