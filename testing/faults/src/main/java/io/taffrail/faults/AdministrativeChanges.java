package io.taffrail.faults;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Administrative changes during a fault: reassignments, some of which are cancelled, leader
 * elections, new topics and new partitions. They run one at a time, from {@link #begin} to {@link
 * #stopAndWait}.
 */
final class AdministrativeChanges {

    private static final int REPLICAS = 3;
    private static final int PARTITIONS_MAX = 4;
    private static final int ONE_IN = 5;
    private static final long POLL_NS = 200_000_000;
    private static final long MOVE_WITHIN_MS = 3_000;
    private static final long STEP_WITHIN_MS = 30_000;

    private final FaultTopicAdmin topics;
    private final AcknowledgedTopics createdTopics;
    private final String topic;
    private final int partitions;
    private final List<Integer> brokers;
    private final RandomGenerator random;
    private volatile boolean isRunning;
    private @Nullable Thread thread;
    private int moves;
    private int rejections;

    /**
     * @param topic the topic whose replicas are moved
     * @param createdTopics shared with the faults
     * @param brokers the candidate brokers, more than the replication factor
     */
    AdministrativeChanges(
            FaultTopicAdmin topics,
            String topic,
            int partitions,
            AcknowledgedTopics createdTopics,
            List<Integer> brokers,
            RandomGenerator random) {
        this.topics = topics;
        this.topic = topic;
        this.partitions = partitions;
        this.createdTopics = createdTopics;
        this.brokers = List.copyOf(brokers);
        this.random = random;
    }

    void begin() {
        isRunning = true;
        thread = Thread.ofPlatform().daemon().start(this::run);
    }

    /**
     * Stops starting changes, and waits for the current one.
     *
     * @throws IllegalStateException if the thread does not stop, or has stopped prematurely
     */
    void stopAndWait() throws InterruptedException {
        Thread running = Objects.requireNonNull(thread, "it was not begun");
        boolean wasAlive = running.isAlive();
        isRunning = false;
        running.join(STEP_WITHIN_MS);
        if (!wasAlive || running.isAlive()) {
            throw new IllegalStateException(
                    "the thread that moves the replicas of "
                            + topic
                            + (wasAlive ? " hangs" : " gave up"));
        }
        FaultCluster.await(
                "the replicas of " + topic + " to be moved",
                () -> !topics.isReassigning(topic::equals));
        System.err.printf(
                "%s: %d times other replicas, %d things refused%n", topic, moves, rejections);
    }

    /** Stops starting changes, and returns without waiting, because the cluster may not recover. */
    void abandon() {
        isRunning = false;
    }

    private void run() {
        while (isRunning) {
            try {
                step();
            } catch (IOException e) {
                // During a fault the cluster may reject a change, but it must keep those that it
                // has acknowledged.
                rejections++;
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private void step() throws IOException, InterruptedException {
        if (random.nextInt(ONE_IN) == 0) {
            createdTopics.createAndGrow(1 + random.nextInt(PARTITIONS_MAX));
        } else if (random.nextInt(ONE_IN) == 0) {
            topics.electPreferredLeaders(topic);
        } else {
            move();
        }
    }

    private void move() throws IOException, InterruptedException {
        List<Integer> order = new ArrayList<>(brokers);
        Collections.shuffle(order, random);
        int partition = random.nextInt(partitions);
        topics.reassign(topic, partition, order.subList(0, REPLICAS));
        moves++;
        if (random.nextInt(ONE_IN) == 0) {
            topics.cancelReassignment(topic, partition);
            return;
        }
        long untilNs = System.nanoTime() + MOVE_WITHIN_MS * 1_000_000;
        while (isRunning && System.nanoTime() < untilNs && topics.isReassigning(topic::equals)) {
            LockSupport.parkNanos(POLL_NS);
        }
    }
}
