package io.taffrail.protocol.records;

/**
 * The compression with which a topic stores its batches, regardless of the producer's.
 *
 * @param level on the codec's own scale, or 0 for its default; ignored by codecs without levels
 */
public record StoredCompression(Compression compression, int level) {

    /** With the codec's default level. */
    public static StoredCompression of(Compression compression) {
        return new StoredCompression(compression, 0);
    }
}
