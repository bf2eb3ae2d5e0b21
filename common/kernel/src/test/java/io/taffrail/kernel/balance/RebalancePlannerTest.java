package io.taffrail.kernel.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.balance.RebalancePlan.Broker;
import io.taffrail.kernel.balance.RebalancePlan.Move;
import io.taffrail.kernel.balance.RebalancePlan.Partition;
import io.taffrail.kernel.balance.RebalancePlan.Use;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongBiFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Properties of plans for random clusters. {@code -Dseed=} repeats one. */
class RebalancePlannerTest {

    private static final long UNLIMITED = Long.MAX_VALUE / 4;
    private static final long GB = 1_000_000_000;

    private static void forSeeds(int count, Consumer<Random> property) {
        Long only = Long.getLong("seed");
        for (long seed : only == null ? LongStream.range(0, count).toArray() : new long[] {only}) {
            try {
                property.accept(new Random(new SplittableRandom(seed).nextLong()));
            } catch (AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
    }

    private static List<Broker> brokers(int count, int racks) {
        return IntStream.range(0, count)
                .mapToObj(id -> new Broker(id, "r" + id % racks, UNLIMITED, Use.OPEN))
                .toList();
    }

    /** Sizes are equal, uniform or log-normal, as the seed decides. */
    private static List<Partition> partitions(
            Random random, int count, int brokers, int replicasMax) {
        int distribution = random.nextInt(3);
        var partitions = new ArrayList<Partition>();
        for (int i = 0; i < count; i++) {
            var ids = new ArrayList<>(IntStream.range(0, brokers).boxed().toList());
            Collections.shuffle(ids, random);
            int replicas = 1 + random.nextInt(Math.min(brokers, replicasMax));
            long bytes =
                    distribution == 0
                            ? GB
                            : distribution == 1
                                    ? random.nextLong(GB)
                                    : (long) (GB * Math.exp(random.nextGaussian()));
            partitions.add(
                    new Partition(
                            "t", i, List.copyOf(ids.subList(0, replicas)), bytes, replicas, true));
        }
        return partitions;
    }

    private static List<Partition> applied(List<Partition> partitions, RebalancePlan plan) {
        var after = new ArrayList<>(partitions);
        for (Move move : plan.moves()) {
            Partition of = move.partition();
            after.set(
                    of.partition(),
                    new Partition(
                            "t",
                            of.partition(),
                            move.target(),
                            of.bytes(),
                            of.replicationFactor(),
                            true));
        }
        return after;
    }

    private static LongSummaryStatistics load(
            List<Broker> brokers,
            List<Partition> partitions,
            ToLongBiFunction<Partition, Integer> weight) {
        return brokers.stream()
                .mapToLong(broker ->
                        partitions.stream()
                                .filter(each -> each.replicas().contains(broker.id()))
                                .mapToLong(each -> weight.applyAsLong(each, broker.id()))
                                .sum())
                .summaryStatistics();
    }

    private static long racks(List<Broker> brokers, List<Integer> replicas) {
        return replicas.stream()
                .map(brokers::get)
                .filter(each -> each.use() != Use.LEAVING)
                .map(Broker::rack)
                .distinct()
                .count();
    }

    @Test
    void constraintsAlwaysHold() {
        forSeeds(
                1_000,
                random -> {
                    int count = 1 + random.nextInt(9);
                    int racks = 1 + random.nextInt(4);
                    List<Broker> brokers =
                            IntStream.range(0, count)
                                    .mapToObj(id ->
                                            new Broker(
                                                    id,
                                                    "r" + random.nextInt(racks),
                                                    random.nextBoolean()
                                                            ? UNLIMITED
                                                            : random.nextLong(20 * GB),
                                                    random.nextInt(4) > 0
                                                            ? Use.OPEN
                                                            : Use.values()[random.nextInt(3)]))
                                    .toList();
                    int factor = random.nextInt(4);
                    List<Partition> partitions =
                            partitions(random, random.nextInt(60), 1 + random.nextInt(count), 3)
                                    .stream()
                                    .map(each ->
                                            new Partition(
                                                    "t",
                                                    each.partition(),
                                                    each.replicas(),
                                                    each.bytes(),
                                                    Math.max(factor, each.replicationFactor()),
                                                    random.nextInt(10) > 0))
                                    .toList();
                    boolean isRepair = random.nextBoolean();

                    RebalancePlan plan =
                            isRepair
                                    ? RebalancePlanner.repair(brokers, partitions)
                                    : RebalancePlanner.balance(brokers, partitions);

                    long[] copied = new long[count];
                    Predicate<Partition> isComplete =
                            each ->
                                    each.replicas().size() == each.replicationFactor()
                                            && each.replicas().stream()
                                                    .noneMatch(id ->
                                                            brokers.get(id).use() == Use.LEAVING);
                    for (Move move : plan.moves()) {
                        Partition before = move.partition();
                        assertThat(before.isMovable()).isTrue();
                        assertThat(isRepair && isComplete.test(before))
                                .as("a repair changes only what it must")
                                .isFalse();
                        assertThat(move.target())
                                .doesNotHaveDuplicates()
                                .hasSize(before.replicationFactor());
                        assertThat(move.added()).allMatch(id -> brokers.get(id).use() == Use.OPEN);
                        assertThat(before.replicas())
                                .allMatch(id ->
                                        brokers.get(id).use() != Use.FIXED
                                                || move.target().contains(id));
                        assertThat(racks(brokers, move.target()))
                                .isGreaterThanOrEqualTo(racks(brokers, before.replicas()));
                        move.added().forEach(id -> copied[id] += before.bytes());
                    }
                    assertThat(brokers).allMatch(each -> copied[each.id()] <= each.freeBytes());
                    assertThat(applied(partitions, plan))
                            .allMatch(each ->
                                    !each.isMovable()
                                            || isComplete.test(each)
                                                    != plan.unplaced().contains(each));
                });
    }

    @Test
    void aBalancedClusterGetsAnEmptyPlanAndUsesAllRacks() {
        forSeeds(
                300,
                random -> {
                    int count = 2 + random.nextInt(8);
                    int racks = 1 + random.nextInt(Math.min(count, 4));
                    List<Broker> brokers = brokers(count, racks);
                    List<Partition> before =
                            partitions(random, random.nextInt(200), 1 + random.nextInt(count), 3);

                    List<Partition> after =
                            applied(before, RebalancePlanner.balance(brokers, before));

                    assertThat(RebalancePlanner.balance(brokers, after).moves()).isEmpty();
                    assertThat(after)
                            .allMatch(each ->
                                    racks(brokers, each.replicas())
                                            == Math.min(racks, each.replicas().size()));
                });
    }

    @Test
    void aRoundRobinPlacementIsLeftAlone() {
        List<Partition> even =
                IntStream.range(0, 60)
                        .mapToObj(i ->
                                new Partition(
                                        "t",
                                        i,
                                        List.of(i % 6, (i + 1) % 6, (i + 2) % 6),
                                        GB,
                                        3,
                                        true))
                        .toList();

        assertThat(RebalancePlanner.balance(brokers(6, 3), even).moves()).isEmpty();
    }

    @Test
    void aFourthBrokerGetsItsShareWithAtMostAFifthMoreThanTheMinimum() {
        forSeeds(
                300,
                random -> {
                    List<Partition> initial = partitions(random, 50 + random.nextInt(300), 3, 3);
                    List<Partition> before =
                            applied(initial, RebalancePlanner.balance(brokers(3, 1), initial));
                    List<Broker> four = brokers(4, 1);

                    RebalancePlan plan = RebalancePlanner.balance(four, before);

                    List<Partition> after = applied(before, plan);
                    LongSummaryStatistics counts = load(four, after, (_, _) -> 1);
                    LongSummaryStatistics bytes = load(four, after, (each, _) -> each.bytes());
                    LongSummaryStatistics leaders =
                            load(
                                    four,
                                    after,
                                    (each, id) -> each.replicas().getFirst().equals(id) ? 1 : 0);
                    assertThat(counts.getMax() - counts.getMin()).isLessThanOrEqualTo(1);
                    assertThat(leaders.getMax() - leaders.getMin())
                            .as("leaders")
                            .isLessThanOrEqualTo(2);
                    assertThat((double) bytes.getMax() - bytes.getMin())
                            .as("bytes")
                            .isLessThanOrEqualTo(RebalancePlanner.TOLERANCE * bytes.getAverage());
                    // The empty broker's entire share must be copied to it.
                    assertThat(
                                    (double)
                                            plan.moves().stream()
                                                    .mapToInt(each -> each.added().size())
                                                    .sum())
                            .as("replicas moved")
                            .isLessThanOrEqualTo(1.2 * (counts.getSum() / 4));
                    assertThat((double) plan.bytes())
                            .as("bytes moved")
                            .isLessThanOrEqualTo(1.2 * bytes.getAverage());
                });
    }

    @Test
    void largePartitionsAreExchangedWhenOnlyTheCountsAreEven() {
        List<Partition> skewed =
                IntStream.range(0, 8)
                        .mapToObj(i ->
                                new Partition("t", i, List.of(i % 2), i % 2 == 0 ? GB : 0, 1, true))
                        .toList();

        List<Partition> after = applied(skewed, RebalancePlanner.balance(brokers(2, 1), skewed));

        assertThat(load(brokers(2, 1), after, (each, _) -> each.bytes()).getMax())
                .isEqualTo(2 * GB);
    }
}
