package io.taffrail.faults;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * The roles of the nodes when a fault begins, and the actions that faults consist of.
 *
 * @param partition the partition that the leader and follower roles refer to
 * @param createdTopics the topics that are created during a fault
 * @param random the source of all random choices
 */
record FaultContext(
        FaultCluster cluster,
        RecordedLoad load,
        int partition,
        Node leader,
        Node follower,
        Node controller,
        Node gateway,
        Disks disks,
        AcknowledgedTopics createdTopics,
        RandomGenerator random) {

    private static final int DETECTION_S = 4;

    /**
     * Assigns the roles. If possible, the follower is a broker that leads no partition of the
     * topic.
     */
    static FaultContext of(
            FaultCluster cluster,
            RecordedLoad load,
            Disks disks,
            AcknowledgedTopics createdTopics,
            RandomGenerator random) {
        List<TopicPartitionInfo> partitions = cluster.topics().awaitLeaders(load.topic().name());
        TopicPartitionInfo partition = any(partitions, random);
        int leader = partition.leader().id();
        Set<Integer> leaders =
                partitions.stream().map(each -> each.leader().id()).collect(Collectors.toSet());
        List<Node> followers =
                partition.replicas().stream()
                        .filter(each -> each.id() != leader)
                        .map(each -> cluster.broker(each.id()))
                        .toList();
        List<Node> idle =
                followers.stream().filter(each -> !leaders.contains(each.number())).toList();
        return new FaultContext(
                cluster,
                load,
                partition.partition(),
                cluster.broker(leader),
                any(idle.isEmpty() ? followers : idle, random),
                cluster.activeController(),
                any(cluster.nodes("gateway"), random),
                disks,
                createdTopics,
                random);
    }

    /** Assigns the roles again, after they may have moved. */
    FaultContext current() {
        return of(cluster, load, disks, createdTopics, random);
    }

    String topic() {
        return load.topic().name();
    }

    static <T> T any(List<T> all, RandomGenerator random) {
        return all.get(random.nextInt(all.size()));
    }

    /** Such as {@code leader broker-1 of partition 0, follower broker-2 …}. */
    String roles() {
        return "leader %s of partition %d, follower %s, active %s, gateway %s"
                .formatted(
                        leader.name(),
                        partition,
                        follower.name(),
                        controller.name(),
                        gateway.name());
    }

    void kill(List<Node> nodes) throws IOException, InterruptedException {
        for (Node each : nodes) {
            each.signal("KILL");
        }
        for (Node each : nodes) {
            FaultCluster.await(each.name() + " to go", () -> each.handle().isEmpty());
        }
    }

    /** Kills the nodes, and restarts them after a delay. */
    void killAndRestart(List<Node> nodes) throws IOException, InterruptedException {
        kill(nodes);
        sleep(DETECTION_S);
        for (Node each : nodes) {
            each.start();
        }
    }

    /** Stops the node gracefully, as an operator would. */
    void stopGracefully(Node node) throws IOException, InterruptedException {
        node.signal("TERM");
        FaultCluster.await(node.name() + " to stop", () -> node.handle().isEmpty());
    }

    void pause(Node node, int seconds) throws IOException, InterruptedException {
        node.signal("STOP");
        sleep(seconds);
        node.signal("CONT");
    }

    /** Suspends the node's process with SIGSTOP, and restarts the node after a delay. */
    void stopProcess(Node node) throws IOException, InterruptedException {
        node.stopProcess();
        sleep(DETECTION_S);
        FaultCluster.await(node.name() + " to be ended", () -> node.handle().isEmpty());
        node.start();
    }

    void disconnect(Node one, Node other) throws IOException, InterruptedException {
        cluster.network().drop(one.name(), other.name());
        cluster.network().drop(other.name(), one.name());
    }

    void heal() throws IOException, InterruptedException {
        for (Node each : cluster.nodes()) {
            cluster.network().heal(each.name());
        }
    }

    void sleep(int seconds) {
        Clients.sleep(seconds * 1_000_000_000L);
    }

    /** Waits until the other nodes have noticed a failure and all writers have continued. */
    void keepDown() {
        long untilNs = System.nanoTime() + DETECTION_S * 1_000_000_000L;
        load.checkWritable();
        Clients.sleep(untilNs - System.nanoTime());
    }

    /**
     * Waits or not, at random, so that the next step runs after or before the other nodes have
     * detected the failure.
     */
    void maybeSleep() {
        if (random.nextBoolean()) {
            sleep(DETECTION_S);
        }
    }
}
