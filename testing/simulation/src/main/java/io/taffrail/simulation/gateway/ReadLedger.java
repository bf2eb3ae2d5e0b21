package io.taffrail.simulation.gateway;

import io.taffrail.protocol.api.WireIds;
import io.taffrail.simulation.cluster.SimScheduler;
import io.taffrail.simulation.cluster.Violation;
import io.taffrail.simulation.gateway.WriteLedger.Place;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * The records that the members of a group have received and committed. Every record has a unique
 * value.
 */
final class ReadLedger {
    private final SimScheduler scheduler;
    private final boolean mayMoveBack;
    private final Map<Long, Long> consumedNs = new HashMap<>();
    private final Map<Log, List<Commit>> commits = new HashMap<>();
    private final Map<Log, Long> firstRequired = new HashMap<>();
    private final Map<Integer, Set<SimSocket>> owners = new HashMap<>();
    private final Map<Integer, Set<SimSocket>> replaced = new HashMap<>();
    private final Map<Log, Long> deletableBefore = new HashMap<>();
    private final Map<Log, Long> deletedBefore = new HashMap<>();
    private long nextValue;

    private record Log(UUID topicId, int partition) {}

    private record Commit(long offset, long sentNs) {}

    /**
     * @param mayMoveBack whether members seek or resume
     */
    ReadLedger(SimScheduler scheduler, boolean mayMoveBack) {
        this.scheduler = scheduler;
        this.mayMoveBack = mayMoveBack;
    }

    long newValue() {
        return nextValue++;
    }

    /** Records that the value was consumed, after which a commit may pass it. */
    void consumed(long value) {
        consumedNs.putIfAbsent(value, scheduler.nowNs());
    }

    /** The group must receive every record of the partition that is written from now on. */
    void started(UUID topicId, int partition) {
        firstRequired.putIfAbsent(new Log(topicId, partition), nextValue);
    }

    /**
     * A partition is about to be added. If the group reads the topic, it must receive all of it.
     */
    void adding(UUID topicId, int partition) {
        if (firstRequired.containsKey(new Log(topicId, 0))) {
            started(topicId, partition);
        }
    }

    /** The records before the offset may be deleted from now on. */
    void purging(UUID topicId, int partition, long offset) {
        deletableBefore.merge(new Log(topicId, partition), offset, Math::max);
    }

    void purged(UUID topicId, int partition, long offset) {
        deletedBefore.merge(new Log(topicId, partition), offset, Math::max);
    }

    /**
     * The confirmed purges of a topic, by partition. A new reader must receive no record below
     * them.
     */
    Map<Integer, Long> logStarts(UUID topicId) {
        Map<Integer, Long> starts = new HashMap<>();
        deletedBefore.forEach((log, offset) -> {
            if (log.topicId().equals(topicId)) {
                starts.put(log.partition(), offset);
            }
        });
        return starts;
    }

    /** Records the offsets that a coordinator has committed. */
    void onResponse(ApiMessage request, ApiMessage response, long sentNs) {
        if (request instanceof OffsetCommitRequestData commit
                && response instanceof OffsetCommitResponseData results) {
            for (int t = 0; t < commit.topics().size(); t++) {
                var topic = commit.topics().get(t);
                for (int p = 0; p < topic.partitions().size(); p++) {
                    var partition = topic.partitions().get(p);
                    if (results.topics().get(t).partitions().get(p).errorCode() == 0) {
                        committed(
                                new Log(WireIds.java(topic.topicId()), partition.partitionIndex()),
                                partition.committedOffset(),
                                sentNs);
                    }
                }
            }
        }
    }

    private void committed(Log log, long offset, long sentNs) {
        List<Commit> earlier = commits.computeIfAbsent(log, _ -> new ArrayList<>());
        if (!mayMoveBack && !earlier.isEmpty() && earlier.getLast().offset() > offset) {
            scheduler.fail(
                    new Violation(
                            "the offset of %s moved back from %d to %d",
                            log, earlier.getLast().offset(), offset));
        }
        earlier.add(new Commit(offset, sentNs));
    }

    /** The last offset that was committed outside a transaction, or 0. */
    long committed(UUID topicId, int partition) {
        List<Commit> all = commits.get(new Log(topicId, partition));
        return all == null ? 0 : all.getLast().offset();
    }

    void assigned(SimSocket member, int partition) {
        of(owners, partition).add(member);
        of(replaced, partition).remove(member);
    }

    /** A member that has kept its session must stop reading before the next owner starts. */
    void delivered(SimSocket member, int partition) {
        if (of(replaced, partition).contains(member)) {
            scheduler.fail(new Violation("two members read partition %d", partition));
        }
        if (member.hasKeptSession()) {
            of(owners, partition).stream()
                    .filter(other -> other != member && other.hasKeptSession())
                    .forEach(of(replaced, partition)::add);
            of(owners, partition).removeIf(other -> other != member);
        }
    }

    private static Set<SimSocket> of(Map<Integer, Set<SimSocket>> members, int partition) {
        return members.computeIfAbsent(partition, _ -> new LinkedHashSet<>());
    }

    /** The records of a log that the group must receive. */
    Map<Place, Long> required(UUID topicId, Map<Place, Long> log, boolean isFromEarliest) {
        Map<Place, Long> required = new HashMap<>(log);
        required.entrySet()
                .removeIf(record ->
                        !isFromEarliest
                                && record.getValue()
                                        < firstRequired.getOrDefault(
                                                new Log(topicId, record.getKey().partition()),
                                                Long.MAX_VALUE));
        required.keySet()
                .removeIf(place ->
                        place.offset()
                                < deletableBefore.getOrDefault(
                                        new Log(topicId, place.partition()), 0L));
        return required;
    }

    /** Checks that every record was consumed before any commit passed it. */
    void check(UUID topicId, Map<Place, Long> required, boolean checksCommits) {
        required.forEach((place, value) -> {
            Long atNs = consumedNs.get(value);
            if (atNs == null) {
                throw new Violation("the record at %s was skipped", place);
            }
            for (Commit commit :
                    commits.getOrDefault(new Log(topicId, place.partition()), List.of())) {
                if (checksCommits && commit.offset() > place.offset() && commit.sentNs() < atNs) {
                    throw new Violation(
                            "offset %d was committed before the record at %s was consumed",
                            commit.offset(), place);
                }
            }
        });
    }

    boolean hasConsumed(Collection<Long> values) {
        return consumedNs.keySet().containsAll(values);
    }
}
