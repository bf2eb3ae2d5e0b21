package io.taffrail.simulation.disk;

import io.taffrail.kernel.disk.AppendFile;
import io.taffrail.kernel.disk.DiskFullException;
import io.taffrail.kernel.disk.SharedChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** An open file of a {@link SimDisk}. Like a file descriptor, it is invalid after a crash. */
final class SimFile implements AppendFile, SharedChannel {

    private final SimDisk disk;
    private final Path path;
    private final SimInode inode;
    private final int bootCount;
    private boolean isClosed;

    SimFile(SimDisk disk, Path path, SimInode inode) {
        this.disk = disk;
        this.path = path;
        this.inode = inode;
        this.bootCount = disk.bootCount();
    }

    private void checkUsable() throws IOException {
        if (isClosed || bootCount != disk.bootCount()) {
            throw new IOException(path + " is closed");
        }
    }

    @Override
    public Path path() {
        return path;
    }

    @Override
    public void append(ByteBuffer[] buffers, int count) throws IOException {
        checkUsable();
        int total = 0;
        for (int i = 0; i < count; i++) {
            total += buffers[i].remaining();
        }
        int allocated = Math.clamp(inode.allocatedBytes - inode.size, 0, total);
        int fitting = allocated + disk.writableBytes(total - allocated);
        byte[] bytes = new byte[fitting];
        int at = 0;
        for (int i = 0; i < count; i++) {
            int length = Math.min(buffers[i].remaining(), fitting - at);
            buffers[i].get(bytes, at, length);
            at += length;
        }
        inode.write(bytes, fitting);
        inode.touch(disk.nowMs());
        if (fitting < total) {
            throw new DiskFullException("no space left to write " + path);
        }
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        checkUsable();
        int count = (int) Math.min(target.remaining(), Math.max(0, inode.size - position));
        target.put(inode.content, (int) Math.min(position, inode.size), count);
        return count;
    }

    @Override
    public void overwrite(ByteBuffer bytes, long position) throws IOException {
        checkUsable();
        disk.requireSpace("overwrite", path);
        byte[] over = new byte[bytes.remaining()];
        bytes.get(over);
        inode.overwrite(over, (int) position);
    }

    @Override
    public void truncate(long sizeBytes) throws IOException {
        checkUsable();
        if (sizeBytes > 0 && sizeBytes < inode.size) {
            disk.requireSpace("truncate", path);
        }
        inode.truncate((int) sizeBytes);
    }

    @Override
    public void sync() throws IOException {
        checkUsable();
        disk.syncFile(path, inode);
    }

    @Override
    public long size() throws IOException {
        checkUsable();
        return inode.size;
    }

    @Override
    public @Nullable SharedChannel channelOrNull() {
        return disk.hasChannels() ? this : null;
    }

    @Override
    public long transferTo(long position, long bytes, WritableByteChannel target)
            throws IOException {
        ByteBuffer copy = ByteBuffer.allocate(Math.toIntExact(bytes));
        if (read(copy, position) == 0) {
            throw new IOException(path + " ends at " + inode.size);
        }
        return target.write(copy.flip());
    }

    @Override
    public @Nullable FileChannel tryPin(long position, long bytes) {
        return null;
    }

    @Override
    public void unpin() {}

    @Override
    public void close() {
        isClosed = true;
    }
}
