package io.taffrail.gateway.clusterclient;

import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import io.taffrail.kernel.metadata.UnreadableMetadata;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Identifies one delivery of a record. Any gateway accepts it. The checksum detects a damaged
 * receipt or one from another group; only the leader can check the token.
 */
public record Receipt(UUID topicId, int partition, long offset, long token) {

    private static final int VERSION = 0;

    public String encode(String group) {
        var out = new FieldWriter();
        out.u8(VERSION);
        out.uuid(topicId);
        out.number(partition);
        out.number(offset);
        out.fixed64(token);
        byte[] fields = out.toBytes();
        var checksum = new CRC32C();
        checksum.update(fields);
        checksum.update(group.getBytes(StandardCharsets.UTF_8));
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(
                        ByteBuffer.allocate(fields.length + Integer.BYTES)
                                .put(fields)
                                .putInt((int) checksum.getValue())
                                .array());
    }

    /** Null unless the text is a receipt of that group. */
    public static @Nullable Receipt decode(String text, String group) {
        try {
            var in = new FieldReader(ByteBuffer.wrap(Base64.getUrlDecoder().decode(text)));
            in.u8();
            var receipt = new Receipt(in.uuid(), in.integer(), in.number(), in.fixed64());
            return receipt.encode(group).equals(text) ? receipt : null;
        } catch (IllegalArgumentException | UnreadableMetadata e) {
            return null;
        }
    }
}
