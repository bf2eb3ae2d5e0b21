package io.taffrail.systemtest.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.cluster.LocalCluster;
import io.taffrail.systemtest.cluster.SharedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs real clients concurrently in groups on a cluster of eight processes, while each gateway is
 * killed in turn. Whichever gateway coordinates a group, another must take over its state.
 */
@Tag("system")
@Tag("alone")
@Tag("swarm")
@Tag("failover")
@ExtendWith(SharedCluster.class)
class GroupClientsOnClusterTest {

    private static final Duration WAIT = Duration.ofSeconds(120);

    /** One client per library. The other clients use the same libraries. */
    private static final List<GroupClient> CLIENTS =
            List.of(
                    GroupClient.KCAT,
                    GroupClient.JAVA_CLASSIC,
                    GroupClient.JAVA_CONSUMER,
                    GroupClient.KAFKA_PYTHON,
                    GroupClient.KAFKAJS,
                    GroupClient.KAFKA_GO);

    /**
     * These clients bootstrap only from the gateways, and discover leaders and coordinators there.
     * kafka-python is excluded, because it cannot start while the first address that it tries does
     * not respond.
     */
    private static final Set<GroupClient> KNOW_GATEWAYS_ONLY =
            EnumSet.of(GroupClient.KCAT, GroupClient.JAVA_CONSUMER, GroupClient.KAFKAJS);

    private static LocalCluster cluster;
    private static Admin admin;

    /** One client's part of the test, with its current members. */
    private static final class Part implements AutoCloseable {
        private final GroupScenario scenario;

        /**
         * The coordinator's minimum session timeout for consumer groups is 45 s, too long for a
         * test to wait.
         */
        private final boolean hasLongSessions;

        private GroupProgram first;
        private GroupProgram second;
        private Map<TopicPartition, Long> committed = Map.of();

        private Part(GroupClient client) {
            hasLongSessions = client == GroupClient.JAVA_CONSUMER;
            String servers =
                    KNOW_GATEWAYS_ONLY.contains(client)
                            ? cluster.gatewayServers()
                            : cluster.bootstrapServers();
            scenario = new GroupScenario(client, servers, admin);
        }

        void twoMembersShare() throws Exception {
            scenario.createTopic(3);
            first = scenario.oneMemberReadsAllInOrder();
            second = scenario.aSecondMemberTakesHalf(first);
            awaitEverythingCommitted();
        }

        void goesOn() {
            scenario.produceToAll(first, second);
            awaitEverythingCommitted();
        }

        void membersComeAndGo() throws Exception {
            if (hasLongSessions) {
                second.stop();
            } else {
                scenario.whatAKilledMemberHeldMoves(first, second);
            }
            GroupProgram restarted = scenario.aRestartedMemberGoesOnWhereItWas(first);
            scenario.aResetGroupReplaysFromTheStart(restarted);
        }

        private void awaitEverythingCommitted() {
            await(scenario.group() + " commits")
                    .atMost(WAIT)
                    .untilAsserted(() -> {
                        Map<TopicPartition, Long> now = scenario.committed();
                        committed.forEach((partition, offset) ->
                                assertThat(now.get(partition))
                                        .as("%s goes back", partition)
                                        .isGreaterThanOrEqualTo(offset));
                        committed = now;
                        assertThat(now.values().stream().mapToLong(each -> each).sum())
                                .isEqualTo(scenario.produced());
                    });
        }

        @Override
        public void close() {
            scenario.close();
        }
    }

    /** A step that all parts run concurrently. */
    private interface Step {
        void of(Part part) throws Exception;
    }

    @BeforeAll
    static void up(LocalCluster shared) {
        GroupPrograms.install();
        cluster = shared;
        admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
    }

    @AfterAll
    static void down() {
        admin.close(Duration.ZERO);
    }

    @Test
    void membersContinueAndCommitsSurviveWhicheverGatewayIsKilled() throws Exception {
        List<Part> parts = CLIENTS.stream().map(Part::new).collect(Collectors.toList());
        try {
            each(parts, Part::twoMembersShare);
            for (String gateway : List.of("gateway-1", "gateway-2")) {
                cluster.run("kill", gateway);
                each(parts, Part::goesOn);
                cluster.run("up");
            }
            each(parts, Part::membersComeAndGo);
        } finally {
            parts.forEach(Part::close);
        }
    }

    private static void each(List<Part> parts, Step step) throws Exception {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> running = new ArrayList<>();
            for (Part part : parts) {
                running.add(
                        threads.submit(() -> {
                            step.of(part);
                            return null;
                        }));
            }
            for (Future<?> each : running) {
                each.get();
            }
        }
    }
}
