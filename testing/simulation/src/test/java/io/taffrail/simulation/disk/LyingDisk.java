package io.taffrail.simulation.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.random.RandomGenerator;

/** A disk that reports syncs that it has not done, to prove that the checker detects this. */
public final class LyingDisk extends SimDisk {

    public LyingDisk(RandomGenerator chance) {
        super(chance);
    }

    @Override
    protected void syncFile(Path path, SimInode inode) throws IOException {
        // Only for log files, so that recovery gets far enough to read the records.
        if (!path.toString().endsWith(".log")) {
            super.syncFile(path, inode);
        }
    }
}
