package io.taffrail.gateway.rest.v3;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.taffrail.gateway.rest.v3.Resources.Metadata;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Transactions. Confluent's API has none; these follow its form. */
final class TransactionResources {

    private TransactionResources() {}

    /**
     * The latest transaction of a transactional id. Members that only an open one has are null.
     *
     * @param state such as ONGOING or COMPLETE_COMMIT
     * @param startedAt in ISO 8601
     * @param timeoutMs after which the coordinator aborts it
     * @param partitionsCount how many it has written to; while it ends, how many are left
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
     * A partition that belongs to a transaction.
     *
     * @param startOffset of its first record there, or null when the leader does not know it
     * @param recordsHeldBack offsets that readers of committed records cannot reach yet, for this
     *     transaction or another one; null when the leader does not answer
     */
    record PartOfTransaction(
            @JsonProperty("topic_name") String topicName,
            @JsonProperty("partition_id") int partitionId,
            @JsonProperty("start_offset") @Nullable Long startOffset,
            @JsonProperty("records_held_back") @Nullable Long recordsHeldBack) {}

    /**
     * A transaction that is open in a partition, as its leader has it.
     *
     * @param transactionalId null when no coordinator knows of it, or the caller may not know it
     * @param isHanging whether no coordinator knows of it, so that none will end it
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
