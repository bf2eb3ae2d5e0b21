package io.taffrail.cli;

import io.taffrail.cli.command.CommandFailure;
import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/** Sends records with a Kafka producer. */
final class RecordSender implements ProduceSender {

    /**
     * The producer limits only bytes. It also keeps several objects for each record, and a million
     * short lines would keep the collector busier than the producer.
     */
    private static final int UNACKNOWLEDGED_MAX = 1 << 15;

    /** A full window can wait for a batch that is not full, and so for {@code linger.ms}. */
    private static final long FLUSH_AFTER_MS = 20;

    private final Semaphore window = new Semaphore(UNACKNOWLEDGED_MAX);
    private final KafkaProducer<byte[], byte[]> producer;
    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
    private volatile @Nullable RecordMetadata last;
    private long sent;

    RecordSender(Properties properties) {
        producer =
                new KafkaProducer<>(
                        properties, new ByteArraySerializer(), new ByteArraySerializer());
    }

    @Override
    public void send(ProducerRecord<byte[], byte[]> record) {
        try {
            awaitRoom();
            if (failure.get() == null) {
                producer.send(record, this::onCompletion);
                sent++;
            }
        } catch (KafkaException | IllegalStateException e) {
            // The producer was closed by a failure.
            failure.compareAndSet(null, e);
        }
        requireNoFailure();
    }

    private void awaitRoom() {
        try {
            while (!window.tryAcquire(FLUSH_AFTER_MS, TimeUnit.MILLISECONDS)) {
                producer.flush();
            }
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    private void onCompletion(@Nullable RecordMetadata metadata, @Nullable Exception failed) {
        if (failed == null) {
            acknowledged.incrementAndGet();
            last = metadata;
        } else if (failure.compareAndSet(null, failed)) {
            // Later records would be stored out of order, or retried until the delivery timeout.
            producer.close(Duration.ZERO);
        }
        window.release();
    }

    @Override
    public void finish() {
        producer.flush();
        requireNoFailure();
    }

    private void requireNoFailure() {
        Exception failed = failure.get();
        if (failed != null) {
            producer.close(Duration.ofSeconds(1));
            long unknown = sent - acknowledged.get() - 1;
            throw new CommandFailure(
                    "%s (%d records were appended%s)%s"
                            .formatted(
                                    failed.getMessage(),
                                    acknowledged.get(),
                                    unknown > 0
                                            ? "; "
                                                    + unknown
                                                    + " more were sent and not acknowledged"
                                            : "",
                                    failed instanceof TimeoutException
                                            ? " Run `taffrail doctor` to diagnose the connection."
                                            : ""));
        }
    }

    @Override
    public long acknowledged() {
        return acknowledged.get();
    }

    @Override
    public @Nullable RecordMetadata last() {
        return last;
    }

    @Override
    public void close() {
        producer.close();
    }
}
