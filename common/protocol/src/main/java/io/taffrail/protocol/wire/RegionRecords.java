package io.taffrail.protocol.wire;

import io.netty.buffer.ByteBuf;
import io.taffrail.kernel.disk.SharedChannel;
import java.io.IOException;
import java.nio.channels.FileChannel;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.RecordsSend;

/**
 * Records of a response that stay in their file until the socket takes them.
 *
 * @param file the segment's file
 * @param position where the first batch starts, in bytes
 * @param sizeInBytes how much to send; may end inside a batch, as the Kafka protocol allows
 */
public record RegionRecords(SharedChannel file, long position, int sizeInBytes)
        implements BaseRecords {

    /** For a channel that stays open. */
    public RegionRecords(FileChannel channel, long position, int sizeInBytes) {
        this(SharedChannel.of(channel), position, sizeInBytes);
    }

    /** Appends that many bytes of the region to the buffer, after skipping some. */
    public void copyTo(ByteBuf target, int skippedBytes, int bytes) throws IOException {
        long from = position + skippedBytes;
        int read =
                file.read(
                        target.ensureWritable(bytes).nioBuffer(target.writerIndex(), bytes), from);
        if (read < bytes) {
            throw new IOException(
                    "the segment ends at %d, %d bytes too early"
                            .formatted(from + read, bytes - read));
        }
        target.writerIndex(target.writerIndex() + bytes);
    }

    @Override
    public RecordsSend<? extends BaseRecords> toSend() {
        throw new IllegalStateException(
                "a file region is written by the frame writer, not through Kafka's own sender");
    }
}
