package io.taffrail.simulation.disk;

import io.taffrail.kernel.disk.AppendFile;
import io.taffrail.kernel.disk.Disk;
import io.taffrail.kernel.disk.DiskFullException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A disk that provides only the durability that is guaranteed. After {@link #crash}, unsynced bytes
 * are intact, torn or lost, and an unsynced directory is in any of its states since the last sync.
 * The disk can also run out of space and fail a sync.
 */
public class SimDisk implements Disk {

    private static final int NAME_LENGTH_MAX = 255;

    private final RandomGenerator random;
    private final TreeMap<Path, SimDirectory> directories = new TreeMap<>();

    /** Removed directories, which a crash may restore. */
    private final TreeMap<Path, SimDirectory> removed = new TreeMap<>();

    private long capacityBytes = Long.MAX_VALUE;
    private int shortagePercent;
    private int bootCount;
    private int syncsUntilFailure = -1;
    private boolean hasFailed;
    private boolean hasChannels;
    private LongSupplier clock = () -> 0;

    public SimDisk(RandomGenerator random) {
        this.random = random;
    }

    /**
     * Simulates a power loss: open files become invalid, and only synced data is guaranteed to
     * survive.
     */
    public void crash() {
        bootCount++;
        hasFailed = false;
        syncsUntilFailure = -1;
        removed.forEach(directories::putIfAbsent);
        removed.clear();
        for (SimDirectory directory : directories.values()) {
            directory.crash(random);
        }
        // A directory survives only if its parent still lists it.
        directories.keySet().removeIf(path -> !isReachable(path));
        for (SimDirectory directory : directories.values()) {
            for (SimInode inode : directory.files()) {
                inode.crash(random);
            }
        }
    }

    private boolean isReachable(Path path) {
        Path parent = path.getParent();
        SimDirectory holder = parent == null ? null : directories.get(parent);
        return holder == null || holder.hasDirectory(nameOf(path));
    }

    /** Lets files be transferred to a socket, instead of only read. */
    public void enableChannels() {
        hasChannels = true;
    }

    boolean hasChannels() {
        return hasChannels;
    }

    public void capacityBytes(long bytes) {
        capacityBytes = bytes;
    }

    /**
     * Fails the given percentage of the operations that can need space, as a nearly full file
     * system does.
     */
    public void shortagePercent(int percent) {
        shortagePercent = percent;
    }

    private boolean isOutOfSpace() {
        return shortagePercent > 0 && random.nextInt(100) < shortagePercent;
    }

    void requireSpace(String operation, Path path) throws DiskFullException {
        if (isOutOfSpace()) {
            throw new DiskFullException("no space left to " + operation + " " + path);
        }
    }

    /** The number of bytes of an append that are written. */
    int writableBytes(int bytes) {
        return Math.clamp(
                freeBytes(), 0, bytes > 0 && isOutOfSpace() ? random.nextInt(bytes) : bytes);
    }

    /** Fails the next sync after the given number of successful ones. */
    public void failSyncAfter(int count) {
        syncsUntilFailure = count;
    }

    /** Whether a sync has failed since the last power loss. */
    public boolean hasFailed() {
        return hasFailed;
    }

    /** Returns a disk on which everything that processes currently see is durable. */
    public SimDisk copy(RandomGenerator randomOfCopy) {
        var copy = new SimDisk(randomOfCopy);
        directories.forEach((path, directory) -> copy.directories.put(path, directory.copy()));
        return copy;
    }

    public void nowMs(long timeMs) {
        clock = () -> timeMs;
    }

    /** Sets the clock for modification times, in milliseconds since the epoch. */
    public void clock(LongSupplier ms) {
        clock = ms;
    }

    long nowMs() {
        return clock.getAsLong();
    }

    int bootCount() {
        return bootCount;
    }

    public long usedBytes() {
        long used = 0;
        for (SimDirectory directory : directories.values()) {
            for (SimInode inode : directory.files()) {
                used += Math.max(inode.size, inode.allocatedBytes);
            }
        }
        return used;
    }

    long freeBytes() {
        return capacityBytes == Long.MAX_VALUE ? Long.MAX_VALUE : capacityBytes - usedBytes();
    }

    /** Makes the bytes of a file durable. Override it to simulate a disk that ignores syncs. */
    protected void syncFile(Path path, SimInode inode) throws IOException {
        if (syncsUntilFailure == 0) {
            inode.failSync();
            hasFailed = true;
            syncsUntilFailure = -1;
            throw new IOException("I/O error on sync of " + path);
        }
        syncsUntilFailure -= syncsUntilFailure > 0 ? 1 : 0;
        inode.sync();
    }

    /** Flips one bit of a file that is not open, to simulate bit rot. */
    public void flipBit(Path file, long position, int bit) throws IOException {
        SimInode inode = inodeOf(file);
        inode.content[(int) position] ^= (byte) (1 << bit);
        inode.sync();
    }

    @Override
    public AppendFile open(Path file) throws IOException {
        SimDirectory directory = directoryOf(file);
        SimInode inode = directory.fileOrNull(nameOf(file));
        if (inode == null) {
            checkLength(file);
            requireSpace("create", file);
            if (freeBytes() <= 0) {
                throw new DiskFullException("no space left to create " + file);
            }
            inode = new SimInode();
            inode.touch(nowMs());
            directory.put(nameOf(file), inode);
        }
        return new SimFile(this, file, inode);
    }

    @Override
    public boolean exists(Path path) {
        SimDirectory holder = parentOf(path);
        return directories.containsKey(path)
                || holder != null && holder.fileOrNull(nameOf(path)) != null;
    }

    @Override
    public long size(Path file) throws IOException {
        return inodeOf(file).size;
    }

    @Override
    public long lastModifiedMs(Path file) throws IOException {
        return inodeOf(file).lastModifiedMs();
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        SimDirectory listed = directories.get(directory);
        if (listed == null) {
            throw new NoSuchFileException(directory.toString());
        }
        return listed.names();
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        if (!directories.containsKey(directory)) {
            checkLength(directory);
            requireSpace("create", directory);
            Path parent = directory.getParent();
            if (parent != null && parent.getNameCount() > 0) {
                createDirectories(parent);
            }
            directories.put(directory, new SimDirectory());
            SimDirectory holder = parentOf(directory);
            if (holder != null) {
                holder.putDirectory(nameOf(directory));
            }
        }
    }

    @Override
    public void delete(Path path) throws IOException {
        SimDirectory directory = directories.get(path);
        if (directory != null) {
            if (!directory.names().isEmpty()) {
                throw new IOException(path + " is not empty");
            }
            removed.put(path, directories.remove(path));
        }
        SimDirectory holder = parentOf(path);
        if (holder != null) {
            holder.remove(nameOf(path));
        }
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        checkLength(to);
        requireSpace("rename", from);
        SimDirectory replaced = directories.get(to);
        if (replaced != null && !replaced.names().isEmpty()) {
            throw new IOException(to + " is not empty");
        }
        SimDirectory moved = directories.remove(from);
        if (moved != null) {
            // The contents of a renamed directory move with it, even if a crash reverts its name.
            directories.put(to, moved);
            directoryOf(from).renameDirectory(nameOf(from), nameOf(to));
            return;
        }
        inodeOf(from);
        directoryOf(from).rename(nameOf(from), nameOf(to));
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        SimDirectory synced = directories.get(directory);
        if (synced == null) {
            throw new NoSuchFileException(directory.toString());
        }
        synced.sync();
    }

    @Override
    public DirectoryLock lock(Path lockFile) {
        return () -> {};
    }

    @Override
    public long usableBytes(Path path) {
        return Math.max(0, freeBytes());
    }

    @Override
    public boolean isSameVolume(Path first, Path second) {
        return true;
    }

    @Override
    public boolean canPreallocate(Path directory) {
        return true;
    }

    @Override
    public boolean preallocate(Path file, long position, long bytes) {
        SimInode inode = inodeOrNull(file);
        long takenBytes = inode == null ? 0 : Math.max(inode.size, inode.allocatedBytes);
        if (inode == null || isOutOfSpace() || position + bytes - takenBytes > freeBytes()) {
            return false;
        }
        // Space after a gap does not help the next append.
        inode.allocatedBytes = Math.max(takenBytes, position <= takenBytes ? position + bytes : 0);
        return true;
    }

    @Override
    public void releasePreallocated(Path file) {
        if (inodeOrNull(file) instanceof SimInode inode) {
            inode.allocatedBytes = 0;
        }
    }

    private @Nullable SimInode inodeOrNull(Path file) {
        SimDirectory directory = parentOf(file);
        return directory == null ? null : directory.fileOrNull(nameOf(file));
    }

    /** The space that files have taken beyond their ends. */
    public long preallocatedBytes() {
        return directories.values().stream()
                .flatMap(directory -> directory.files().stream())
                .mapToLong(inode -> Math.max(0, inode.allocatedBytes - inode.size))
                .sum();
    }

    @Override
    public long totalBytes(Path path) {
        return capacityBytes;
    }

    private static void checkLength(Path path) throws IOException {
        if (nameOf(path).length() > NAME_LENGTH_MAX) {
            throw new IOException(path + ": File name too long");
        }
    }

    private SimInode inodeOf(Path file) throws IOException {
        SimInode inode = directoryOf(file).fileOrNull(nameOf(file));
        if (inode == null) {
            throw new NoSuchFileException(file.toString());
        }
        return inode;
    }

    private SimDirectory directoryOf(Path path) throws IOException {
        SimDirectory directory = parentOf(path);
        if (directory == null) {
            throw new NoSuchFileException(String.valueOf(path.getParent()));
        }
        return directory;
    }

    private @Nullable SimDirectory parentOf(Path path) {
        Path parent = path.getParent();
        return parent == null ? null : directories.get(parent);
    }

    private static String nameOf(Path path) {
        return String.valueOf(path.getFileName());
    }

    /** All files, for tests that damage one. */
    public List<Path> allFiles() {
        var all = new ArrayList<Path>();
        for (Map.Entry<Path, SimDirectory> each : directories.entrySet()) {
            for (String name : each.getValue().fileNames()) {
                all.add(each.getKey().resolve(name));
            }
        }
        return all;
    }

    /** Like ZFS, so that readers take the path of cold reads. */
    @Override
    public long cachedBytes(Path file, long position, int bytes) {
        return 0;
    }

    /** It makes nothing durable. */
    @Override
    public boolean writeOut(Path file, long position, int bytes) {
        return true;
    }
}
