package io.taffrail.protocol.records;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.zip.GZIPInputStream;
import net.jpountz.lz4.LZ4FrameInputStream;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.jspecify.annotations.Nullable;
import org.xerial.snappy.SnappyInputStream;

/**
 * The codecs of a record batch, in the order of their protocol ids. They use Kafka's streams,
 * because Kafka's framing of snappy and lz4 is non-standard.
 */
public enum Compression {
    NONE(CompressionType.NONE),
    GZIP(CompressionType.GZIP),
    SNAPPY(CompressionType.SNAPPY),
    LZ4(CompressionType.LZ4),
    ZSTD(CompressionType.ZSTD);

    private static final Compression[] BY_ID = values();

    private final org.apache.kafka.common.compress.Compression codec;

    Compression(CompressionType type) {
        this.codec = org.apache.kafka.common.compress.Compression.of(type).build();
    }

    /** The codec with that id, or null if there is none. */
    public static @Nullable Compression forId(int id) {
        return id >= 0 && id < BY_ID.length ? BY_ID[id] : null;
    }

    public int id() {
        return ordinal();
    }

    /** Why this process cannot use the codec, with the remedy, or null. */
    public @Nullable String loadFailure() {
        return NativeCodecs.failureOf(this);
    }

    void requireLoaded() throws CorruptBatchException {
        String failure = loadFailure();
        if (failure != null) {
            throw CorruptBatchException.codecMissing(failure);
        }
    }

    /**
     * A stream of the decompressed bytes. Invalid input causes an {@link IOException} or an
     * unchecked exception from the codec when the stream is opened or read.
     */
    InputStream decompress(ByteBuffer compressed, BufferSupplier buffers) throws IOException {
        return decompress(compressed, BatchHeader.MAGIC, buffers);
    }

    /**
     * @param magic the magic of the wrapper message; lz4 frames have a different checksum in magic
     *     0
     */
    InputStream decompress(ByteBuffer compressed, byte magic, BufferSupplier buffers)
            throws IOException {
        return codec.wrapForInput(compressed, magic, buffers);
    }

    /** For a stored batch that is not in memory, which Kafka's streams cannot read. */
    InputStream decompress(InputStream compressed) throws IOException {
        return switch (this) {
            case NONE -> compressed;
            case GZIP -> new GZIPInputStream(compressed);
            case SNAPPY -> new SnappyInputStream(compressed);
            case LZ4 -> new LZ4FrameInputStream(compressed, true);
            case ZSTD -> new ZstdInputStreamNoFinalizer(compressed);
        };
    }

    OutputStream compress(ByteBufferOutputStream target) {
        return codec.wrapForOutput(target, BatchHeader.MAGIC);
    }

    /**
     * @param level on the codec's own scale, or 0 for its default; ignored by codecs without levels
     */
    OutputStream compress(ByteBufferOutputStream target, int level) {
        return level == 0
                ? compress(target)
                : withLevel(level).wrapForOutput(target, BatchHeader.MAGIC);
    }

    private org.apache.kafka.common.compress.Compression withLevel(int level) {
        return switch (this) {
            case NONE, SNAPPY -> codec;
            case GZIP -> org.apache.kafka.common.compress.Compression.gzip().level(level).build();
            case LZ4 -> org.apache.kafka.common.compress.Compression.lz4().level(level).build();
            case ZSTD -> org.apache.kafka.common.compress.Compression.zstd().level(level).build();
        };
    }
}
