package io.taffrail.simulation.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.simulation.BugHunt;
import io.taffrail.simulation.MutantLoader;
import io.taffrail.simulation.MutantLoader.Behaviour;
import io.taffrail.simulation.Seeds;
import io.taffrail.simulation.gateway.MemberSimulation.Mode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Under any faults, a consumer skips no record. */
class MemberSimulationTest {
    private static final int SEEDS = 18;

    @Test
    void noRecordIsSkippedWhateverFails() {
        run(0, SEEDS);
    }

    @Test
    @Tag("swarm")
    @Tag("simulations")
    void noRecordIsSkippedInASwarm() {
        Seeds.explore("MemberSimulationTest#oneSeed", seed -> new MemberSimulation(seed).run());
    }

    /** Replays one seed: {@code -Dtest=MemberSimulationTest#oneSeed -Dseed=…}. */
    @Test
    @Tag("slow")
    void oneSeed() {
        long seed = Long.getLong("seed", 28L);
        assertThat(new MemberSimulation(seed).run()).isEqualTo(new MemberSimulation(seed).run());
    }

    /**
     * The search begins at a seed that has found the bug, and continues if that one no longer does.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the offset of an open transaction is ignored, coordinator.group.offsets.PendingOffsets, isOpen, NOTHING, 22",
        "the start position is not committed, consume.MemberPartitions, commitStart, NOTHING, 31",
        "the commit for a closed connection wins over the cursor, stream.StartPosition$At, isResumed, NOTHING, 164",
        "a repeated poll omits records, consume.PullSource, isRepeatable, NOTHING, 27",
        "a written record counts as read, stream.ReadWindow, isRead, TRUE, 19",
        "a pong does not commit its records, consume.DeliveredSink, markRun, NOTHING, 25",
        "a slow reader gets too few pings, stream.ReadWindow, isPingDue, NOTHING, 37",
        "an added partition starts at its end, consume.StartOffsets, mayBeAdded, NOTHING, 436",
        "a closed poll takes records, consume.PullPolls, requireConnected, NOTHING, 15",
        "the cache serves purged records, stream.SharedFetch, isDeleted, NOTHING, 83",
        "a partition with a backlog keeps its turn, stream.Turns, served, NOTHING, 29",
    })
    @Tag("swarm")
    @Tag("planted-bugs")
    void findsAPlantedBug(
            String what, String className, String method, Behaviour behaviour, long first)
            throws Exception {
        BugHunt.in(
                        MemberSimulation.class,
                        new MutantLoader("gateway." + className, method, behaviour))
                .among(seed -> seed >= first && Mode.of(seed) == Mode.of(first))
                .mustFind(what, (int) first + 3_000);
    }

    @Tag("swarm")
    @Tag("planted-bugs")
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "an id omits partitions that are not assigned yet, stream.Subscription, inherit, NOTHING, 548",
        "a marker stays unacknowledged, consume.MemberPartitions, passGap, NOTHING, 30",
        "an automatic commit undoes an explicit one, consume.MemberPartitions, committedByClient, NOTHING, 192",
        "a response that was not written is acknowledged, consume.PullPolls, unsent, NOTHING, 12",
        "a transaction is not fenced, coordinator.group.consumer.CommitRules, validate, NOTHING, 46",
        "a cursor applies to a recreated topic, stream.ResumeToken, isOf, TRUE, 41",
        "a socket commits in a recreated topic, consume.MemberPartitions, replacesDeleted, NOTHING, 16",
        "a REST consumer commits in a recreated topic, consume.MemberPartitions, isOfDeleted, NOTHING, 90",
    })
    void findsAdditionalPlantedBugs(
            String what, String className, String method, Behaviour behaviour, long first)
            throws Exception {
        findsAPlantedBug(what, className, method, behaviour, first);
    }

    private static void run(long first, int count) {
        var records =
                Seeds.run(
                        "MemberSimulationTest#oneSeed",
                        first,
                        count,
                        seed -> new MemberSimulation(seed).run());
        assertThat(records.stream().mapToLong(each -> each).sum())
                .isGreaterThan(50L * records.size());
    }
}
