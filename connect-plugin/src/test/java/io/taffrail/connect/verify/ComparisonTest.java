package io.taffrail.connect.verify;

import static io.taffrail.connect.MemoryRegistry.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.connect.registry.RegistryLink;
import io.taffrail.connect.registry.StoredRecords;
import io.taffrail.connect.verify.Evidence.Fact;
import io.taffrail.connect.verify.Layout.Column;
import io.taffrail.connect.verify.Report.Example;
import io.taffrail.connect.verify.Report.Finding;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ComparisonTest {

    private static final int KEYS = 300;

    /** Small enough for the keys to move to files. */
    private static final int MEMORY_BYTES = 20_000;

    private static final Layout LAYOUT =
            new Layout(
                    Stream.of("id", "version", "price")
                            .map(name -> new Column(name, name, Forms.NUMBER, false))
                            .toList(),
                    List.of("id"),
                    false);

    private static Row row(int id, int version, int price) {
        return LAYOUT.ofTable(
                Form.NODES.objectNode().put("id", id).put("version", version).put("price", price));
    }

    private static String key(int id) {
        return row(id, 0, 0).key();
    }

    /** Changes and delivers rows between all reads. The key 0 changes at every step. */
    private static final class Pipeline implements Ends {
        final boolean isSource;
        final Random random;
        final List<Row> changes = new ArrayList<>();
        final List<Row> topic;
        final Map<String, Row> table = new HashMap<>();
        int delivered;
        int read;
        int mark;
        int pauses;
        boolean isStopped;
        int hotPrice = 1;
        List<String> keysOfLetters = List.of();

        Pipeline(boolean isSource, long seed) {
            this.isSource = isSource;
            this.random = new Random(seed);
            this.topic = isSource ? new ArrayList<>() : changes;
            IntStream.range(0, KEYS).forEach(id -> change(row(id, 0, 1)));
            deliver(KEYS);
        }

        void change(Row row) {
            changes.add(row);
            if (isSource) {
                table.put(row.key(), row);
            }
        }

        void deliver(int end) {
            for (; delivered < end && !isStopped; delivered++) {
                plant(changes.get(delivered));
            }
        }

        /** Writes to the destination only. */
        void plant(Row row) {
            if (!isSource) {
                table.put(row.key(), row);
            } else if (row.key().equals(key(0))) {
                long[] digests = row.digests().clone();
                digests[2] = row(0, 0, hotPrice).digests()[2];
                topic.add(new Row(row.key(), digests));
            } else {
                topic.add(row);
            }
        }

        void step() {
            change(row(0, changes.size(), 1));
            int id = 1 + random.nextInt(KEYS / 2);
            change(random.nextInt(3) == 0 ? Row.absent(key(id)) : row(id, changes.size(), 1));
            deliver(Math.min(changes.size() - 1, delivered + random.nextInt(4)));
        }

        @Override
        public boolean isSource() {
            return isSource;
        }

        @Override
        public List<String> columnNames() {
            return LAYOUT.names();
        }

        @Override
        public void readRecords(BiConsumer<String, Evidence> target) {
            IntStream.range(0, 200).forEach(_ -> step());
            if (!isSource) {
                deliver(changes.size());
            }
            readOn(Fact.RECORD, target);
            keysOfLetters.forEach(
                    key -> target.accept(key, Evidence.of(Fact.KEY_OF_LETTER, 0, Row.ABSENT)));
        }

        @Override
        public void readTable(Consumer<Row> target) {
            for (int i = 0; i <= KEYS; i++) {
                step();
                Row row = table.get(key((i + 7) % (KEYS + 1)));
                if (row != null && row.digests().length > 0) {
                    target.accept(row);
                }
            }
            mark = changes.size();
        }

        @Override
        public boolean hasCaughtUp() {
            return !isSource || delivered >= mark;
        }

        @Override
        public void readLaterRecords(BiConsumer<String, Evidence> target) {
            readOn(Fact.LATER_RECORD, target);
        }

        private void readOn(Fact fact, BiConsumer<String, Evidence> target) {
            for (int end = topic.size(); read < end; read++) {
                Row record = topic.get(read);
                target.accept(record.key(), Evidence.of(fact, 0, record.digests()));
            }
        }

        @Override
        public boolean pause() {
            IntStream.range(0, 100).forEach(_ -> step());
            return ++pauses < 20;
        }

        @Override
        public Finding withoutRecord(String key, boolean isKeyOfLetter) {
            if (isKeyOfLetter) {
                return Finding.REMOVED;
            }
            return isSource ? Finding.MISSING : Finding.EXTRA;
        }
    }

    private static Report compare(Ends ends, int examplesMax) {
        return Comparison.run(ends, MEMORY_BYTES, examplesMax, () -> {});
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBusyCorrectPipelineIsEqual(boolean isSource) {
        for (int seed = 0; seed < 10; seed++) {
            assertThat(compare(new Pipeline(isSource, seed), 10).result())
                    .as("seed %d", seed)
                    .isEqualTo("equal");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void exactlyThePlantedDifferencesAreFoundOnABusyPipeline(boolean isSource) {
        for (int seed = 0; seed < 10; seed++) {
            var pipeline = new Pipeline(isSource, seed);
            pipeline.plant(Row.absent(key(KEYS - 2)));
            pipeline.plant(row(KEYS - 1, 0, 2));
            pipeline.plant(row(KEYS, 0, 1));

            assertThat(compare(pipeline, 10).examples())
                    .as("seed %d", seed)
                    .containsExactly(
                            new Example(Finding.MISSING, key(KEYS - 2), List.of()),
                            new Example(Finding.DIFFERENT, key(KEYS - 1), List.of("price")),
                            new Example(Finding.EXTRA, key(KEYS), List.of()));
        }
    }

    @Test
    void theWrongColumnOfARowThatNeverRestsIsNamed() {
        var pipeline = new Pipeline(true, 1);
        pipeline.hotPrice = 2;

        assertThat(compare(pipeline, 10).examples())
                .containsExactly(new Example(Finding.DIFFERENT, key(0), List.of("price")));
    }

    @Test
    void aSourceThatDoesNotCatchUpIsNeitherEqualNorDifferent() {
        var pipeline = new Pipeline(true, 1);
        pipeline.isStopped = true;

        Report report = compare(pipeline, 3);

        assertThat(report.result()).isEqualTo("unverified");
        assertThat(report.total(Finding.UNSETTLED)).isGreaterThan(3);
        assertThat(report.examples()).hasSize(3);
    }

    @Test
    void aDeadLetterExplainsOnlyARowWithoutARecord() {
        var pipeline = new Pipeline(false, 1);
        pipeline.plant(row(KEYS - 1, 0, 2));
        pipeline.plant(row(KEYS, 0, 1));
        pipeline.keysOfLetters = List.of(key(KEYS - 2), key(KEYS - 1), key(KEYS), key(KEYS + 1));

        Report report = compare(pipeline, 10);

        assertThat(report.total(Finding.REMOVED)).isEqualTo(1);
        assertThat(report.total(Finding.DIFFERENT)).isEqualTo(1);
        assertThat(report.total(Finding.EXTRA) + report.total(Finding.MISSING)).isZero();
    }

    @Test
    void aKeyNamesItsRowEvenIfNeitherItNorTheValueIsJson() {
        var layout =
                new Layout(List.of(new Column("id", "id", Forms.TEXT, false)), List.of("id"), true);
        var records = new SinkRecords(layout, new StoredRecords(new RegistryLink(Map.of())), true);

        assertThat(records.rowKeyOfKey(new ConsumerRecord<>("t", 0, 0, bytes("{a}"), bytes("bad"))))
                .isEqualTo("{\"id\":\"{a}\"}");
    }

    private static Evidence known(Evidence... facts) {
        return Evidence.decode(
                Stream.of(facts).map(Evidence::encode).reduce(Evidence::update).orElseThrow());
    }

    private static Evidence fact(Fact fact, int version) {
        return Evidence.of(fact, 0, row(1, version, 1).digests());
    }

    @Test
    void aDeadLetterMayBeSkippedOrWrittenUntilAnotherRecordFollows() {
        Evidence first = fact(Fact.RECORD, 1);
        Evidence dead = fact(Fact.DEAD_LETTER, 2);

        assertThat(known(dead).isEqual()).isTrue();
        assertThat(known(first, dead, fact(Fact.ROW, 1)).isEqual()).isTrue();
        assertThat(known(first, dead, fact(Fact.ROW, 2)).isEqual()).isTrue();
        assertThat(known(first, dead).isEqual()).isFalse();
        assertThat(known(dead, first, fact(Fact.ROW, 2)).isEqual()).isFalse();
    }

    @Test
    void aRepeatedRowOrLiveKeyIsNotEqual() {
        Evidence row = fact(Fact.ROW, 1);
        Evidence live = fact(Fact.LIVE_RECORD, 1);

        assertThat(known(live, row).isEqual()).isTrue();
        assertThat(known(live, live, row).isEqual()).isFalse();
        assertThat(known(fact(Fact.RECORD, 1), row, row).isEqual()).isFalse();
    }

    @Test
    void recordsOfSeveralPartitionsHaveNoOrder() {
        Evidence other = Evidence.of(Fact.RECORD, 1, Row.ABSENT);

        assertThat(known(fact(Fact.RECORD, 1), other).has(Fact.UNCERTAIN)).isTrue();
        assertThat(known(other, other).has(Fact.UNCERTAIN)).isFalse();
    }
}
