package io.taffrail.kernel.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;

/** Shares a channel that stays open. */
record OpenChannel(FileChannel channel) implements SharedChannel {

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        int total = 0;
        while (target.hasRemaining()) {
            int count = channel.read(target, position + total);
            if (count < 0) {
                break;
            }
            total += count;
        }
        return total;
    }

    @Override
    public long transferTo(long position, long bytes, WritableByteChannel target)
            throws IOException {
        long sent = channel.transferTo(position, bytes, target);
        if (sent == 0 && channel.size() < position + bytes) {
            throw new IOException("the segment ends unexpectedly at " + channel.size());
        }
        return sent;
    }

    @Override
    public FileChannel tryPin(long position, long bytes) {
        return channel;
    }

    @Override
    public void unpin() {}
}
