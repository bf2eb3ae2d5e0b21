package io.taffrail.protocol.legacy;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.MessageSizeAccumulator;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.protocol.Readable;
import org.apache.kafka.common.protocol.Writable;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/** The body of a response in a version that Kafka's generated classes cannot write. */
final class LegacyResponse implements ApiMessage {

    private final short apiKey;
    private final Body body;

    /** Called twice: to compute the size, and to write into the frame without a heap copy. */
    @FunctionalInterface
    interface Body {
        void writeTo(DataOutputStream out) throws IOException;
    }

    private LegacyResponse(short apiKey, Body body) {
        this.apiKey = apiKey;
        this.body = body;
    }

    static LegacyResponse of(short apiKey, Body body) {
        return new LegacyResponse(apiKey, body);
    }

    /** Writes an int16 length followed by UTF-8 bytes. */
    static void writeString(DataOutputStream out, String text) throws IOException {
        byte[] bytes = text.getBytes(java.nio.charset.StandardCharsets.UTF_8);
        out.writeShort(bytes.length);
        out.write(bytes);
    }

    /**
     * These versions predate KAFKA_STORAGE_ERROR (KIP-112), so it becomes NOT_LEADER_OR_FOLLOWER.
     */
    static short error(short code) {
        return code == Errors.KAFKA_STORAGE_ERROR.code()
                ? Errors.NOT_LEADER_OR_FOLLOWER.code()
                : code;
    }

    /** Returns the number of bytes. */
    private int writeTo(OutputStream target) {
        var out = new DataOutputStream(target);
        try {
            body.writeTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory failed", e);
        }
        return out.size();
    }

    @Override
    public short apiKey() {
        return apiKey;
    }

    @Override
    public short lowestSupportedVersion() {
        return 0;
    }

    @Override
    public short highestSupportedVersion() {
        return Short.MAX_VALUE;
    }

    @Override
    public void addSize(
            MessageSizeAccumulator size, ObjectSerializationCache cache, short version) {
        size.addBytes(writeTo(OutputStream.nullOutputStream()));
    }

    @Override
    public void write(Writable out, ObjectSerializationCache cache, short version) {
        writeTo(
                new OutputStream() {
                    @Override
                    public void write(int value) {
                        out.writeByte((byte) value);
                    }

                    @Override
                    public void write(byte[] bytes, int offset, int length) {
                        out.writeByteBuffer(ByteBuffer.wrap(bytes, offset, length));
                    }
                });
    }

    @Override
    public void read(Readable in, short version) {
        throw new IllegalStateException("a response in a removed version is only written");
    }

    @Override
    public List<RawTaggedField> unknownTaggedFields() {
        return List.of();
    }

    @Override
    public Message duplicate() {
        return new LegacyResponse(apiKey, body);
    }
}
