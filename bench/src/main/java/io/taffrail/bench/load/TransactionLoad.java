package io.taffrail.bench.load;

import io.taffrail.bench.LoadOptions;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Histogram;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * A transactional producer that writes continuously and commits at an interval. With {@code
 * --commit-ms 0} each transaction has one record. Prints {@code records_per_s=…
 * transactions_per_s=… commit_p50_ms=… commit_p99_ms=…}.
 */
public final class TransactionLoad {

    private static final long MAX_COMMIT_US = 60_000_000;

    private final KafkaProducer<byte[], byte[]> producer;
    private final String topic;
    private final byte[] value;
    private final long commitNs;
    private final AtomicLong failed = new AtomicLong();

    private TransactionLoad(KafkaProducer<byte[], byte[]> producer, LoadOptions options) {
        this.producer = producer;
        this.topic = options.text("topic");
        this.value = new byte[options.count("bytes", 1_000)];
        this.commitNs = Long.parseLong(options.text("commit-ms", "100")) * 1_000_000;
    }

    public static void main(String[] args) {
        var options =
                new LoadOptions(
                        args,
                        "bootstrap",
                        "topic",
                        "id",
                        "bytes",
                        "commit-ms",
                        "warm-up-seconds",
                        "seconds");
        Map<String, Object> settings =
                Map.of(
                        ProducerConfig.BOOTSTRAP_SERVERS_CONFIG,
                        options.text("bootstrap"),
                        ProducerConfig.TRANSACTIONAL_ID_CONFIG,
                        options.text("id"));
        try (var producer =
                new KafkaProducer<>(
                        settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.initTransactions();
            var load = new TransactionLoad(producer, options);
            load.run(options.count("warm-up-seconds", 3));
            load.print(options.count("seconds", 10));
        }
    }

    private record Done(long records, double seconds, Histogram commitsUs) {}

    private void print(int seconds) {
        Done done = run(seconds);
        System.out.printf(
                "records_per_s=%.0f transactions_per_s=%.1f commit_p50_ms=%.3f commit_p99_ms=%.3f%n",
                done.records() / done.seconds(),
                done.commitsUs().getTotalCount() / done.seconds(),
                done.commitsUs().getValueAtPercentile(50) / 1e3,
                done.commitsUs().getValueAtPercentile(99) / 1e3);
    }

    private Done run(int seconds) {
        var commitsUs = new Histogram(MAX_COMMIT_US, 3);
        long beganNs = System.nanoTime();
        long untilNs = beganNs + seconds * 1_000_000_000L;
        long records = 0;
        while (System.nanoTime() < untilNs) {
            producer.beginTransaction();
            long commitAtNs = System.nanoTime() + commitNs;
            do {
                producer.send(
                        new ProducerRecord<>(topic, value),
                        (_, failure) -> {
                            if (failure != null) {
                                failed.incrementAndGet();
                            }
                        });
                records++;
            } while (System.nanoTime() < commitAtNs);
            // In-flight records count towards throughput, not commit latency.
            producer.flush();
            long committingNs = System.nanoTime();
            producer.commitTransaction();
            commitsUs.recordValue((System.nanoTime() - committingNs) / 1_000);
        }
        if (failed.get() > 0) {
            throw new IllegalStateException(failed + " records were not accepted");
        }
        return new Done(records, (System.nanoTime() - beganNs) / 1e9, commitsUs);
    }
}
