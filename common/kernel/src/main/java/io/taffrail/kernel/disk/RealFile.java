package io.taffrail.kernel.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * A file backed by a channel. Appends use the channel's position, which allows gathering writes;
 * reads are positional and do not move it.
 */
final class RealFile implements AppendFile {

    private static final int CREATION_BYTES_MAX = 1 << 20;

    /**
     * Linux caches one write in units of up to its size, and writes each unit to the disk at once.
     */
    private static final int WRITE_BYTES_MAX = 256 << 10;

    private final Path path;
    private final FileChannel channel;
    private final SharedChannel shared;

    // Opened at their first use.
    private volatile @Nullable DirectWrites durable;
    private volatile @Nullable DirectWrites uncached;

    RealFile(Path path) throws IOException {
        this.path = path;
        try {
            this.channel =
                    FileChannel.open(
                            path,
                            StandardOpenOption.CREATE,
                            StandardOpenOption.READ,
                            StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw translated(e, path);
        }
        channel.position(channel.size());
        shared = SharedChannel.of(channel);
    }

    @Override
    public Path path() {
        return path;
    }

    @Override
    public void append(ByteBuffer[] buffers, int count) throws IOException {
        try {
            int first = 0;
            while (first < count) {
                if (buffers[first].hasRemaining()) {
                    writeSome(buffers, first, count);
                } else {
                    first++;
                }
            }
        } catch (IOException e) {
            throw translated(e, path);
        }
    }

    private void writeSome(ByteBuffer[] buffers, int first, int count) throws IOException {
        int last = first;
        int room = WRITE_BYTES_MAX;
        while (last < count - 1 && buffers[last].remaining() < room) {
            room -= buffers[last++].remaining();
        }
        ByteBuffer cut = buffers[last];
        int limit = cut.limit();
        cut.limit(cut.position() + Math.min(room, cut.remaining()));
        try {
            channel.write(buffers, first, last - first + 1);
        } finally {
            cut.limit(limit);
        }
    }

    /** Partial blocks at both ends go through the page cache, so the file needs no padding. */
    @Override
    public void appendUncached(ByteBuffer[] buffers, int count) throws IOException {
        DirectWrites writes = uncached == null ? new DirectWrites(path, false) : uncached;
        uncached = writes;
        if (!writes.areAvailable()) {
            append(buffers, count);
            return;
        }
        ByteBuffer first = buffers[0];
        int headBytes = (int) Math.min(first.remaining(), -channel.position() & (BLOCK_BYTES - 1));
        append(first.slice(first.position(), headBytes));
        first.position(first.position() + headBytes);

        ByteBuffer last = buffers[count - 1];
        int end = last.limit();
        last.limit(end - last.remaining() % BLOCK_BYTES);
        channel.position(write(writes, buffers, count, channel.position()));
        last.limit(end);
        append(buffers, count);
    }

    private long write(DirectWrites writes, ByteBuffer[] buffers, int count, long position)
            throws IOException {
        try {
            return writes.write(buffers, count, position);
        } catch (IOException e) {
            throw translated(e, path);
        }
    }

    @Override
    public void closeUncached() throws IOException {
        try (var _ = uncached) {
            uncached = null;
        }
    }

    static IOException translated(IOException e, Path path) {
        String message = e.getMessage();
        if (message != null && message.contains("Too many open files")) {
            return DiskFullException.ofDescriptors(path, e);
        }
        return DiskFullException.isLackOfSpace(e)
                ? new DiskFullException("no space left to write " + path + resource(e, path), e)
                : e;
    }

    /** A lack of inodes has the same error as a lack of bytes, and the JDK cannot count inodes. */
    private static String resource(IOException e, Path path) {
        if (String.valueOf(e.getMessage()).contains("quota exceeded")) {
            return ": the disk quota is exceeded";
        }
        // Only operations on names, which may need an inode, throw this class.
        boolean hasBytes =
                e instanceof FileSystemException
                        && path.resolveSibling(".").toFile().getUsableSpace() >= CREATION_BYTES_MAX;
        return hasBytes ? ": bytes are free, so the disk is probably out of inodes (df -i)" : "";
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        return shared.read(target, position);
    }

    @Override
    public void overwriteDurably(ByteBuffer blocks, long position) throws IOException {
        DirectWrites writes = durable == null ? new DirectWrites(path, true) : durable;
        durable = writes;
        long end = write(writes, new ByteBuffer[] {blocks}, 1, position);
        if (blocks.hasRemaining()) {
            AppendFile.super.overwriteDurably(blocks, end);
        }
    }

    @Override
    public void overwrite(ByteBuffer bytes, long position) throws IOException {
        long at = position;
        try {
            while (bytes.hasRemaining()) {
                at += channel.write(bytes, at);
            }
        } catch (IOException e) {
            throw translated(e, path);
        }
    }

    @Override
    public void truncate(long sizeBytes) throws IOException {
        try {
            channel.truncate(sizeBytes);
        } catch (IOException e) {
            throw translated(e, path);
        }
        channel.position(sizeBytes);
    }

    @Override
    public void sync() throws IOException {
        channel.force(false);
    }

    @Override
    public long size() throws IOException {
        return channel.size();
    }

    @Override
    public SharedChannel channelOrNull() {
        return shared;
    }

    @Override
    public void close() throws IOException {
        try (channel;
                var _ = durable;
                var _ = uncached) {
            // Closes all three, even if one fails.
        }
    }
}
