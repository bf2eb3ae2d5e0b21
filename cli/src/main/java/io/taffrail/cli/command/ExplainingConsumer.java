package io.taffrail.cli.command;

import io.taffrail.copy.kafka.StorageProblems;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;

/** Kafka's consumer, whose errors and waits name the object that a broker cannot download. */
public final class ExplainingConsumer extends KafkaConsumer<byte[], byte[]> {
    private static final long SILENCE_NS = Duration.ofSeconds(5).toNanos();

    /** Each takes a connection and a request. */
    private static final int CHECKED_PARTITIONS_MAX = 4;

    private final Properties settings;
    private long activeNs = System.nanoTime();
    private boolean isSilenceChecked;

    public ExplainingConsumer(Properties settings) {
        super(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        this.settings = settings;
    }

    /** Whether a poll has failed because the broker cannot read this partition's next records. */
    public static boolean isUnreadable(KafkaException failure, TopicPartition partition) {
        // The exception has neither a class of its own nor a field for the partition.
        String message = String.valueOf(failure.getMessage());
        return message.contains("corrupt message") && message.endsWith(" " + partition);
    }

    @Override
    public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
        ConsumerRecords<byte[], byte[]> records;
        try {
            records = super.poll(timeout);
        } catch (KafkaException e) {
            throw assignment().stream()
                    .filter(each -> isUnreadable(e, each))
                    .flatMap(each -> atPosition(each).stream())
                    .findFirst()
                    .<RuntimeException>map(CommandFailure::new)
                    .orElse(e);
        }
        if (!records.isEmpty()) {
            activeNs = System.nanoTime();
            isSilenceChecked = false;
        } else if (!isSilenceChecked && System.nanoTime() - activeNs > SILENCE_NS) {
            isSilenceChecked = true;
            assignment().stream()
                    .filter(each -> !paused().contains(each) && currentLag(each).orElse(1) > 0)
                    .limit(CHECKED_PARTITIONS_MAX)
                    .flatMap(each -> atPosition(each).stream())
                    .findFirst()
                    .ifPresent(why -> System.err.println("taffrail: " + why + " Retrying."));
        }
        return records;
    }

    @Override
    public Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(
            Map<TopicPartition, Long> times) {
        try {
            return super.offsetsForTimes(times);
        } catch (TimeoutException e) {
            throw times.entrySet().stream()
                    .limit(CHECKED_PARTITIONS_MAX)
                    .flatMap(each ->
                            explain(each.getKey(), leader -> leader.atTime(each.getValue()))
                                    .stream())
                    .findFirst()
                    .<RuntimeException>map(CommandFailure::new)
                    .orElse(e);
        }
    }

    private Optional<String> atPosition(TopicPartition partition) {
        return explain(
                partition, leader -> leader.atOffset(position(partition, Duration.ofSeconds(1))));
    }

    private Optional<String> explain(
            TopicPartition partition, Function<StorageProblems, @Nullable String> query) {
        try {
            return partitionsFor(partition.topic(), Duration.ofSeconds(1)).stream()
                    .filter(each -> each.partition() == partition.partition())
                    .map(PartitionInfo::leader)
                    .filter(Objects::nonNull)
                    .filter(leader -> !leader.isEmpty())
                    .findFirst()
                    .map(leader -> query.apply(problemsAt(leader, partition)))
                    .map(why -> "Cannot read %s: %s.".formatted(partition, why));
        } catch (TimeoutException e) {
            return Optional.empty();
        }
    }

    private StorageProblems problemsAt(Node leader, TopicPartition partition) {
        return new StorageProblems(
                settings, leader.host(), leader.port(), partition.topic(), partition.partition());
    }
}
