package io.taffrail.systemtest.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.cluster.LocalCluster;
import io.taffrail.systemtest.cluster.SharedCluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Debezium delivers each row's final state while its worker, brokers and gateways are killed. */
@Tag("system")
@Tag("alone")
@Tag("swarm")
@Tag("clients")
@ExtendWith(SharedCluster.class)
class ChangesWhileNodesDieTest {

    private static final int ROWS = 20_000;
    private static final int ROUNDS = 5;
    private static final String PSQL = "psql -h 127.0.0.1 -p 5433 -U postgres -At -c ";

    @Test
    void eachRowsLastStateArrivesWhileTheWorkerABrokerAndAGatewayAreKilled(LocalCluster cluster)
            throws Exception {
        try (var example =
                Example.copy(
                        "change-data-capture", cluster.httpUrl(1), cluster.bootstrapServers())) {
            try {
                example.follow("./run", "PostgreSQL is at …");
                example.follow(
                        PSQL
                                + "\"insert into customers select id, 'customer', 'new' from generate_series(10, %d) id\""
                                        .formatted(ROWS + 9),
                        "INSERT 0 " + ROWS);
                for (int round = 1; round <= ROUNDS; round++) {
                    changeAllRowsWhileNodesDie(example, cluster, round);
                }
                assertTopicHasTheTable(example, cluster);
            } finally {
                example.run("./run stop; rm -r /tmp/shop-5433");
            }
        }
    }

    /** A process is killed as soon as the changes are made, while they are in flight. */
    private static void changeAllRowsWhileNodesDie(
            Example example, LocalCluster cluster, int round) {
        String broker = "broker-" + (1 + round % 3);
        String gateway = "gateway-" + (1 + round % 2);
        change(example, round, 0);
        // If no init process reaps it, the script would mistake the dead process for a running one.
        example.run("kill -9 $(<target/connect.pid); rm target/connect.pid");
        example.follow("./run", "PostgreSQL is at …");
        change(example, round, 1);
        cluster.run("kill", broker);
        cluster.run("kill", gateway);
        change(example, round, 2);
        cluster.run("start", broker);
        cluster.run("start", gateway);
        example.run(PSQL + "\"delete from customers where id = %d\"".formatted(9 + round));
    }

    private static void change(Example example, int round, int third) {
        String changed =
                example.run(
                        PSQL
                                + "\"update customers set city = 'city-%d' where id >= 10 and id %% 3 = %d\""
                                        .formatted(round, third));
        assertThat(changed).startsWith("UPDATE 6");
    }

    private static void assertTopicHasTheTable(Example example, LocalCluster cluster) {
        Map<String, String> rows = new HashMap<>();
        example.run(PSQL + "'select id, city from customers'")
                .lines()
                .forEach(row -> rows.put(row.split("\\|")[0], row.split("\\|")[1]));
        assertThat(rows).hasSize(3 + ROWS - ROUNDS);
        Map<String, String> seen = new HashMap<>();
        try (var topic = new FollowedTopic(cluster.bootstrapServers(), "shop.public.customers")) {
            await().atMost(Duration.ofMinutes(3))
                    .untilAsserted(() -> {
                        topic.read(change -> {
                            if (change.value() == null) {
                                seen.remove(change.key());
                            } else {
                                var row = FollowedTopic.json(change.value());
                                seen.put(change.key(), row.path("city").asString());
                            }
                        });
                        assertThat(seen.equals(rows))
                                .as("%d rows, and %d in the topic", rows.size(), seen.size())
                                .isTrue();
                    });
        }
    }
}
