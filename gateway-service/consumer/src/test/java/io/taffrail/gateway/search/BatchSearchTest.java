package io.taffrail.gateway.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.gateway.filter.Condition;
import io.taffrail.gateway.filter.ConditionParser;
import io.taffrail.gateway.filter.RecordMatcher;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.schema.MemorySchemas;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.RecordHeader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Compares the search of whole batches with a naive check of every record. */
class BatchSearchTest {

    private static final int ROUNDS = 500;

    private final long seed = Long.getLong("seed", System.nanoTime());
    private final Random random = new Random(seed);

    @Test
    void findsTheSameRecordsAsANaiveScan() throws Exception {
        int found = 0;
        for (int round = 0; round < ROUNDS; round++) {
            var records = new ArrayList<PlainRecord>();
            ByteBuffer batches = batches(records);
            List<String> texts = new ArrayList<>();
            for (int i = random.nextInt(3) / 2; i >= 0; i--) {
                texts.add(PlainRecord.expression(random));
            }
            long from = random.nextInt(records.size());
            long to = from + random.nextInt(records.size() + 2);
            List<Long> expected = new ArrayList<>();
            for (PlainRecord record : records) {
                boolean isInRange = record.offset() >= from && record.offset() < to;
                if (isInRange && texts.stream().allMatch(record::matches)) {
                    expected.add(record.offset());
                }
            }
            assertThat(search(batches, from, to, texts))
                    .as("seed %d, round %d: %s in %s", seed, round, texts, records)
                    .isEqualTo(expected);
            found += expected.size();
        }
        assertThat(found).isGreaterThan(ROUNDS / 10);
    }

    private ByteBuffer batches(List<PlainRecord> records) {
        List<ByteBuffer> all = new ArrayList<>();
        long offset = 0;
        while (all.size() < 3 || records.isEmpty()) {
            ByteBuffer batch = PlainRecord.batch(random, offset, records);
            BatchHeader header = new BatchHeader().wrap(batch, 0);
            header.baseOffset(offset);
            offset = header.nextOffset();
            all.add(batch);
        }
        ByteBuffer joined = ByteBuffer.allocate(all.stream().mapToInt(ByteBuffer::limit).sum());
        all.forEach(joined::put);
        return joined.flip();
    }

    @Test
    void aRecordWithASchemaIsFoundBehindAPlainOne() throws Exception {
        var schemas = new MemorySchemas();
        int id =
                schemas.add(
                        "t-value", "{\"type\":\"enum\",\"name\":\"City\",\"symbols\":[\"Oslo\"]}");
        var writer = new BatchWriter(Compression.NONE, 1 << 20);
        writer.append(1, null, bytes("plain"), List.of());
        writer.append(1, null, ByteBuffer.allocate(6).putInt(1, id).array(), List.of());
        List<Long> found = new ArrayList<>();

        try (var search =
                new BatchSearch(new RecordMatcher(conditions(List.of("oslo")), schemas, "t"))) {
            search.search(writer.build(), 0, 2, record -> found.add(record.offset()));
        }

        assertThat(found).containsExactly(1L);
    }

    @Test
    void aBatchThatDecompressesBeyondTheMemoryLimitIsSearched() throws Exception {
        var writer = new BatchWriter(Compression.ZSTD, 1 << 24);
        byte[] zeros = new byte[700_000];
        for (int i = 0; i < 4; i++) {
            writer.append(1, null, i == 2 ? bytes("the needle") : zeros, List.of());
        }
        assertThat(search(writer.build(), 0, 10, List.of("Needle"))).containsExactly(2L);
    }

    @Test
    void aMatchMayEndTheSearchAndTheNextOneContinuesAfterIt() throws Exception {
        var writer = new BatchWriter(Compression.NONE, 1 << 20);
        for (int i = 0; i < 5; i++) {
            writer.append(1, bytes("k"), bytes("v" + i), List.of(new RecordHeader("h", null)));
        }
        ByteBuffer batches = writer.build();
        try (var search = new BatchSearch(matcher(conditions(List.of("key=k"))))) {
            assertThat(search.search(batches, 1, 5, _ -> false)).isEqualTo(2);
            assertThat(search.search(batches, 2, 4, _ -> true)).isEqualTo(4);
        }
    }

    @Test
    void matchesBeforeCorruptionAreNotRepeated() throws Exception {
        ByteBuffer whole = batch("value", 0);
        ByteBuffer damaged = batch("value", 1);
        damaged.put(damaged.limit() - 2, (byte) 'X');
        ByteBuffer both =
                ByteBuffer.allocate(whole.limit() + damaged.limit()).put(whole).put(damaged).flip();
        try (var search = new BatchSearch(matcher(conditions(List.of("value"))))) {
            assertThat(search.search(both, 0, 2, _ -> true)).isEqualTo(1);
            assertThatThrownBy(() -> search.search(both, 1, 2, _ -> true))
                    .isInstanceOf(CorruptBatchException.class);
        }
    }

    private static ByteBuffer batch(String value, long offset) {
        var writer = new BatchWriter(Compression.NONE, 1 << 20);
        writer.append(1, null, bytes(value), List.of());
        ByteBuffer batch = writer.build();
        new BatchHeader().wrap(batch, 0).baseOffset(offset);
        return batch;
    }

    @Test
    void corruptionIsNotSkipped() {
        ByteBuffer batch = batch("value", 0);
        batch.put(batch.limit() - 2, (byte) 'X');
        assertThatThrownBy(() -> search(batch, 0, 1, List.of("nowhere")))
                .isInstanceOf(CorruptBatchException.class);
    }

    private static List<Long> search(ByteBuffer batches, long from, long to, List<String> texts)
            throws CorruptBatchException {
        List<Long> found = new ArrayList<>();
        try (var search = new BatchSearch(matcher(conditions(texts)))) {
            search.search(batches, from, to, record -> found.add(record.offset()));
        }
        return found;
    }

    private static RecordMatcher matcher(List<Condition> conditions) {
        return new RecordMatcher(conditions, KnownSchemas.NONE, "t");
    }

    private static List<Condition> conditions(List<String> texts) {
        return texts.stream().map(text -> ConditionParser.parse("search", text)).toList();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
