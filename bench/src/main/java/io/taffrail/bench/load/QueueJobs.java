package io.taffrail.bench.load;

import io.taffrail.bench.LoadOptions;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.IntegerSerializer;

/** Writes numbered jobs for {@link QueueLoad}. Job n has the key n modulo the number of keys. */
public final class QueueJobs {

    static final int JOB_BYTES = 100;

    private QueueJobs() {}

    public static void main(String[] args) {
        var options = new LoadOptions(args, "bootstrap", "topic", "records", "keys");
        String topic = options.text("topic");
        int records = options.count("records", 1);
        int keys = options.count("keys", 1);
        var written = new AtomicInteger();
        Map<String, Object> settings = Map.of("bootstrap.servers", options.text("bootstrap"));
        try (var producer =
                new KafkaProducer<>(settings, new IntegerSerializer(), new ByteArraySerializer())) {
            for (int job = 0; job < records; job++) {
                byte[] value = ByteBuffer.allocate(JOB_BYTES).putInt(job).array();
                var _ =
                        producer.send(
                                new ProducerRecord<>(topic, job % keys, value),
                                (_, failure) -> written.addAndGet(failure == null ? 1 : 0));
            }
        }
        if (written.get() != records) {
            throw new IllegalStateException(written + " of " + records + " jobs were written");
        }
    }
}
