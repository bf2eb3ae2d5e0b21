package io.taffrail.bench.faults;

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
 * #settle}.
 */
final class AdministrativeChanges {

    private static final int REPLICAS = 3;
    private static final int PARTITIONS_MAX = 4;
    private static final int ONE_IN = 5;
    private static final long LOOK_NS = 200_000_000;
    private static final long MOVE_WITHIN_MS = 3_000;
    private static final long STEP_WITHIN_MS = 30_000;

    private final Topics topics;
    private final AcknowledgedTopics promises;
    private final String topic;
    private final int partitions;
    private final List<Integer> brokers;
    private final RandomGenerator chance;
    private volatile boolean isOn;
    private @Nullable Thread thread;
    private int moves;
    private int refusals;

    /**
     * @param topic the topic whose replicas are moved
     * @param promises shared with the faults
     * @param brokers the candidate brokers, more than the replication factor
     */
    AdministrativeChanges(
            Topics topics,
            String topic,
            int partitions,
            AcknowledgedTopics promises,
            List<Integer> brokers,
            RandomGenerator chance) {
        this.topics = topics;
        this.topic = topic;
        this.partitions = partitions;
        this.promises = promises;
        this.brokers = List.copyOf(brokers);
        this.chance = chance;
    }

    void begin() {
        isOn = true;
        thread = Thread.ofPlatform().daemon().start(this::run);
    }

    /**
     * Stops starting changes, and waits for the current one.
     * @throws IllegalStateException if the thread does not stop, or has stopped prematurely
     */
    void settle() throws InterruptedException {
        Thread running = Objects.requireNonNull(thread, "it was not begun");
        boolean hasGoneOn = running.isAlive();
        isOn = false;
        running.join(STEP_WITHIN_MS);
        if (!hasGoneOn || running.isAlive()) {
            throw new IllegalStateException(
                    "the thread that moves the replicas of "
                            + topic
                            + (hasGoneOn ? " hangs" : " gave up"));
        }
        FaultCluster.await(
                "the replicas of " + topic + " to be moved", () -> !topics.isMoving(topic::equals));
        System.err.printf(
                "%s: %d times other replicas, %d things refused%n", topic, moves, refusals);
    }

    /** Stops starting changes, and returns without waiting, because the cluster may not recover. */
    void abandon() {
        isOn = false;
    }

    private void run() {
        while (isOn) {
            try {
                step();
            } catch (IOException e) {
                // During a fault the cluster may reject a change, but it must keep those that it
                // has acknowledged.
                refusals++;
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private void step() throws IOException, InterruptedException {
        if (chance.nextInt(ONE_IN) == 0) {
            promises.askForMore(1 + chance.nextInt(PARTITIONS_MAX));
        } else if (chance.nextInt(ONE_IN) == 0) {
            topics.askForPreferred(topic);
        } else {
            move();
        }
    }

    private void move() throws IOException, InterruptedException {
        List<Integer> order = new ArrayList<>(brokers);
        Collections.shuffle(order, chance);
        int partition = chance.nextInt(partitions);
        topics.reassign(topic, partition, order.subList(0, REPLICAS));
        moves++;
        if (chance.nextInt(ONE_IN) == 0) {
            topics.stayAsItWas(topic, partition);
            return;
        }
        long untilNs = System.nanoTime() + MOVE_WITHIN_MS * 1_000_000;
        while (isOn && System.nanoTime() < untilNs && topics.isMoving(topic::equals)) {
            LockSupport.parkNanos(LOOK_NS);
        }
    }
}
