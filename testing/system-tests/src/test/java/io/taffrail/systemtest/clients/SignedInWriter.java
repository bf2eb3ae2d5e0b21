package io.taffrail.systemtest.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/** A user who writes one record at a time until a write fails. */
final class SignedInWriter implements AutoCloseable {

    private static final Duration SOON = Duration.ofSeconds(30);

    private final Map<Long, String> acknowledged = new ConcurrentSkipListMap<>();
    private final KafkaProducer<String, String> producer;
    private final Thread thread;
    private volatile boolean isStopped;
    private volatile long acknowledgedNs;
    private volatile @Nullable Throwable failure;

    /**
     * @param settings the settings of an authenticating client
     */
    SignedInWriter(Map<String, Object> settings, String topic, String user) {
        settings.put("request.timeout.ms", 3_000);
        settings.put("delivery.timeout.ms", 4_000);
        producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        thread = Thread.ofPlatform().name(user).start(() -> write(topic, user));
    }

    private void write(String topic, String user) {
        try {
            for (int i = 0; !isStopped; i++) {
                String value = user + "-" + i;
                long offset = producer.send(new ProducerRecord<>(topic, value)).get().offset();
                acknowledgedNs = System.nanoTime();
                acknowledged.put(offset, value);
            }
        } catch (ExecutionException e) {
            failure = e.getCause();
        } catch (InterruptedException | RuntimeException e) {
            failure = e;
        }
    }

    void awaitMore() {
        int before = acknowledged.size();
        await().atMost(SOON)
                .until(() -> {
                    assertThat(failure).isNull();
                    return acknowledged.size() >= before + 20;
                });
    }

    /** Waits until a write fails, and returns the reason. */
    Throwable awaitEnd() {
        return await().atMost(SOON).until(() -> failure, end -> end != null);
    }

    /** How long after that time a record was still accepted. */
    Duration wroteOnAfter(long ns) {
        return Duration.ofNanos(Math.max(0, acknowledgedNs - ns));
    }

    /** The value at each acknowledged offset. */
    Map<Long, String> acknowledged() {
        return acknowledged;
    }

    void stop() throws InterruptedException {
        isStopped = true;
        thread.join(TimeUnit.SECONDS.toMillis(SOON.toSeconds()));
    }

    @Override
    public void close() {
        isStopped = true;
        producer.close(Duration.ZERO);
    }
}
