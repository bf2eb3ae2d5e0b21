package io.taffrail.kernel.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;

/** The operating system's file system. */
final class RealDisk implements Disk {
    private static final Path LARGEST_PAGE =
            Path.of("/sys/kernel/mm/transparent_hugepage/hpage_pmd_size");

    @Override
    public AppendFile open(Path file) throws IOException {
        return new RealFile(file);
    }

    @Override
    public boolean exists(Path path) {
        return Files.exists(path);
    }

    @Override
    public long size(Path file) throws IOException {
        return Files.size(file);
    }

    @Override
    public long lastModifiedMs(Path file) throws IOException {
        return Files.getLastModifiedTime(file).toMillis();
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        try (var names = Files.list(directory)) {
            return names.map(path -> String.valueOf(path.getFileName())).sorted().toList();
        } catch (IOException e) {
            throw RealFile.translated(e, directory);
        }
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw RealFile.translated(e, directory);
        }
    }

    @Override
    public void delete(Path path) throws IOException {
        Files.deleteIfExists(path);
    }

    @Override
    public long exclusiveBytes(Path file) {
        try {
            if (Files.size(file) <= DELETION_STEP_BYTES
                    || Long.parseLong(Files.readAllLines(LARGEST_PAGE).getFirst())
                            > DELETION_STEP_BYTES) {
                return 0;
            }
            Map<String, Object> facts =
                    Files.readAttributes(
                            file, "unix:nlink,size,isRegularFile", LinkOption.NOFOLLOW_LINKS);
            return Boolean.TRUE.equals(facts.get("isRegularFile"))
                            && Integer.valueOf(1).equals(facts.get("nlink"))
                            && facts.get("size") instanceof Long size
                    ? size
                    : 0;
        } catch (IOException unknown) {
            return 0;
        }
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        try {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw RealFile.translated(e, to);
        }
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        try (var channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        } catch (IOException e) {
            throw RealFile.translated(e, directory);
        }
    }

    @Override
    public DirectoryLock lock(Path lockFile) throws IOException {
        var channel =
                FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock lock;
        try {
            lock = channel.tryLock();
        } catch (OverlappingFileLockException e) {
            lock = null;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
        if (lock == null) {
            channel.close();
            throw new IOException(
                    lockFile
                            + " is locked by another node: stop that node, or give this one its own directory");
        }
        return channel::close;
    }

    @Override
    public long usableBytes(Path path) {
        // A FileStore would parse the mount table on every call.
        return path.toFile().getUsableSpace();
    }

    @Override
    public boolean isSameVolume(Path first, Path second) {
        try {
            // A directory with a project quota reports its own size.
            return Files.getFileStore(first).equals(Files.getFileStore(second))
                    && totalBytes(first) == totalBytes(second);
        } catch (IOException noMountTable) {
            return false;
        }
    }

    @Override
    public boolean canPreallocate(Path directory) {
        return Preallocation.isReliable(directory);
    }

    @Override
    public boolean preallocate(Path file, long position, long bytes) {
        return Preallocation.allocate(file, position, bytes);
    }

    @Override
    public boolean hasSpareSpace(Path file) {
        return Preallocation.hasSpare(file);
    }

    @Override
    public void releasePreallocated(Path file) {
        Preallocation.release(file);
    }

    @Override
    public long totalBytes(Path path) {
        return path.toFile().getTotalSpace();
    }

    @Override
    public void prepareCachedBytes() {
        PageCache.prepare();
    }

    @Override
    public long cachedBytes(Path file, long position, int bytes) {
        return PageCache.cachedBytes(file, position, bytes);
    }

    @Override
    public boolean load(Path file, long position, int bytes) {
        return PageCache.load(file, position, bytes);
    }

    @Override
    public boolean writeOut(Path file, long position, int bytes) {
        return PageCache.writeOut(file, position, bytes);
    }
}
