package io.taffrail.bench.regression;

import io.taffrail.bench.Trial;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Runs a load while {@code bench/slow-sync.c} delays each sync by a random time. The cost of an
 * additional commit then shows on any disk.
 *
 * @param marker the file that the server's {@code UNEVEN_SYNC} names
 */
record UnevenSyncTrial(Trial load, Path marker) implements Trial {

    @Override
    public double round() throws Exception {
        Files.createFile(marker);
        try {
            return load.round();
        } finally {
            Files.delete(marker);
        }
    }

    @Override
    public void end() throws Exception {
        load.end();
    }
}
