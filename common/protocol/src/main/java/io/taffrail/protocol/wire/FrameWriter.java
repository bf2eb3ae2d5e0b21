package io.taffrail.protocol.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.MessageSizeAccumulator;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.protocol.Writable;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * Encodes a header and a message for the socket: as buffers, interleaved with file regions that are
 * never read into memory.
 */
public final class FrameWriter implements Writable {

    /**
     * Below this size, copying into the frame's buffer is cheaper than a separate system call, and
     * keeps the header and the records in one packet.
     */
    private static final int COPY_BELOW_BYTES = 32 * 1024;

    /**
     * The most that one frame may copy, so that a fetch of a thousand partitions uses little
     * memory.
     */
    private static final int COPIED_BYTES_MAX = 1024 * 1024;

    /**
     * Such records get their own buffer, because the frame's would be copied each time it grows.
     */
    private static final int OWN_BUFFER_BYTES = 256 * 1024;

    /** The heap that a part takes until it is sent: its object, and its entry in Netty's queue. */
    private static final int PART_BYTES = 256;

    private final ByteBuf buffer;
    private final List<Region> regions = new ArrayList<>();
    private int copyBytesLeft;

    /** Records that are a part of their own, after that many bytes of the buffer. */
    private record Region(int index, Supplier<Object> part) {}

    private FrameWriter(ByteBufAllocator allocator, int bufferBytes, boolean mayCopy) {
        this.buffer = allocator.directBuffer(bufferBytes);
        this.copyBytesLeft = mayCopy ? COPIED_BYTES_MAX : 0;
    }

    /** The memory that the parts of a frame hold until they are sent. */
    public static long memoryOf(List<Object> parts) {
        // Slices of one buffer alternate with records.
        ByteBuf first = (ByteBuf) parts.getFirst();
        ByteBuf whole = parts.size() == 1 ? first : first.unwrap();
        long bytes = whole.capacity() + (long) PART_BYTES * parts.size();
        for (int i = 1; i < parts.size(); i += 2) {
            bytes += parts.get(i) instanceof ByteBuf records ? records.capacity() : 0;
        }
        return bytes;
    }

    /**
     * The parts of a response frame, in order: each a ByteBuf or a file region.
     *
     * @param mayCopy whether small file regions may be read into memory
     * @param hasRoom gets the size of the buffer before it is allocated; false returns no parts
     */
    public static List<Object> response(
            ByteBufAllocator allocator,
            Api api,
            short version,
            int correlationId,
            ApiMessage response,
            boolean mayCopy,
            LongPredicate hasRoom) {
        var header = new ResponseHeaderData().setCorrelationId(correlationId);
        return frame(
                allocator,
                header,
                api.responseHeaderVersion(version),
                response,
                version,
                mayCopy,
                hasRoom);
    }

    /** The parts of a request frame, in order: each a ByteBuf or a file region. */
    public static List<Object> request(
            ByteBufAllocator allocator,
            Api api,
            short version,
            int correlationId,
            String clientId,
            ApiMessage request) {
        var header =
                new RequestHeaderData()
                        .setRequestApiKey(api.key())
                        .setRequestApiVersion(version)
                        .setCorrelationId(correlationId)
                        .setClientId(clientId);
        return frame(
                allocator,
                header,
                api.requestHeaderVersion(version),
                request,
                version,
                true,
                _ -> true);
    }

    private static List<Object> frame(
            ByteBufAllocator allocator,
            Message header,
            short headerVersion,
            Message body,
            short version,
            boolean mayCopy,
            LongPredicate hasRoom) {
        var cache = new ObjectSerializationCache();
        var size = new MessageSizeAccumulator();
        header.addSize(size, cache, headerVersion);
        body.addSize(size, cache, version);
        int bufferBytes = Integer.BYTES + size.sizeExcludingZeroCopy();
        if (!hasRoom.test(Integer.toUnsignedLong(bufferBytes))) {
            return List.of();
        }
        // Room for the records that will be copied saves growing the buffer.
        int recordBytes = size.totalSize() - size.sizeExcludingZeroCopy();
        int copiedBytes = mayCopy && recordBytes <= COPY_BELOW_BYTES ? recordBytes : 0;
        var writer = new FrameWriter(allocator, bufferBytes + copiedBytes, mayCopy);
        try {
            writer.buffer.writeInt(size.totalSize());
            header.write(writer, cache, headerVersion);
            body.write(writer, cache, version);
            return writer.parts();
        } finally {
            writer.buffer.release();
        }
    }

    private List<Object> parts() {
        if (regions.isEmpty()) {
            return List.of(buffer.retain());
        }
        List<Object> parts = new ArrayList<>(2 * regions.size() + 1);
        int from = 0;
        for (Region region : regions) {
            parts.add(buffer.slice(from, region.index() - from).retain());
            try {
                parts.add(region.part().get());
            } catch (RuntimeException | Error e) {
                parts.forEach(ReferenceCountUtil::release);
                throw e;
            }
            from = region.index();
        }
        if (from < buffer.writerIndex()) {
            parts.add(buffer.slice(from, buffer.writerIndex() - from).retain());
        }
        return parts;
    }

    @Override
    public void writeRecords(BaseRecords records) {
        switch (records) {
            case RegionRecords region when isWorthCopying(region) -> copyRegion(region);
            case RegionRecords region ->
                    regions.add(
                            new Region(buffer.writerIndex(), () -> SharedFileRegion.of(region)));
            case MemoryRecords memory when memory.sizeInBytes() >= OWN_BUFFER_BYTES ->
                    regions.add(new Region(buffer.writerIndex(), () -> copyOf(memory)));
            case JoinedRecords joined -> joined.parts().forEach(this::writeRecords);
            case MemoryRecords memory -> buffer.writeBytes(memory.buffer().duplicate());
            default ->
                    throw new IllegalArgumentException(
                            "records of " + records.getClass() + " cannot be sent");
        }
    }

    private ByteBuf copyOf(MemoryRecords records) {
        return buffer.alloc()
                .directBuffer(records.sizeInBytes())
                .writeBytes(records.buffer().duplicate());
    }

    private boolean isWorthCopying(RegionRecords region) {
        return region.sizeInBytes() <= Math.min(COPY_BELOW_BYTES, copyBytesLeft);
    }

    private void copyRegion(RegionRecords region) {
        try {
            buffer.ensureWritable(region.sizeInBytes());
            copyBytesLeft -= region.sizeInBytes();
            region.copyTo(buffer, 0, region.sizeInBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void writeByte(byte value) {
        buffer.writeByte(value);
    }

    @Override
    public void writeShort(short value) {
        buffer.writeShort(value);
    }

    @Override
    public void writeInt(int value) {
        buffer.writeInt(value);
    }

    @Override
    public void writeLong(long value) {
        buffer.writeLong(value);
    }

    @Override
    public void writeDouble(double value) {
        buffer.writeDouble(value);
    }

    @Override
    public void writeByteArray(byte[] bytes) {
        buffer.writeBytes(bytes);
    }

    @Override
    public void writeByteBuffer(ByteBuffer bytes) {
        buffer.writeBytes(bytes.duplicate());
    }

    @Override
    public void writeUnsignedVarint(int value) {
        int left = value;
        while ((left & ~0x7f) != 0) {
            buffer.writeByte((left & 0x7f) | 0x80);
            left >>>= 7;
        }
        buffer.writeByte(left);
    }

    @Override
    public void writeVarint(int value) {
        writeUnsignedVarint((value << 1) ^ (value >> 31));
    }

    @Override
    public void writeVarlong(long value) {
        long left = (value << 1) ^ (value >> 63);
        while ((left & ~0x7fL) != 0) {
            buffer.writeByte((int) (left & 0x7f) | 0x80);
            left >>>= 7;
        }
        buffer.writeByte((int) left);
    }
}
