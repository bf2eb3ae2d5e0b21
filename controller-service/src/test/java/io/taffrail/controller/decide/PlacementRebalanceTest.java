package io.taffrail.controller.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.balance.RebalancePlan;
import io.taffrail.kernel.balance.RebalancePlan.Broker;
import io.taffrail.kernel.balance.RebalancePlan.Partition;
import io.taffrail.kernel.balance.RebalancePlan.Use;
import io.taffrail.kernel.balance.RebalancePlanner;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a rebalance copies after the controller has placed the topics. */
class PlacementRebalanceTest {

    private static final long GB = 1_000_000_000;

    private static List<Broker> brokers(int count, int racks) {
        return PlacementTest.brokers(count, racks).stream()
                .map(node ->
                        new Broker(
                                node.id(),
                                String.valueOf(node.rack()),
                                Long.MAX_VALUE / 4,
                                Use.OPEN))
                .toList();
    }

    /** Each topic starts at the next broker. */
    private static List<Partition> placed(
            int brokers, int racks, int topics, int count, int factor, long bytes) {
        List<Partition> partitions = new ArrayList<>();
        for (int topic = 0; topic < topics; topic++) {
            List<List<Integer>> replicas =
                    new Placement(PlacementTest.brokers(brokers, racks), Set.of(), topic)
                            .place(count, factor);
            for (int i = 0; i < count; i++) {
                partitions.add(new Partition("t" + topic, i, replicas.get(i), bytes, factor, true));
            }
        }
        return partitions;
    }

    /** Adds immovable partitions until all brokers have the same number of replicas. */
    private static List<Partition> withEvenTotals(List<Broker> brokers, List<Partition> topic) {
        List<Partition> all = new ArrayList<>(topic);
        for (Broker broker : brokers) {
            topic.stream()
                    .filter(each -> !each.replicas().contains(broker.id()))
                    .forEach(_ ->
                            all.add(
                                    new Partition(
                                            "other",
                                            all.size(),
                                            List.of(broker.id()),
                                            0,
                                            1,
                                            false)));
        }
        return all;
    }

    @Test
    void theSpreadOfANewTopicNeedsNoCopy() {
        for (int count = 1; count <= 12; count++) {
            for (int racks = 1; racks <= Math.min(count, 4); racks++) {
                List<Broker> brokers = brokers(count, racks);
                for (int factor = 1; factor <= Math.min(count, 3); factor++) {
                    for (int partitions : List.of(1, 2, 3, 6, 12, 25, 64)) {
                        List<Partition> topic = placed(count, racks, 1, partitions, factor, 0);

                        assertThat(
                                        RebalancePlanner.balance(
                                                        brokers, withEvenTotals(brokers, topic))
                                                .moves())
                                .as(
                                        "%d brokers in %d racks, %d x %d replicas",
                                        count, racks, partitions, factor)
                                .allMatch(move -> move.added().isEmpty());
                    }
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "3,1,0", "9,1,0", "12,1,0", "9,3,0", "12,2,0", "12,4,0", "3,1,1", "6,1,1", "12,1,1",
        "6,1,6", "6,3,3", "9,3,3", "12,2,2", "12,4,4"
    })
    @Tag("slow")
    void anEvenClusterCopiesOnlyTheShareOfItsNewBrokers(int count, int racks, int added) {
        for (int partitions : List.of(1, 3, 6, 16, 50)) {
            List<Partition> before = placed(count, racks, 36, partitions, 3, GB);

            RebalancePlan plan = RebalancePlanner.balance(brokers(count + added, racks), before);

            double shareBytes = 3.0 * GB * before.size() * added / (count + added);
            assertThat((double) plan.bytes())
                    .as("%d partitions", partitions)
                    .isBetween(shareBytes - added * GB, 1.1 * shareBytes);
        }
    }
}
