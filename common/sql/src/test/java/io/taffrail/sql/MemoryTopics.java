package io.taffrail.sql;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Topics whose records are lists, or are generated while they are read. */
public final class MemoryTopics implements ReadableTopics {

    static final long TIME_MS = 1_767_225_600_000L;

    private static final int BATCH = 3_000;

    private final Map<String, List<ScannedRecord>> topics = new TreeMap<>();
    private final Map<String, Supplier<Stream<ScannedRecord>>> generated = new TreeMap<>();
    private final Map<String, String> types = new HashMap<>();

    /** The lower timestamp limit that statements requested, by topic. */
    final Map<String, OptionalLong> opened = new HashMap<>();

    /** The record parts that the last scan requested, by topic. */
    final Map<String, RecordParts> scanned = new HashMap<>();

    /** Some orders, and topics whose names or values are special. */
    static MemoryTopics ofShop() {
        return new MemoryTopics()
                .with(
                        "orders",
                        "{\"customer\":\"ada\",\"total\":12.5,\"items\":[{\"id\":1}],\"paid\":true}",
                        "{\"customer\":\"bob\",\"total\":7,\"items\":[],\"paid\":false}",
                        "{\"customer\":\"ada\",\"total\":3,\"items\":null}")
                .with("page-views.v1", "{\"page\":\"/\"}")
                .with("letters", "dear", "all")
                .with("empty");
    }

    public static ScannedRecord record(long offset, String value) {
        return new ScannedRecord(0, offset, TIME_MS, null, utf8(value), null, List.of());
    }

    public MemoryTopics with(String topic, String... values) {
        for (String value : values) {
            withRecord(topic, null, value);
        }
        topics.computeIfAbsent(topic, _ -> new ArrayList<>());
        return this;
    }

    public MemoryTopics withRecord(
            String topic, String key, String value, ScannedRecord.Header... headers) {
        List<ScannedRecord> records = topics.computeIfAbsent(topic, _ -> new ArrayList<>());
        long offset = records.size();
        records.add(
                new ScannedRecord(
                        0,
                        offset,
                        TIME_MS + offset,
                        key == null ? null : utf8(key),
                        value == null ? null : utf8(value),
                        types.get(topic),
                        List.of(headers)));
        return this;
    }

    public MemoryTopics with(String topic, Supplier<Stream<ScannedRecord>> records) {
        generated.put(topic, records);
        return this;
    }

    /** Sets the schema description of the topic and of the records that are added to it. */
    public MemoryTopics withType(String topic, String description) {
        types.put(topic, description);
        return this;
    }

    public static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public Set<String> names() {
        var names = new java.util.TreeSet<>(topics.keySet());
        names.addAll(generated.keySet());
        return names;
    }

    @Override
    public TopicLog open(String topic, OptionalLong sinceMs) {
        opened.put(topic, sinceMs);
        Supplier<Stream<ScannedRecord>> records =
                generated.getOrDefault(topic, () -> topics.get(topic).stream());
        return new TopicLog() {
            @Override
            public List<ScannedRecord> newest() {
                return records.get().limit(1_000).toList();
            }

            @Override
            public String valueType() {
                return types.get(topic);
            }

            @Override
            public long records() {
                return 1_000;
            }

            @Override
            public Supplier<RecordReader> scan(RecordParts parts) {
                scanned.put(topic, parts);
                Iterator<ScannedRecord> left = records.get().iterator();
                return () -> new Part(left);
            }
        };
    }

    /** All readers of a scan share the same records. */
    private record Part(Iterator<ScannedRecord> left) implements RecordReader {

        @Override
        public List<ScannedRecord> next() {
            List<ScannedRecord> batch = new ArrayList<>();
            synchronized (left) {
                while (batch.size() < BATCH && left.hasNext()) {
                    batch.add(left.next());
                }
            }
            return batch;
        }

        @Override
        public void close() {}
    }
}
