package io.taffrail.gateway.clusterclient;

import io.taffrail.kernel.disk.AppendFile;
import io.taffrail.kernel.disk.Disk;
import io.taffrail.kernel.disk.SharedChannel;
import io.taffrail.kernel.runtime.Clock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A disk on the heap that never fails, and reports that half of its 1,000 MB are free. Not
 * thread-safe.
 */
final class MemoryDisk implements Disk {
    private static final long TOTAL_BYTES = 1_000L << 20;

    private final Clock clock;
    private final Map<Path, Content> files = new HashMap<>();
    private final Map<Path, SortedSet<String>> directories = new HashMap<>();

    MemoryDisk(Clock clock) {
        this.clock = clock;
        directories.put(Path.of("/"), new TreeSet<>());
    }

    @Override
    public AppendFile open(Path file) throws IOException {
        names(file.getParent()).add(file.getFileName().toString());
        return new OpenFile(file, files.computeIfAbsent(file, _ -> new Content()));
    }

    @Override
    public boolean exists(Path path) {
        return files.containsKey(path) || directories.containsKey(path);
    }

    @Override
    public long size(Path file) throws IOException {
        return existing(files, file).size;
    }

    @Override
    public long lastModifiedMs(Path file) throws IOException {
        return existing(files, file).lastModifiedMs;
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        return List.copyOf(names(directory));
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        if (!exists(directory)) {
            createDirectories(directory.getParent());
            names(directory.getParent()).add(directory.getFileName().toString());
            directories.put(directory, new TreeSet<>());
        }
    }

    @Override
    public void delete(Path path) throws IOException {
        if (files.remove(path) != null || directories.remove(path) != null) {
            names(path.getParent()).remove(path.getFileName().toString());
        }
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        if (directories.containsKey(from)) {
            createDirectories(to);
            for (String name : list(from)) {
                rename(from.resolve(name), to.resolve(name));
            }
        } else {
            files.put(to, existing(files, from));
            names(to.getParent()).add(to.getFileName().toString());
        }
        delete(from);
    }

    @Override
    public void syncDirectory(Path directory) {}

    @Override
    public DirectoryLock lock(Path lockFile) {
        return () -> {};
    }

    @Override
    public long usableBytes(Path path) {
        return TOTAL_BYTES / 2;
    }

    @Override
    public long totalBytes(Path path) {
        return TOTAL_BYTES;
    }

    private SortedSet<String> names(Path directory) throws IOException {
        return existing(directories, directory);
    }

    private static <T> T existing(Map<Path, T> all, Path path) throws IOException {
        if (!all.containsKey(path)) {
            throw new NoSuchFileException(path.toString());
        }
        return all.get(path);
    }

    private final class Content {
        private byte[] bytes = new byte[0];
        private int size;
        private long lastModifiedMs = clock.nowMs();

        void write(ByteBuffer source, int position) {
            int end = position + source.remaining();
            if (end > bytes.length) {
                bytes = Arrays.copyOf(bytes, Math.max(end, bytes.length + bytes.length / 2));
            }
            source.get(bytes, position, source.remaining());
            size = Math.max(size, end);
            lastModifiedMs = clock.nowMs();
        }

        void truncate(long sizeBytes) {
            size = (int) Math.min(size, sizeBytes);
        }
    }

    private record OpenFile(Path path, Content content) implements AppendFile {
        @Override
        public void append(ByteBuffer[] buffers, int count) {
            for (int i = 0; i < count; i++) {
                content.write(buffers[i], content.size);
            }
        }

        @Override
        public int read(ByteBuffer target, long position) {
            int count = Math.clamp(content.size - position, 0, target.remaining());
            target.put(content.bytes, (int) Math.min(position, content.size), count);
            return count;
        }

        @Override
        public void overwrite(ByteBuffer bytes, long position) {
            content.write(bytes, (int) position);
        }

        @Override
        public void truncate(long sizeBytes) {
            content.truncate(sizeBytes);
        }

        @Override
        public void sync() {}

        @Override
        public long size() {
            return content.size;
        }

        @Override
        public @Nullable SharedChannel channelOrNull() {
            return null;
        }

        @Override
        public void close() {}
    }
}
