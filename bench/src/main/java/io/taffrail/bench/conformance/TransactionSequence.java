package io.taffrail.bench.conformance;

import io.taffrail.bench.conformance.TransactionRequests.Identity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.jspecify.annotations.Nullable;

/**
 * The requests of one seed: two producers compete for a transactional id, use stale epochs, skip
 * steps and repeat requests. Two servers get the same requests as long as their results agree.
 */
final class TransactionSequence {

    /** The description of a request, and the error code or the data of its response. */
    record Step(String request, String result) {}

    private static final int ACTIONS = 24;

    private static final class Producer {
        final String name;

        /** Whether it uses transaction version 2 (KIP-890). */
        final boolean isV2;

        Identity current = Identity.NONE;
        Identity previous = Identity.NONE;
        @Nullable Runnable lastRequest;

        Producer(String name, boolean isV2) {
            this.name = name;
            this.isV2 = isV2;
        }

        void adopt(Identity next) {
            if (!next.equals(current)) {
                previous = current;
                current = next;
            }
        }
    }

    private final TransactionRequests requests;
    private final Random random;
    private final Map<Identity, int[]> sequences = new HashMap<>();
    private final List<Step> steps = new ArrayList<>();

    TransactionSequence(TransactionRequests requests, long seed) {
        this.requests = requests;
        this.random = new Random(new SplittableRandom(seed).nextLong());
    }

    /** Ends with no open transaction; the last step has the committed offsets. */
    List<Step> run() {
        var active = new Producer("A", random.nextBoolean());
        var other = new Producer("B", random.nextBoolean());
        for (int action = 1; action <= ACTIONS; action++) {
            if (chance(10)) {
                Producer former = active;
                active = other;
                other = former;
            }
            act(active, action);
        }
        init(new Producer("last", true), Identity.NONE);
        steps.add(new Step("offsets", requests.fetchOffsets(9, true)));
        return steps;
    }

    private void act(Producer producer, int value) {
        int kind = random.nextInt(100);
        int partition = random.nextInt(2);
        boolean isStale = chance(10) && !producer.previous.equals(Identity.NONE);
        Identity as = isStale ? producer.previous : producer.current;
        Runnable last = producer.lastRequest;
        if (as.equals(Identity.NONE) || kind < 7) {
            init(producer, Identity.NONE);
        } else if (kind < 13) {
            init(producer, as);
        } else if (kind < 14) {
            init(
                    producer,
                    chance(50) ? new Identity(as.id(), (short) -1) : new Identity(-1, as.epoch()));
        } else if (kind < 42) {
            produce(producer, as, partition, value);
        } else if (kind < 56) {
            commitInTransaction(producer, as, partition, value);
        } else if (kind < 78) {
            end(producer, as, chance(70));
        } else if (kind < 83) {
            int version = random.nextInt(2, 10);
            steps.add(
                    new Step(
                            "OffsetCommit v%d p%d=%d".formatted(version, partition, value),
                            error(requests.commit(version, partition, value)).name()));
        } else if (kind < 90 || last == null) {
            boolean isStable = random.nextBoolean();
            steps.add(
                    new Step(
                            "OffsetFetch stable=" + isStable,
                            requests.fetchOffsets(random.nextInt(8, 10), isStable)));
        } else {
            last.run();
            Step repeated = steps.removeLast();
            steps.add(new Step(repeated.request() + " retry", repeated.result()));
        }
    }

    private void init(Producer producer, Identity expected) {
        int version = random.nextInt(expected.equals(Identity.NONE) ? 0 : 3, 6);
        send(
                producer,
                expected,
                "InitProducerId v" + version,
                () -> {
                    requests.abortUnlessOwnedBy(expected);
                    AbstractResponse response = requests.init(version, expected);
                    if (response.data() instanceof InitProducerIdResponseData data
                            && data.errorCode() == 0) {
                        producer.adopt(new Identity(data.producerId(), data.producerEpoch()));
                    }
                    return response;
                });
    }

    private void produce(Producer producer, Identity as, int partition, int value) {
        if (!producer.isV2 && chance(85)) {
            int version = random.nextInt(4);
            send(
                    producer,
                    as,
                    "AddPartitionsToTxn v%d p%d".formatted(version, partition),
                    () -> requests.addPartition(version, as, partition));
        }
        int version = producer.isV2 ? 12 : random.nextInt(7, 12);
        int[] next = sequences.computeIfAbsent(as, _ -> new int[2]);
        int sequence = next[partition];
        send(
                producer,
                as,
                "Produce v%d p%d sequence=%d value=%d"
                        .formatted(version, partition, sequence, value),
                () -> {
                    if (producer.isV2 && next[partition] > sequence) {
                        // Kafka adds the partition for a duplicate too, and Taffrail does not.
                        requests.addPartition(3, as, partition);
                    }
                    AbstractResponse response =
                            requests.produce(version, as, partition, sequence, value);
                    if (error(response) == Errors.NONE) {
                        next[partition] = sequence + 1;
                    }
                    return response;
                });
    }

    private void commitInTransaction(Producer producer, Identity as, int partition, int offset) {
        if (!producer.isV2 && chance(85)) {
            int version = random.nextInt(5);
            send(
                    producer,
                    as,
                    "AddOffsetsToTxn v" + version,
                    () -> requests.addOffsets(version, as));
        }
        int version = producer.isV2 ? 5 : random.nextInt(5);
        send(
                producer,
                as,
                "TxnOffsetCommit v%d p%d=%d".formatted(version, partition, offset),
                () -> requests.commitInTransaction(version, as, partition, offset));
    }

    private void end(Producer producer, Identity as, boolean commits) {
        int version = producer.isV2 ? 5 : random.nextInt(5);
        send(
                producer,
                as,
                "EndTxn v" + version + (commits ? " commit" : " abort"),
                () -> {
                    AbstractResponse response = requests.end(version, as, commits);
                    if (producer.isV2
                            && response.data() instanceof EndTxnResponseData data
                            && data.errorCode() == 0) {
                        producer.adopt(new Identity(data.producerId(), data.producerEpoch()));
                    }
                    return response;
                });
    }

    private void send(
            Producer producer, Identity as, String what, Supplier<AbstractResponse> request) {
        Runnable once =
                () -> {
                    Identity before = producer.current;
                    Errors error = error(request.get());
                    String result =
                            producer.current.equals(before)
                                    ? error.name()
                                    : "epoch=" + producer.current.epoch();
                    steps.add(
                            new Step(
                                    "%s by %s epoch=%d".formatted(what, producer.name, as.epoch()),
                                    result));
                };
        producer.lastRequest = once;
        once.run();
    }

    private static Errors error(AbstractResponse response) {
        return response.errorCounts().keySet().stream()
                .filter(each -> each != Errors.NONE)
                .findFirst()
                .orElse(Errors.NONE);
    }

    private boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }
}
