package io.taffrail.gateway.admin;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.taffrail.gateway.admin.Resources.Metadata;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The resources for transactions. They are not in Confluent's API, but follow its conventions. */
final class TransactionResources {

    private TransactionResources() {}

    /**
     * The latest transaction of a transactional id. Fields that apply only to an open transaction
     * are otherwise null.
     *
     * @param state such as ONGOING or COMPLETE_COMMIT
     * @param startedAt in ISO 8601
     * @param timeoutMs the time after which the coordinator aborts it
     * @param partitionsCount the partitions that it has written to; while it completes, those that
     *     remain
     * @param partitions null in a list
     */
    record Transaction(
            String kind,
            Metadata metadata,
            @JsonProperty("cluster_id") String clusterId,
            @JsonProperty("transactional_id") String transactionalId,
            String state,
            @JsonProperty("producer_id") long producerId,
            @JsonProperty("producer_epoch") @Nullable Integer producerEpoch,
            @JsonProperty("started_at") @Nullable String startedAt,
            @JsonProperty("age_ms") @Nullable Long ageMs,
            @JsonProperty("timeout_ms") @Nullable Integer timeoutMs,
            @JsonProperty("partitions_count") @Nullable Integer partitionsCount,
            @Nullable List<PartOfTransaction> partitions) {}

    /**
     * A partition of a transaction.
     *
     * @param startOffset the offset of the transaction's first record, or null if the leader does
     *     not know it
     * @param recordsHeldBack the offsets that {@code read_committed} consumers cannot read yet,
     *     because of this or another transaction; null if the leader does not respond
     */
    record PartOfTransaction(
            @JsonProperty("topic_name") String topicName,
            @JsonProperty("partition_id") int partitionId,
            @JsonProperty("start_offset") @Nullable Long startOffset,
            @JsonProperty("records_held_back") @Nullable Long recordsHeldBack) {}

    /**
     * An open transaction in a partition, as reported by its leader.
     *
     * @param transactionalId null if no coordinator tracks it, or the caller may not describe it
     * @param isHanging whether no coordinator tracks it, so that it will never complete
     * @param lastRecordAt the time of its last record, in ISO 8601
     */
    record OpenInPartition(
            String kind,
            Metadata metadata,
            @JsonProperty("cluster_id") String clusterId,
            @JsonProperty("topic_name") String topicName,
            @JsonProperty("partition_id") int partitionId,
            @JsonProperty("producer_id") long producerId,
            @JsonProperty("producer_epoch") int producerEpoch,
            @JsonProperty("start_offset") long startOffset,
            @JsonProperty("last_record_at") String lastRecordAt,
            @JsonProperty("transactional_id") @Nullable String transactionalId,
            @JsonProperty("is_hanging") boolean isHanging) {}
}
