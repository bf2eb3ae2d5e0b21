package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.dashboard.ClusterFindings.Facts;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.Collection;
import java.util.List;

/**
 * Which of the users' partitions work while no controller responds. The metadata cannot change
 * then, so this follows from the brokers that respond. Deterministic, without I/O.
 *
 * @param isKnown false while a broker has neither responded nor been silent for long enough
 */
record RecordAvailability(boolean isKnown, int partitions, int unwritable, int unreadable) {

    static RecordAvailability of(Facts facts) {
        Collection<Integer> responding = facts.responding();
        int partitions = 0;
        int unwritable = 0;
        int unreadable = 0;
        for (TopicImage topic : facts.tally().image().topics()) {
            if (topic.internal()) {
                continue;
            }
            for (PartitionImage partition : topic.partitions()) {
                long inSync = partition.isr().stream().filter(responding::contains).count();
                // A leader that has lost the controllers and all of its followers rejects clients.
                boolean isReadable =
                        responding.contains(partition.leader())
                                && inSync >= Math.min(2, partition.isr().size());
                // Only a controller can remove a replica from the ISR.
                boolean isWritable =
                        isReadable
                                && inSync == partition.isr().size()
                                && !facts.tally()
                                        .isUnwritable(
                                                new TopicPartition(
                                                        topic.name(), partition.partition()))
                                && facts
                                        .rejected()
                                        .getOrDefault(partition.leader(), List.of())
                                        .stream()
                                        .noneMatch(each -> each.topic().equals(topic.name()));
                partitions++;
                unreadable += isReadable ? 0 : 1;
                unwritable += isWritable ? 0 : 1;
            }
        }
        boolean isKnown = responding.size() + facts.unresponsive().size() == facts.brokersUp();
        return new RecordAvailability(isKnown, partitions, unwritable, unreadable);
    }

    /** A sentence without its capital letter and full stop. */
    String describe() {
        if (!isKnown || partitions == 0) {
            return "whether records can be written and read is unknown";
        }
        if (unwritable == 0) {
            return "the brokers respond, so records can still be written and read";
        }
        if (unreadable == partitions) {
            return "records cannot be written or read through this gateway";
        }
        return "through this gateway, %d of %d partitions cannot be written with acks=all, and %d cannot be read"
                .formatted(unwritable, partitions, unreadable);
    }
}
