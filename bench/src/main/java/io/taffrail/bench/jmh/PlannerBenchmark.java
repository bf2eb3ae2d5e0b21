package io.taffrail.bench.jmh;

import io.taffrail.kernel.balance.RebalancePlan;
import io.taffrail.kernel.balance.RebalancePlan.Broker;
import io.taffrail.kernel.balance.RebalancePlan.Partition;
import io.taffrail.kernel.balance.RebalancePlan.Use;
import io.taffrail.kernel.balance.RebalancePlanner;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Plans for 100 brokers in 5 racks and 100,000 partitions with log-normal sizes, placed at random.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Fork(1)
@Warmup(iterations = 0)
@Measurement(iterations = 3)
public class PlannerBenchmark {

    private static final int BROKERS = 100;
    private static final int RACKS = 5;
    private static final int PARTITIONS = 100_000;

    /**
     * {@code grow} adds 10 brokers to 90; {@code replicate} raises 1 replica to 3; {@code shrink}
     * empties 10 brokers.
     */
    @Param({"grow", "replicate", "shrink"})
    public String scenario = "grow";

    private final List<Broker> brokers = new ArrayList<>();
    private final List<Partition> partitions = new ArrayList<>();

    @Setup
    public void place() {
        var random = new Random(1);
        for (int id = 0; id < BROKERS; id++) {
            brokers.add(
                    new Broker(
                            id,
                            "rack-" + id % RACKS,
                            Long.MAX_VALUE / 4,
                            scenario.equals("shrink") && id < 10 ? Use.LEAVING : Use.OPEN));
        }
        for (int i = 0; i < PARTITIONS; i++) {
            List<Integer> replicas =
                    random.ints(0, scenario.equals("grow") ? BROKERS - 10 : BROKERS)
                            .distinct()
                            .limit(scenario.equals("replicate") ? 1 : 3)
                            .boxed()
                            .toList();
            partitions.add(
                    new Partition(
                            "topic-" + i / 100,
                            i % 100,
                            replicas,
                            (long) (1e8 * Math.exp(2 * random.nextGaussian())),
                            3,
                            true));
        }
    }

    @Benchmark
    public RebalancePlan plan() {
        return RebalancePlanner.balance(brokers, partitions);
    }
}
