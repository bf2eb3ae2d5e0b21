package io.taffrail.connect.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.connect.source.SimulatedCluster.Stored;
import io.taffrail.connect.source.SimulatedDatabase.Change;
import io.taffrail.connect.worker.SourceStopped;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A source with crashes before and after each commit, whose operator follows every error's advice.
 */
@Tag("slow")
class CopierSimulationTest {

    private static final List<String> TABLES = List.of("s.busy", "s.plain");
    private static final Pattern ADVICE =
            Pattern.compile("`taffrail connector resync shop ?([^`]*)`");

    @Test
    void topicsEqualTheirTablesAfterEveryKindOfTrouble() {
        int stops = 0;
        for (int seed = 0; seed < 400; seed++) {
            var world = new World(seed);
            world.run(true);

            for (String table : TABLES) {
                assertThat(world.cluster.rows(table))
                        .as("seed " + seed)
                        .isEqualTo(world.database.tables.get(table));
            }
            // A sink would delete this row for a moment.
            assertThat(world.cluster.records("s.plain"))
                    .as("seed " + seed)
                    .doesNotContain(new Stored(0, null));
            assertThat(world.cluster.records("s.plain"))
                    .as("seed " + seed)
                    .containsAll(world.changesOf("s.plain"));
            stops += world.stops;
        }
        assertThat(stops).isPositive();
    }

    @Test
    void ordinaryChangesAndCrashesNeitherStopASourceNorRepeatAChange() {
        for (int seed = 0; seed < 200; seed++) {
            var world = new World(seed);
            world.settle();
            int copied = world.cluster.records("s.plain").size();
            world.run(false);

            assertThat(world.stops).as("seed " + seed).isZero();
            assertThat(world.database.copies).as("seed " + seed).isOne();
            assertThat(world.cluster.records("s.plain").stream().skip(copied))
                    .as("seed " + seed)
                    .isEqualTo(world.changesOf("s.plain"));
            assertThat(world.cluster.rows("s.busy"))
                    .as("seed " + seed)
                    .isEqualTo(world.database.tables.get("s.busy"));
        }
    }

    private static final class World implements Time {

        final Random random;
        final SimulatedDatabase database;
        final SimulatedCluster cluster = new SimulatedCluster();
        final Map<String, String> settings =
                new HashMap<>(
                        Map.of(
                                "name",
                                "shop",
                                "topic.prefix",
                                "shop",
                                "topic.heartbeat.prefix",
                                "beat",
                                "table.include.list",
                                String.join(",", TABLES)));
        Copier copier;
        long nowMs;
        int values;
        int stops;

        World(int seed) {
            random = new Random(seed);
            database = new SimulatedDatabase(random, TABLES);
            for (int id = 0; id < 20; id++) {
                database.apply(new Change(TABLES.get(id % 2), "c", id / 2, ++values));
            }
        }

        /** Those since the last copy of all tables. */
        List<Stored> changesOf(String table) {
            return database.log.stream()
                    .skip(database.slotStart)
                    .filter(Objects::nonNull)
                    .filter(each -> each.table().equals(table))
                    .map(each -> new Stored(each.id(), each.op().equals("d") ? null : each.value()))
                    .toList();
        }

        void run(boolean hasTrouble) {
            for (int i = 0; i < 500; i++) {
                if (random.nextInt(3) == 0) {
                    database.apply(
                            new Change(
                                    anyTable(),
                                    random.nextInt(3) == 0 ? "d" : "u",
                                    1 + random.nextInt(15),
                                    ++values));
                }
                if (random.nextInt(10) == 0) {
                    database.apply(new Change("s.busy", "move", 1 + random.nextInt(40), ++values));
                }
                if (random.nextInt(100) == 0) {
                    database.apply(new Change("s.busy", "t", 0, 0));
                }
                if (hasTrouble && random.nextInt(40) == 0) {
                    trouble();
                }
                step(random.nextInt(40) == 0);
            }
            settle();
        }

        void settle() {
            for (int i = 0; i < 600; i++) {
                step(false);
            }
        }

        private String anyTable() {
            return TABLES.get(random.nextInt(2));
        }

        private void trouble() {
            switch (random.nextInt(8)) {
                case 0 -> database.rewrite(anyTable());
                case 1 -> database.apply(new Change("s.busy", "u", 3, SimulatedDatabase.POISON));
                case 2 -> cluster.recreate("s.busy");
                case 3 -> resync(anyTable());
                case 4 -> resync("");
                case 6 -> database.isIneligible = true;
                case 5 -> {
                    database.tables.get("s.busy").remove(random.nextInt(15));
                    database.identities.merge("s.busy", 1, Integer::sum);
                }
                default -> {
                    database.slot = null;
                    copier = null;
                }
            }
        }

        private void resync(String table) {
            settings.put(
                    table.isEmpty() ? "taffrail.resync" : "taffrail.resync." + table,
                    "" + ++values);
            copier = null;
        }

        private void step(boolean crashes) {
            nowMs += random.nextInt(1_500);
            try {
                if (copier == null) {
                    copier =
                            new Copier(
                                    new SourceSettings(Map.copyOf(settings)),
                                    database,
                                    cluster,
                                    cluster.offsets::get,
                                    database,
                                    new Semaphore(1),
                                    this);
                }
                List<SourceRecord> batch = copier.next();
                if (!crashes || random.nextBoolean()) {
                    cluster.commit(batch);
                }
                copier = crashes ? null : copier;
            } catch (SourceStopped e) {
                stops++;
                if (e.getMessage().contains("`taffrail connector restart shop`")) {
                    database.tables.get("s.busy").remove(random.nextInt(15));
                    database.isIneligible = false;
                    copier = null;
                    return;
                }
                if (database.tables.get("s.busy").containsValue(SimulatedDatabase.POISON)) {
                    database.apply(new Change("s.busy", "u", 3, ++values));
                }
                Matcher advice = ADVICE.matcher(e.getMessage());
                assertThat(advice.find()).as(e.getMessage()).isTrue();
                List.of(advice.group(1).split(" ")).forEach(this::resync);
            }
        }

        @Override
        public long milliseconds() {
            return nowMs;
        }

        @Override
        public long nanoseconds() {
            return nowMs * 1_000_000;
        }

        @Override
        public void sleep(long ms) {
            nowMs += ms;
        }

        @Override
        public void waitObject(Object monitor, Supplier<Boolean> condition, long deadlineMs) {
            throw new UnsupportedOperationException();
        }
    }
}
