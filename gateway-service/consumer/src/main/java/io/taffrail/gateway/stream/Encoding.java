package io.taffrail.gateway.stream;

import io.taffrail.gateway.json.DataFormat;

/**
 * The format in which a subscriber receives records. Subscribers with equal encodings share the
 * encoded bytes.
 */
public record Encoding(DataFormat key, DataFormat value, Framing framing, RecordShape shape) {

    public Encoding(DataFormat key, DataFormat value, Framing framing) {
        this(key, value, framing, RecordShape.RECORD);
    }

    public static Encoding auto(Framing framing) {
        return new Encoding(DataFormat.AUTO, DataFormat.AUTO, framing);
    }

    /** CloudEvents, which define their own data format. */
    public static Encoding events(Framing framing, RecordShape shape) {
        return new Encoding(DataFormat.AUTO, DataFormat.AUTO, framing, shape);
    }
}
