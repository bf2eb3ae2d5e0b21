package io.taffrail.gateway.coordinator.transaction;

import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * A decided transaction whose partitions need markers.
 *
 * @param producer the identity in the markers
 * @param isEpochBumped whether its epoch is higher than that of all records in the transaction
 */
public record MarkersDue(
        String transactionalId,
        ProducerIdentity producer,
        boolean isCommitted,
        boolean isEpochBumped,
        long startMs,
        Set<TopicPartition> partitions) {

    static MarkersDue of(Transaction ending) {
        // A stored transaction can include the state topic, which accepts no markers.
        var partitions = new LinkedHashSet<>(ending.partitions());
        partitions.removeIf(each -> each.topic().equals(CoordinatedTopics.TRANSACTION_STATE));
        return new MarkersDue(
                ending.transactionalId(),
                new ProducerIdentity(ending.producerId(), ending.producerEpoch()),
                ending.status().isCommitted(),
                ending.isEpochBumped(),
                ending.startMs(),
                Collections.unmodifiableSet(partitions));
    }
}
