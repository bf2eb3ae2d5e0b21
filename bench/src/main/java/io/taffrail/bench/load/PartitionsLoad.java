package io.taffrail.bench.load;

import io.taffrail.bench.LoadOptions;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * Creates many partitions, and measures how long a cluster takes until all of them reach a given
 * state. Prints {@code what=… partitions=… seconds=…}.
 *
 * <ul>
 *   <li>{@code --action create}: all are created, have a leader and have every replica in sync
 *   <li>{@code --action insync}: all have a leader and every replica in sync; timed from the start
 *       of this process, which may precede the cluster's
 *   <li>{@code --action kill --pid P --broker N}: kills that process; all have another leader
 * </ul>
 */
public final class PartitionsLoad {

    private static final long POLL_NS = 20_000_000;
    private static final long GIVE_UP_NS = 240_000_000_000L;

    private final int topics;
    private final int partitionsEach;
    private final short replicas;

    private PartitionsLoad(LoadOptions options) {
        this.topics = options.count("topics", 10);
        this.partitionsEach = options.count("partitions", 1_000);
        this.replicas = (short) options.count("replicas", 3);
    }

    public static void main(String[] args) throws Exception {
        var options =
                new LoadOptions(
                        args,
                        "bootstrap",
                        "action",
                        "topics",
                        "partitions",
                        "replicas",
                        "broker",
                        "pid");
        var load = new PartitionsLoad(options);
        String action = options.text("action");
        Map<String, Object> settings =
                Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, options.text("bootstrap"));
        try (Admin admin = Admin.create(settings)) {
            // Connect and load the client's classes before timing starts.
            load.connect(admin);
            long startNs = System.nanoTime();
            switch (action) {
                case "create" -> load.create(admin);
                case "insync" -> {
                    long uptimeMs = ManagementFactory.getRuntimeMXBean().getUptime();
                    startNs = System.nanoTime() - uptimeMs * 1_000_000L;
                    load.await(admin, load::isInSync);
                }
                case "kill" -> {
                    int broker = options.count("broker", 1);
                    load.await(admin, load::hasLeader);
                    startNs = System.nanoTime();
                    kill(options.count("pid", 0));
                    load.await(admin, each -> load.hasLeader(each) && !isLedBy(each, broker));
                }
                default ->
                        throw new IllegalArgumentException(
                                "--action is create, insync or kill, not " + action);
            }
            System.out.printf(
                    "what=%s partitions=%d seconds=%.2f%n",
                    action, load.topics * load.partitionsEach, (System.nanoTime() - startNs) / 1e9);
        }
    }

    private void connect(Admin admin) throws InterruptedException {
        long giveUpNs = System.nanoTime() + GIVE_UP_NS;
        while (System.nanoTime() < giveUpNs) {
            try {
                admin.describeCluster().nodes().get(10, TimeUnit.SECONDS);
                return;
            } catch (ExecutionException | TimeoutException e) {
                // The cluster is starting.
                LockSupport.parkNanos(POLL_NS);
            }
        }
        throw new IllegalStateException("no broker answers: is the cluster up?");
    }

    private static void kill(long pid) {
        boolean isKilled = ProcessHandle.of(pid).map(ProcessHandle::destroyForcibly).orElse(false);
        if (!isKilled) {
            throw new IllegalArgumentException(
                    "--pid " + pid + " is not the id of a running process");
        }
    }

    private void create(Admin admin) throws InterruptedException, ExecutionException {
        // One topic at a time, so that each request completes within its timeout.
        for (String name : names()) {
            admin.createTopics(List.of(new NewTopic(name, partitionsEach, replicas))).all().get();
        }
        await(admin, this::isInSync);
    }

    private List<String> names() {
        List<String> names = new ArrayList<>(topics);
        for (int i = 0; i < topics; i++) {
            names.add("many-" + i);
        }
        return names;
    }

    private boolean hasLeader(TopicPartitionInfo partition) {
        Node leader = partition.leader();
        return leader != null && !leader.isEmpty();
    }

    private static boolean isLedBy(TopicPartitionInfo partition, int broker) {
        Node leader = partition.leader();
        return leader != null && leader.id() == broker;
    }

    private boolean isInSync(TopicPartitionInfo partition) {
        return hasLeader(partition) && partition.isr().size() == replicas;
    }

    /** A topic that has reached the state is not queried again, which keeps polling cheap. */
    private void await(Admin admin, Predicate<TopicPartitionInfo> wanted)
            throws InterruptedException {
        long giveUpNs = System.nanoTime() + GIVE_UP_NS;
        List<String> missing = names();
        while (!missing.isEmpty()) {
            if (System.nanoTime() > giveUpNs) {
                throw new IllegalStateException("gave up; not as wanted: " + missing);
            }
            String first = missing.getFirst();
            if (allPartitionsMatch(admin, first, wanted)) {
                missing.removeFirst();
            } else {
                LockSupport.parkNanos(POLL_NS);
            }
        }
    }

    private boolean allPartitionsMatch(
            Admin admin, String topic, Predicate<TopicPartitionInfo> wanted)
            throws InterruptedException {
        try {
            TopicDescription found =
                    admin.describeTopics(Set.of(topic))
                            .allTopicNames()
                            .get(10, TimeUnit.SECONDS)
                            .get(topic);
            return found != null
                    && found.partitions().size() == partitionsEach
                    && found.partitions().stream().allMatch(wanted);
        } catch (ExecutionException | TimeoutException e) {
            // The request may have gone to the killed broker.
            return false;
        }
    }
}
