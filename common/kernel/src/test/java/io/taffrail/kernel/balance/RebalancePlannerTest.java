package io.taffrail.kernel.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.balance.RebalancePlan.Broker;
import io.taffrail.kernel.balance.RebalancePlan.Move;
import io.taffrail.kernel.balance.RebalancePlan.Partition;
import io.taffrail.kernel.balance.RebalancePlan.Use;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongBiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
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
        Map<Partition, List<Integer>> targets =
                plan.moves().stream().collect(Collectors.toMap(Move::partition, Move::target));
        return partitions.stream()
                .map(of ->
                        targets.containsKey(of)
                                ? new Partition(
                                        of.topic(),
                                        of.partition(),
                                        targets.get(of),
                                        of.bytes(),
                                        of.replicationFactor(),
                                        true)
                                : of)
                .toList();
    }

    /** The internal topics, and user topics of which each has partitions of a similar size. */
    private static List<Partition> topics(Random random, int brokers, int factor) {
        Map<String, Integer> counts =
                new TreeMap<>(
                        Map.of("__consumer_offsets", 50, "__transaction_state", 50, "_schemas", 1));
        for (int i = random.nextInt(3, 30); i > 0; i--) {
            counts.put("t" + i, List.of(1, 1, 3, 6, 12, 25, 60).get(random.nextInt(7)));
        }
        var partitions = new ArrayList<Partition>();
        counts.forEach((topic, count) -> {
            double bytes = topic.startsWith("_") ? 1_000 : GB * Math.exp(random.nextGaussian());
            for (int i = 0; i < count; i++) {
                List<Integer> replicas =
                        random.ints(0, brokers)
                                .distinct()
                                .limit(Math.min(brokers, factor))
                                .boxed()
                                .toList();
                partitions.add(
                        new Partition(
                                topic,
                                i,
                                replicas,
                                (long) (bytes * random.nextDouble(0.8, 1.2)),
                                factor,
                                true));
            }
        });
        return partitions;
    }

    private static <K> Collection<List<Partition>> grouped(
            List<Partition> partitions, Function<Partition, K> key) {
        return partitions.stream().collect(Collectors.groupingBy(key)).values();
    }

    private static long spread(LongSummaryStatistics load) {
        return load.getMax() - load.getMin();
    }

    private static int leads(Partition partition, Integer id) {
        return partition.replicas().getFirst().equals(id) ? 1 : 0;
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
    void aRoundRobinPlacementKeepsItsReplicasAndLeaders() {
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

        assertThat(RebalancePlanner.balance(brokers(6, 3), even).moves())
                .allMatch(move ->
                        move.added().isEmpty()
                                && leads(move.partition(), move.target().getFirst()) == 1);
    }

    @Test
    @Tag("slow")
    void everyTopicIsSpreadOverTheBrokers() {
        forSeeds(
                300,
                random -> {
                    int racks = 1 + random.nextInt(4);
                    List<Broker> brokers =
                            brokers(racks * random.nextInt(racks < 3 ? 3 : 1, 5), racks);
                    int factor = 1 + random.nextInt(3);
                    boolean racksCanPreventMoves = racks > 1 && factor > 1;
                    List<Partition> before =
                            topics(random, 1 + random.nextInt(brokers.size()), factor);

                    List<Partition> after =
                            applied(before, RebalancePlanner.balance(brokers, before));

                    assertThat(RebalancePlanner.balance(brokers, after).moves()).isEmpty();
                    assertThat(after)
                            .allMatch(each ->
                                    racks(brokers, each.replicas()) == Math.min(racks, factor));
                    for (List<Partition> topic : grouped(after, Partition::topic)) {
                        assertThat(spread(load(brokers, topic, (_, _) -> 1)))
                                .as("replicas of %s", topic)
                                .isLessThanOrEqualTo(factor + (racksCanPreventMoves ? 1 : 0));
                        for (List<Broker> rack :
                                brokers.stream()
                                        .collect(Collectors.groupingBy(Broker::rack))
                                        .values()) {
                            assertThat(spread(load(rack, topic, (_, _) -> 1)))
                                    .as("replicas in a rack of %s", topic)
                                    .isLessThanOrEqualTo(factor);
                        }
                        assertThat(spread(load(brokers, topic, RebalancePlannerTest::leads)))
                                .as("leaders of %s", topic)
                                .isLessThanOrEqualTo(1);
                        if (factor > 1) {
                            grouped(topic, each -> each.replicas().getFirst())
                                    .forEach(RebalancePlannerTest::assertSuccessorsAreSpread);
                        }
                    }
                    List<Partition> ofUsers =
                            after.stream().filter(each -> each.topic().startsWith("t")).toList();
                    assertThat(spread(load(brokers, ofUsers, (_, _) -> 1)))
                            .as("replicas of user topics")
                            .isLessThanOrEqualTo(2);
                    assertThat(spread(load(brokers, ofUsers, RebalancePlannerTest::leads)))
                            .as("leaders of user topics")
                            .isLessThanOrEqualTo(2);
                });
    }

    /**
     * No partition of this leader has a follower that takes over two fewer than its second replica.
     */
    private static void assertSuccessorsAreSpread(List<Partition> led) {
        Map<Integer, Long> takeovers =
                led.stream()
                        .collect(
                                Collectors.groupingBy(
                                        each -> each.replicas().get(1), Collectors.counting()));
        assertThat(led)
                .allMatch(each ->
                        takeovers.get(each.replicas().get(1))
                                <= 1 + takeovers.getOrDefault(each.replicas().getLast(), 0L));
    }

    @Test
    @Tag("slow")
    void afterGrowingFromOneBrokerEachFailureIsSharedByTheOthers() {
        forSeeds(
                100,
                random -> {
                    List<Broker> brokers = brokers(3, 1 + 2 * random.nextInt(2));
                    List<Partition> before = topics(random, 1, 3);

                    List<Partition> ofUsers =
                            applied(before, RebalancePlanner.balance(brokers, before)).stream()
                                    .filter(each -> each.topic().startsWith("t"))
                                    .toList();

                    assertThat(spread(load(brokers, ofUsers, RebalancePlannerTest::leads)))
                            .isLessThanOrEqualTo(1);
                    for (List<Partition> led :
                            grouped(ofUsers, each -> each.replicas().getFirst())) {
                        List<Broker> others =
                                brokers.stream()
                                        .filter(each -> leads(led.getFirst(), each.id()) == 0)
                                        .toList();
                        assertThat(
                                        spread(
                                                load(
                                                        others,
                                                        led,
                                                        (each, id) ->
                                                                each.replicas().get(1).equals(id)
                                                                        ? 1
                                                                        : 0)))
                                .isLessThanOrEqualTo(1);
                    }
                });
    }

    @Test
    @Tag("slow")
    void newBrokersInEveryRackGetTheirShareOfAllTopicsWithLittleMoreThanTheMinimum() {
        forSeeds(
                200,
                random -> {
                    int racks = 1 + 2 * random.nextInt(2);
                    int count = 3 * random.nextInt(1, 3);
                    List<Partition> initial = topics(random, count, 3);
                    List<Partition> before =
                            applied(
                                    initial,
                                    RebalancePlanner.balance(brokers(count, racks), initial));
                    List<Broker> grown = brokers(count + racks, racks);

                    RebalancePlan plan = RebalancePlanner.balance(grown, before);

                    double shareBytes =
                            racks * load(grown, before, (each, _) -> each.bytes()).getAverage();
                    long largestBytes =
                            before.stream().mapToLong(Partition::bytes).max().orElseThrow();
                    assertThat((double) plan.bytes())
                            .as("bytes moved")
                            .isLessThanOrEqualTo(
                                    Math.max(1.2 * shareBytes, shareBytes + largestBytes));
                });
    }

    @Test
    @Tag("slow")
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
