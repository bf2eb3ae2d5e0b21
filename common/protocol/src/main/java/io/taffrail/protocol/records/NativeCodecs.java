package io.taffrail.protocol.records;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Locale;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Tries each codec that needs a native library once, at its first use. Kafka's streams report a
 * library that cannot load with the same exception as invalid input.
 */
final class NativeCodecs {

    private static final class Snappy {
        static final @Nullable String FAILURE = tryOut(Compression.SNAPPY);
    }

    private static final class Zstd {
        static final @Nullable String FAILURE = tryOut(Compression.ZSTD);
    }

    private NativeCodecs() {}

    static @Nullable String failureOf(Compression codec) {
        return switch (codec) {
            case SNAPPY -> Snappy.FAILURE;
            case ZSTD -> Zstd.FAILURE;
            // The library of LZ4 has an implementation in Java too.
            case NONE, GZIP, LZ4 -> null;
        };
    }

    private static @Nullable String tryOut(Compression codec) {
        try (OutputStream out = codec.compress(new ByteBufferOutputStream(64))) {
            out.write(0);
            return null;
        } catch (IOException | RuntimeException | LinkageError e) {
            String failure =
                    "the %s library cannot be loaded (%s): restart the node with -Djava.io.tmpdir=DIR in TAFFRAIL_JAVA_OPTS, where DIR has free space and is not mounted noexec, or use lz4 or gzip"
                            .formatted(
                                    codec.name().toLowerCase(Locale.ROOT),
                                    String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
            LoggerFactory.getLogger(NativeCodecs.class).error("{}", failure);
            return failure;
        }
    }
}
