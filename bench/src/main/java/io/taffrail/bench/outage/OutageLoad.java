package io.taffrail.bench.outage;

import io.taffrail.bench.LoadOptions;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.utils.Utils;

/**
 * Runs clients while the calling script takes nodes away. It prints one line for each command on
 * its input:
 *
 * <ul>
 *   <li>{@code settle} waits until every preferred replica leads, and prints the active controller.
 *   <li>{@code report} waits until every client has resumed, and prints the pauses since the
 *       previous report.
 * </ul>
 */
public final class OutageLoad {

    /** Every node leads one. */
    static final int PARTITIONS = 3;

    static final String HTTP_TOPIC = "posted";
    static final String HOOK_TOPIC = "delivered";
    static final String TABLE = "rows";
    static final String KAFKA_TOPIC = "produced";

    private static final short REPLICAS = 3;
    private static final int WAIT_S_MAX = 120;
    private static final long POLL_NS = 1_000_000_000;

    private OutageLoad() {}

    public static void main(String[] args) {
        try {
            run(
                    new LoadOptions(
                            args, "bootstrap", "clients", "url", "user", "config", "partitions"));
            System.exit(0);
        } catch (IOException | InterruptedException | ExecutionException | RuntimeException e) {
            System.err.println("the load has failed: " + e);
            System.exit(1);
        }
    }

    private static void run(LoadOptions options)
            throws IOException, InterruptedException, ExecutionException {
        Properties settings = Utils.loadProps(options.text("config"));
        settings.put("bootstrap.servers", options.text("bootstrap"));
        try (Admin admin = Admin.create(settings)) {
            admin.createTopics(
                            List.of(
                                    new NewTopic(HTTP_TOPIC, PARTITIONS, REPLICAS),
                                    new NewTopic(HOOK_TOPIC, PARTITIONS, REPLICAS),
                                    new NewTopic(KAFKA_TOPIC, PARTITIONS, REPLICAS),
                                    new NewTopic(TABLE, PARTITIONS, REPLICAS)
                                            .configs(Map.of("cleanup.policy", "compact")),
                                    new NewTopic("idle", options.count("partitions", 1), REPLICAS)))
                    .all()
                    .get();
            settle(admin);
            var pauses = new Pauses();
            if (options.text("clients").equals("http")) {
                new HttpUsers(options.text("url"), options.text("user"), pauses).start();
            } else {
                new KafkaUsers(options.text("bootstrap"), pauses).start();
            }
            for (String command; (command = IO.readln()) != null; ) {
                System.out.println(
                        command.equals("settle")
                                ? Integer.toString(settle(admin))
                                : report(pauses));
            }
        }
    }

    private static int settle(Admin admin) throws InterruptedException, ExecutionException {
        for (int second = 0; second < WAIT_S_MAX; second++) {
            LockSupport.parkNanos(POLL_NS);
            Set<String> names =
                    admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
            var partitions =
                    admin.describeTopics(names).allTopicNames().get().values().stream()
                            .flatMap(topic -> topic.partitions().stream())
                            .toList();
            if (partitions.stream().allMatch(each -> each.isr().size() == each.replicas().size())) {
                if (partitions.stream()
                        .allMatch(each -> each.replicas().getFirst().equals(each.leader()))) {
                    return admin.describeMetadataQuorum().quorumInfo().get().leaderId();
                }
                admin.electLeaders(ElectionType.PREFERRED, null).partitions().get();
            }
        }
        throw new IllegalStateException("the replicas are not in sync after " + WAIT_S_MAX + " s");
    }

    private static String report(Pauses pauses) {
        long startNs = System.nanoTime();
        for (int second = 0; second < WAIT_S_MAX; second++) {
            LockSupport.parkNanos(POLL_NS);
            if (pauses.waitingSince(startNs).isEmpty()) {
                return pauses.take();
            }
        }
        throw new IllegalStateException(
                pauses.waitingSince(startNs) + " did not resume within " + WAIT_S_MAX + " s");
    }
}
