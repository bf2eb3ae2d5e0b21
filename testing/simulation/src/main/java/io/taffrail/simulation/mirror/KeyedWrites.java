package io.taffrail.simulation.mirror;

import io.taffrail.copy.kafka.Administration;
import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.run.CopyException;
import io.taffrail.kernel.metadata.IdempotencyTopic;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.simulation.backup.Site;
import io.taffrail.simulation.cluster.Violation;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * Writes records with idempotency keys to the source. Each key is the offset that the target must
 * have reached before it gets that key.
 */
final class KeyedWrites {

    static final String TOPIC = "keyed";

    private static final long OUTCOME_MS = 5_000;
    private static final long EXPIRED_MS = 30 * IdempotencyTopic.RETENTION_MS;

    private final Router router;
    private final Logs logs;
    private final Site source;
    private final Set<Long> acknowledged = new TreeSet<>();

    KeyedWrites(Site source) {
        this.source = source;
        this.router = new Router(source.connect(), source.newRun(1_000));
        this.logs = new Logs(router);
    }

    void createTopics() {
        router.metadata();
        new Administration(router).createTopic(TOPIC, 1, 3, Map.of(), false);
        new Administration(router).createTopic(IdempotencyTopic.NAME, 3, 3, Map.of(), false);
        router.metadata();
    }

    void write() {
        write(false);
    }

    /** Requires a healthy cluster. It also has a claim that expired while its owner was down. */
    void writeWithClaim() {
        var expired = new BatchWriter(Compression.NONE, Integer.MAX_VALUE);
        byte[] id = new byte[IdempotencyTopic.CLAIM_KEY_BYTES];
        expired.append(source.clock.nowMs() - EXPIRED_MS, id, new byte[1], List.of());
        logs.appendCopy(partitionsOf(IdempotencyTopic.NAME).getFirst(), expired.build());
        write(true);
    }

    private void write(boolean isClaimed) {
        try {
            PartitionRef partition = partitionsOf(TOPIC).getFirst();
            logs.append(partition, batch(new byte[1]));
            long endOffset = logs.highWatermark(partition);
            PartitionRef keys = partitionsOf(IdempotencyTopic.NAME).get((int) (endOffset % 3));
            byte[] key = ByteBuffer.allocate(16).putLong(Long.BYTES, endOffset).array();
            if (isClaimed) {
                claim(keys, key);
            } else {
                logs.appendCopy(keys, batch(key));
            }
            acknowledged.add(endOffset);
        } catch (CopyException unavailable) {
            // The request may or may not have been written.
        }
    }

    /** The key's entry comes seconds later, as after the failure of its gateway. */
    private void claim(PartitionRef keys, byte[] key) {
        byte[] id =
                Arrays.copyOfRange(key, key.length - IdempotencyTopic.CLAIM_KEY_BYTES, key.length);
        logs.appendCopy(keys, batch(id));
        var outcome = new BatchWriter(Compression.NONE, Integer.MAX_VALUE);
        outcome.append(source.clock.nowMs(), key, new byte[1], List.of());
        outcome.append(source.clock.nowMs(), id, null, List.of());
        source.start(() -> {
            source.sleeper.sleep(OUTCOME_MS);
            var successor = new Router(source.connect(), source.newRun(1_000));
            successor.metadata();
            new Logs(successor).appendCopy(keys, outcome.build());
        });
    }

    private ByteBuffer batch(byte[] key) {
        var batch = new BatchWriter(Compression.NONE, Integer.MAX_VALUE);
        batch.append(source.clock.nowMs(), key, new byte[1], List.of());
        return batch.build();
    }

    private List<PartitionRef> partitionsOf(String topic) {
        return PartitionRef.allOf(Objects.requireNonNull(router.image().topic(topic)));
    }

    static List<Long> keysIn(MemoryRecords records) {
        List<Long> keys = new ArrayList<>();
        records.records()
                .forEach(record ->
                        keys.add(record.key().getLong(record.key().position() + Long.BYTES)));
        return keys;
    }

    void requireAllIn(Set<Long> copied) {
        Set<Long> missing = new TreeSet<>(acknowledged);
        missing.removeAll(copied);
        Violation.require(missing.isEmpty(), "the target lacks the idempotency keys " + missing);
    }
}
