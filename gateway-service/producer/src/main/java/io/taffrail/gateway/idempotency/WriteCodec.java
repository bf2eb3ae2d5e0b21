package io.taffrail.gateway.idempotency;

import io.taffrail.gateway.clusterclient.Committer;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.transaction.AtomicWrite;
import io.taffrail.gateway.transaction.TopicRecord;
import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import io.taffrail.protocol.records.PackedHeaders;
import io.taffrail.protocol.records.RecordHeader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Encodes an {@link AtomicWrite} for forwarding between gateways: the topics; the records, each
 * with its topic's index, partition, timestamp, key, value and headers; the offsets by group; and
 * the committing members, if any.
 */
final class WriteCodec {

    private WriteCodec() {}

    static byte[] toBytes(AtomicWrite write) {
        var out = new FieldWriter();
        var names = new LinkedHashSet<String>();
        write.records().forEach(record -> names.add(record.topic()));
        List<String> topics = new ArrayList<>(names);
        out.list(topics, out::text);
        out.list(
                write.records(),
                each -> {
                    NewRecord record = each.record();
                    out.number(topics.indexOf(each.topic()));
                    out.number(record.partition());
                    out.number(record.timestampMs());
                    bytes(out, record.key());
                    bytes(out, record.value());
                    out.list(
                            record.headers(),
                            header -> {
                                out.text(header.key());
                                bytes(out, header.value());
                            });
                });
        out.list(
                write.nextOffsets().entrySet(),
                group -> {
                    out.text(group.getKey());
                    out.list(
                            group.getValue().entrySet(),
                            offset -> {
                                out.text(offset.getKey().topic());
                                out.number(offset.getKey().partition());
                                out.number(offset.getValue());
                            });
                });
        if (!write.members().isEmpty()) {
            out.list(
                    write.members().values(),
                    member -> {
                        out.text(member.group());
                        out.text(member.memberId());
                        out.number(member.memberEpoch());
                    });
        }
        return out.toBytes();
    }

    private static void bytes(FieldWriter out, byte @Nullable [] bytes) {
        out.bool(bytes != null);
        if (bytes != null) {
            out.bytes(bytes);
        }
    }

    /**
     * @throws RuntimeException if the bytes are not a valid encoding
     */
    static AtomicWrite read(byte[] bytes) {
        var in = new FieldReader(ByteBuffer.wrap(bytes));
        List<String> topics = in.list(in::text);
        List<TopicRecord> records =
                in.list(() -> new TopicRecord(topics.get(in.integer()), record(in)));
        Map<String, Map<TopicPartition, Long>> nextOffsets = new HashMap<>();
        in.list(() -> nextOffsets.put(in.text(), offsets(in)));
        Map<String, Committer> members = new HashMap<>();
        if (in.hasMore()) {
            in.list(() -> new Committer(in.text(), in.text(), in.integer()))
                    .forEach(member -> members.put(member.group(), member));
        }
        in.end();
        return new AtomicWrite(records, nextOffsets, members);
    }

    private static NewRecord record(FieldReader in) {
        int partition = in.integer();
        long timestampMs = in.number();
        byte[] key = bytes(in);
        byte[] value = bytes(in);
        List<RecordHeader> headers =
                in.addAll(new PackedHeaders(), () -> new RecordHeader(in.text(), bytes(in)));
        return new NewRecord(key, value, headers, partition, timestampMs);
    }

    private static byte @Nullable [] bytes(FieldReader in) {
        return in.bool() ? in.bytes() : null;
    }

    private static Map<TopicPartition, Long> offsets(FieldReader in) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        in.list(() -> offsets.put(new TopicPartition(in.text(), in.integer()), in.number()));
        return offsets;
    }
}
