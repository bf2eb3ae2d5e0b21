package io.taffrail.simulation.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.random.RandomGenerator;

/** A disk that loses power between two operations. All later operations fail until a crash. */
public final class MortalDisk extends SimDisk {

    private int stepsLeft = -1;

    public MortalDisk(RandomGenerator chance) {
        super(chance);
    }

    /** Allows only that many more directory changes and syncs. */
    public void losePowerAfter(int steps) {
        stepsLeft = steps;
    }

    public boolean isDead() {
        return stepsLeft == 0;
    }

    @Override
    public void crash() {
        stepsLeft = -1;
        super.crash();
    }

    private void take() throws IOException {
        if (stepsLeft == 0) {
            throw new IOException("the power is gone");
        }
        stepsLeft -= stepsLeft > 0 ? 1 : 0;
    }

    @Override
    protected void syncFile(Path path, SimInode inode) throws IOException {
        take();
        super.syncFile(path, inode);
    }

    @Override
    public void delete(Path path) throws IOException {
        take();
        super.delete(path);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        take();
        super.rename(from, to);
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        take();
        super.syncDirectory(directory);
    }
}
