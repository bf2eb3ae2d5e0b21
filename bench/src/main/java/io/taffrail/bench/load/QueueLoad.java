package io.taffrail.bench.load;

import io.taffrail.bench.LoadOptions;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;

/**
 * Processes a topic with the share consumers of a new group, and prints {@code records_per_s=…}. A
 * record counts when its acknowledgement is confirmed, and the clock starts when every worker has
 * joined. With {@code --keys}, the group keeps the keys of {@link QueueJobs} in order, which is
 * verified.
 */
public final class QueueLoad {

    private static final Duration POLL = Duration.ofMillis(100);
    private static final long STALL_NS_MAX = 60_000_000_000L;

    private final LoadOptions options;
    private final int records;
    private final int keys;
    private final long jobNs;
    private final AtomicIntegerArray finishedByKey;
    private final AtomicLong confirmed = new AtomicLong();
    private final CyclicBarrier joined;

    private volatile @Nullable Exception failure;
    private volatile long startNs;
    private volatile long endNs;
    private volatile long uncounted;

    private QueueLoad(LoadOptions options) {
        this.options = options;
        records = options.count("records", 1);
        keys = options.count("keys", 0);
        jobNs = options.count("job-ms", 0) * 1_000_000L;
        finishedByKey = new AtomicIntegerArray(keys);
        joined =
                new CyclicBarrier(
                        options.count("workers", 1),
                        () -> {
                            uncounted = confirmed.get();
                            startNs = System.nanoTime();
                        });
    }

    public static void main(String[] args) throws ExecutionException, InterruptedException {
        new QueueLoad(
                        new LoadOptions(
                                args,
                                "bootstrap",
                                "topic",
                                "group",
                                "records",
                                "workers",
                                "batch",
                                "keys",
                                "job-ms"))
                .run();
    }

    private void run() throws ExecutionException, InterruptedException {
        configureGroup();
        var workers =
                new ExecutorCompletionService<Boolean>(
                        Executors.newThreadPerTaskExecutor(Thread.ofPlatform().daemon().factory()));
        for (int i = 0; i < joined.getParties(); i++) {
            var _ = workers.submit(this::work);
        }
        for (int i = 0; i < joined.getParties(); i++) {
            workers.take().get();
        }
        System.out.printf("records_per_s=%.0f%n", (records - uncounted) * 1e9 / (endNs - startNs));
    }

    private void configureGroup() throws ExecutionException, InterruptedException {
        List<AlterConfigOp> changes = new ArrayList<>();
        changes.add(set("share.auto.offset.reset", "earliest"));
        changes.add(set("share.partition.max.record.locks", "4000"));
        if (keys > 0) {
            changes.add(set("share.ordering", "key"));
        }
        var group = new ConfigResource(ConfigResource.Type.GROUP, options.text("group"));
        try (var admin = Admin.create(Map.of("bootstrap.servers", options.text("bootstrap")))) {
            admin.incrementalAlterConfigs(Map.of(group, changes)).all().get();
        }
    }

    private static AlterConfigOp set(String name, String value) {
        return new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
    }

    private boolean work() throws InterruptedException, BrokenBarrierException {
        Map<String, Object> settings =
                Map.of(
                        "bootstrap.servers", options.text("bootstrap"),
                        "group.id", options.text("group"),
                        "max.poll.records", options.count("batch", 500),
                        "share.acquire.mode", jobNs > 0 ? "record_limit" : "batch_optimized");
        var bytes = new ByteArrayDeserializer();
        try (var consumer = new KafkaShareConsumer<>(settings, bytes, bytes)) {
            consumer.subscribe(List.of(options.text("topic")));
            consumer.setAcknowledgementCommitCallback(this::onConfirmed);
            processBatch(consumer);
            // A worker that waits must hold no locks.
            consumer.commitSync();
            joined.await();
            while (confirmed.get() < records) {
                processBatch(consumer);
            }
        }
        return true;
    }

    /** Returns after one batch, or when the other workers have finished. */
    private void processBatch(KafkaShareConsumer<byte[], byte[]> consumer) {
        long deadlineNs = System.nanoTime() + STALL_NS_MAX;
        var polled = consumer.poll(POLL);
        while (polled.isEmpty() && confirmed.get() < records) {
            if (failure != null || System.nanoTime() > deadlineNs) {
                throw new IllegalStateException(
                        "stopped at " + confirmed + " of " + records, failure);
            }
            polled = consumer.poll(POLL);
        }
        polled.forEach(record -> process(record.value()));
    }

    /** Each poll acknowledges the records of the previous one. */
    private void onConfirmed(
            Map<TopicIdPartition, Set<Long>> offsets, @Nullable Exception failure) {
        if (failure != null) {
            this.failure = failure;
            return;
        }
        int count = offsets.values().stream().mapToInt(Set::size).sum();
        long total = confirmed.addAndGet(count);
        if (total >= records && total - count < records) {
            endNs = System.nanoTime();
        }
    }

    private void process(byte[] value) {
        if (jobNs > 0) {
            long dueNs = System.nanoTime() + jobNs;
            for (long leftNs = jobNs; leftNs > 0; leftNs = dueNs - System.nanoTime()) {
                LockSupport.parkNanos(leftNs);
            }
        }
        if (keys > 0) {
            int job = ByteBuffer.wrap(value).getInt();
            if (finishedByKey.getAndIncrement(job % keys) != job / keys) {
                throw new IllegalStateException("job " + job + " is out of order");
            }
        }
    }
}
