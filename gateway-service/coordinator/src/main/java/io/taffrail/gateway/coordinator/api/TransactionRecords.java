package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.coordinator.CoordinatorRecordCodec;
import io.taffrail.gateway.coordinator.transaction.Transaction;
import io.taffrail.gateway.coordinator.transaction.TransactionStatus;
import io.taffrail.gateway.coordinator.transaction.TransactionWritten;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogKey;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogValue;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogValue.PartitionsSchema;
import org.jspecify.annotations.Nullable;

/**
 * The records of {@code __transaction_state}, in Kafka's schemas: TransactionLogKey (type 0) and
 * TransactionLogValue 0–1. Other record types are ignored.
 */
public final class TransactionRecords implements CoordinatorRecordCodec<TransactionWritten> {

    private static final short TYPE = 0;
    private static final short VALUE = 1;

    /** Kafka's transaction versions. */
    private static final short TRANSACTION_V2 = 2;

    private static final short TRANSACTION_V0 = 0;

    @Override
    public ByteBuffer key(TransactionWritten entry) {
        return MessageUtil.toCoordinatorTypePrefixedByteBuffer(
                new TransactionLogKey().setTransactionalId(entry.transactionalId()));
    }

    @Override
    public @Nullable ByteBuffer value(TransactionWritten entry) {
        Transaction value = entry.value();
        return value == null ? null : MessageUtil.toVersionPrefixedByteBuffer(VALUE, log(value));
    }

    private static TransactionLogValue log(Transaction value) {
        return new TransactionLogValue()
                .setProducerId(value.producerId())
                .setPreviousProducerId(value.previousProducerId())
                .setNextProducerId(value.nextProducerId())
                .setProducerEpoch(value.producerEpoch())
                .setTransactionTimeoutMs(value.timeoutMs())
                .setTransactionStatus(value.status().code())
                .setTransactionPartitions(
                        value.status() == TransactionStatus.EMPTY
                                ? null
                                : partitions(value.partitions()))
                .setTransactionLastUpdateTimestampMs(value.updatedMs())
                .setTransactionStartTimestampMs(value.startMs())
                .setClientTransactionVersion(
                        value.isEpochBumped() ? TRANSACTION_V2 : TRANSACTION_V0);
    }

    private static List<PartitionsSchema> partitions(Set<TopicPartition> all) {
        Map<String, PartitionsSchema> topics = new TreeMap<>();
        for (TopicPartition partition : all) {
            topics.computeIfAbsent(
                            partition.topic(), topic -> new PartitionsSchema().setTopic(topic))
                    .partitionIds()
                    .add(partition.partition());
        }
        return new ArrayList<>(topics.values());
    }

    @Override
    public @Nullable TransactionWritten read(ByteBuffer key, @Nullable ByteBuffer value) {
        if (key.getShort() != TYPE) {
            return null;
        }
        String id = new TransactionLogKey(new ByteBufferAccessor(key), TYPE).transactionalId();
        return new TransactionWritten(id, value == null ? null : transaction(id, value));
    }

    private static Transaction transaction(String id, ByteBuffer bytes) {
        short version = bytes.getShort();
        var value = new TransactionLogValue(new ByteBufferAccessor(bytes), version);
        Set<TopicPartition> partitions = new LinkedHashSet<>();
        if (value.transactionPartitions() != null) {
            for (PartitionsSchema topic : value.transactionPartitions()) {
                topic.partitionIds()
                        .forEach(each -> partitions.add(new TopicPartition(topic.topic(), each)));
            }
        }
        return new Transaction(
                id,
                value.producerId(),
                value.producerEpoch(),
                value.previousProducerId(),
                value.nextProducerId(),
                Transaction.NONE,
                value.transactionTimeoutMs(),
                TransactionStatus.of(value.transactionStatus()),
                partitions,
                value.transactionStartTimestampMs(),
                value.transactionLastUpdateTimestampMs(),
                value.clientTransactionVersion() == TRANSACTION_V2);
    }
}
