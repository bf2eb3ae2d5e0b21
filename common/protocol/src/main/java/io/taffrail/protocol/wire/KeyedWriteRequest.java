package io.taffrail.protocol.wire;

import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import io.taffrail.protocol.records.KeyHash;
import org.apache.kafka.common.protocol.Message;

/**
 * Forwards a {@link KeyedWrite} to the gateway that owns its key. Version 0: partition, the two
 * halves of the key's hash, those of the fingerprint, and the content.
 */
public final class KeyedWriteRequest extends FieldMessage {

    private static final KeyHash NONE = new KeyHash(0, 0);

    private KeyedWrite write = new KeyedWrite(0, NONE, NONE, new byte[0]);

    public KeyedWriteRequest() {
        super(ApiCatalog.KEYED_WRITE);
    }

    public KeyedWriteRequest(KeyedWrite write) {
        this();
        this.write = write;
    }

    public KeyedWrite write() {
        return write;
    }

    @Override
    void write(FieldWriter out) {
        out.number(write.partition());
        hash(out, write.key());
        hash(out, write.fingerprint());
        out.bytes(write.content());
    }

    private static void hash(FieldWriter out, KeyHash hash) {
        out.fixed64(hash.high());
        out.fixed64(hash.low());
    }

    @Override
    void read(FieldReader in) {
        write = new KeyedWrite(in.integer(), hash(in), hash(in), in.bytes());
    }

    private static KeyHash hash(FieldReader in) {
        long high = in.fixed64();
        return new KeyHash(high, in.fixed64());
    }

    @Override
    public Message duplicate() {
        return new KeyedWriteRequest(write);
    }
}
