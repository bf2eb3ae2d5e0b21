package io.taffrail.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.simulation.backup.BackupSimulation;
import io.taffrail.simulation.cluster.QueueSimulation;
import io.taffrail.simulation.cluster.WebhookSimulation;
import io.taffrail.simulation.gateway.BacklogSimulation;
import io.taffrail.simulation.gateway.GatewaySimulation;
import io.taffrail.simulation.gateway.HoldSimulation;
import io.taffrail.simulation.gateway.MemberSimulation;
import io.taffrail.simulation.gateway.ScheduleSimulation;
import io.taffrail.simulation.mirror.MirrorSimulation;
import io.taffrail.simulation.mirror.StandbySimulation;
import io.taffrail.simulation.operator.OperatorSimulation;
import io.taffrail.simulation.tier.TierSimulation;
import io.taffrail.simulation.transaction.TransactionSimulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A failure can be replayed only if its seed gives the same run in another JVM. Identity hash codes
 * and the order of {@code Set.of} and {@code Map.copyOf} differ there.
 */
@Tag("swarm")
@Tag("simulations")
class RepeatableSeedsTest {

    private static final int SEEDS = 3;

    @Test
    void anotherJvmGetsTheSameResults(@TempDir Path directory) throws Exception {
        Path results = directory.resolve("results");
        Path log = directory.resolve("log");
        Process other =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-cp",
                                System.getProperty("java.class.path"),
                                getClass().getName(),
                                results.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        try {
            List<String> own = results();

            assertThat(other.waitFor()).as(Files.readString(log)).isZero();
            assertThat(Files.readAllLines(results)).containsExactlyElementsOf(own);
        } finally {
            other.destroyForcibly();
        }
    }

    static void main(String[] arguments) throws IOException {
        Files.write(Path.of(arguments[0]), results());
    }

    private static List<String> results() {
        List<String> lines = new ArrayList<>();
        for (long seed = 0; seed < SEEDS; seed++) {
            lines.add("mirror %d: %s".formatted(seed, new MirrorSimulation(seed).run()));
            lines.add("standby %d: %s".formatted(seed, new StandbySimulation(seed).run()));
            lines.add("backup %d: %s".formatted(seed, new BackupSimulation(seed).run()));
            lines.add("tier %d: %s".formatted(seed, new TierSimulation(seed).run()));
            lines.add("operator %d: %s".formatted(seed, new OperatorSimulation(seed).run()));
            lines.add("transaction %d: %s".formatted(seed, new TransactionSimulation(seed).run()));
            lines.add("queue %d: %s".formatted(seed, new QueueSimulation(seed).run()));
            lines.add("backlog %d: %s".formatted(seed, new BacklogSimulation(seed).run()));
            lines.add("webhook %d: %s".formatted(seed, new WebhookSimulation(seed).run()));
            lines.add("gateway %d: %s".formatted(seed, new GatewaySimulation(seed).run()));
            lines.add("member %d: %s".formatted(seed, new MemberSimulation(seed).run()));
            lines.add("hold %d: %s".formatted(seed, new HoldSimulation(seed).run()));
            lines.add("schedule %d: %s".formatted(seed, new ScheduleSimulation(seed).run()));
        }
        return lines.stream().flatMap(String::lines).toList();
    }
}
