package io.taffrail.simulation.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.controller.command.ControllerCommand.ChangeErasures;
import io.taffrail.copy.kafka.Administration;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.mirror.ForcedPromotion;
import io.taffrail.copy.mirror.Mirror;
import io.taffrail.copy.mirror.MirrorOptions;
import io.taffrail.copy.mirror.Overview;
import io.taffrail.copy.mirror.Overview.KindStatus;
import io.taffrail.copy.mirror.Promotion;
import io.taffrail.copy.mirror.Verification;
import io.taffrail.copy.run.Limits;
import io.taffrail.kernel.metadata.ErasedTopic;
import io.taffrail.kernel.metadata.ErasedTopic.End;
import io.taffrail.kernel.metadata.ErasureRequest;
import io.taffrail.kernel.metadata.KeyDigests;
import io.taffrail.simulation.backup.Site;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A standby follows an erasure, or reports that it cannot. */
@Tag("slow")
class MirroredErasureTest {

    private static final Limits LIMITS = new Limits(1, 100_000, 0, 0, 10_000, 0, 0, 0);

    private final Random random = new Random(1);
    private final Site source = new Site(random, 1);
    private final Site target = new Site(random, 1, source);
    private OperatedCluster primary;
    private OperatedCluster standby;

    private void run(Runnable test) {
        try (source) {
            source.start(() -> {
                primary = new OperatedCluster(source);
                standby = new OperatedCluster(target);
                test.run();
            });
            source.join();
        }
    }

    private SimCommand command() {
        return new SimCommand(
                source,
                Release.TAFFRAIL.of(source),
                Release.TAFFRAIL.of(target),
                LIMITS,
                new Random(random.nextLong()),
                Integer.MAX_VALUE);
    }

    /** Runs a new mirror until it has reported, and kills it. */
    private void mirror() {
        SimCommand started = command();
        source.start(() -> {
            try {
                new Mirror(
                                started.source,
                                started.target,
                                MirrorOptions.ALL,
                                1,
                                started.run,
                                _ -> {})
                        .run();
            } catch (SimCommand.Crash killed) {
                // It has no other end.
            }
        });
        source.sleeper.sleep(16_000);
        started.kill();
    }

    private Overview status() {
        return Overview.read(target.connect(), MirrorOptions.ALL, target.newRun(1_000));
    }

    private KindStatus erasures() {
        return status().kinds().stream()
                .filter(each -> each.id().equals("erasures"))
                .findFirst()
                .orElseThrow();
    }

    private List<String> verify() {
        SimCommand command = command();
        return new Verification(
                        command.source, command.target, MirrorOptions.ALL, command.run, _ -> {})
                .verify().stream().flatMap(each -> each.problems().stream()).toList();
    }

    private void promote() {
        SimCommand command = command();
        new Promotion(command.source, command.target, MirrorOptions.ALL, command.run, _ -> {})
                .promote(0, 2, false);
    }

    private void create(String topic, String policy) {
        var router = new Router(source.connect(), source.newRun(1_000));
        router.metadata();
        new Administration(router)
                .createTopic(topic, 1, 1, Map.of("cleanup.policy", policy), false);
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete", "compact"})
    void anErasureInEitherClusterIsNoDifference(String policy) {
        run(() -> {
            create("a", policy);
            primary.write("a");
            mirror();
            primary.erase("a", "key-2");
            standby.erase("a", "key-0");
            assertThat(verify()).isEmpty();

            mirror();

            assertThat(status().needsAttention()).isFalse();
            assertThat(erasures().state()).isEqualTo("current");
            assertThat(standby.valuesOf("a")).containsOnlyKeys(1L);
            assertThat(verify()).isEmpty();
        });
    }

    @Test
    void aPromotionAppliesAnOutstandingErasureAndKeepsLaterRecords() {
        run(() -> {
            primary.write("a");
            mirror();
            primary.write("a");
            primary.erase("a", "key-1");
            primary.write("a");

            promote();

            assertThat(standby.valuesOf("a")).containsOnlyKeys(0L, 2L, 3L, 5L, 6L, 7L, 8L);
        });
    }

    @Test
    void aCopyThatLagsIsErasedAsFarAsItHasCome() {
        run(() -> {
            primary.write("a");
            mirror();
            // The copy cannot reach this end, which the source does not even have yet.
            var keys = KeyDigests.of(List.of("key-1".getBytes(StandardCharsets.UTF_8)));
            propose("a", keys, List.of(new End(6, 0)));
            long currentMs = erasures().copiedUpToMs();

            mirror();

            assertThat(erasures().copiedUpToMs()).isEqualTo(currentMs);
            SimCommand command = command();
            ForcedPromotion.promote(command.target, MirrorOptions.ALL, command.run, _ -> {}, false);
            standby.write("a");
            source.sleeper.sleep(5_000);
            assertThat(standby.valuesOf("a")).containsOnlyKeys(0L, 2L, 3L, 4L, 5L);
        });
    }

    @Test
    void aForgottenErasureIsReportedUntilTheTopicIsCopiedAgain() {
        run(() -> {
            primary.write("a");
            mirror();
            primary.erase("a", "key-2");
            forgetErasures();

            mirror();

            assertThat(status().topics()).allMatch(each -> each.problems().isEmpty());
            assertThat(erasures().problems())
                    .singleElement()
                    .asString()
                    .contains("Topic a can have records", "Delete the topic");
            assertThat(verify())
                    .singleElement()
                    .asString()
                    .contains("still has the record at offset 2");
            assertThatThrownBy(this::promote).hasMessageContaining("forgot that erasure");

            standby.delete("a");
            mirror();

            assertThat(status().needsAttention()).isFalse();
            assertThat(standby.valuesOf("a")).containsOnlyKeys(0L, 1L);
            assertThat(target.image().erasures().all()).isEmpty();
        });
    }

    /** Large erasures of another topic displace the completed ones. */
    private void forgetErasures() {
        primary.write("b");
        UUID id = source.image().topic("a").id();
        while (source.image().erasures().forgottenSequence(id) == 0) {
            propose(
                    "b",
                    KeyDigests.of(List.of()),
                    Collections.nCopies(ErasureRequest.ENTRIES_MAX, new End(0, 0)));
        }
        primary.delete("b");
    }

    private void propose(String name, KeyDigests keys, List<End> ends) {
        var topic = new ErasedTopic(source.image().topic(name).id(), name, keys, ends);
        var request =
                new ErasureRequest(new UUID(1, random.nextLong()), "User:a", 1, List.of(topic));
        source.world
                .controllers()
                .propose(new ChangeErasures(List.of(request), List.of()), _ -> {});
        source.sleeper.sleep(3_000);
    }
}
