package io.taffrail.gateway.coordinator.group.convert;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.coordinator.Rehearsal.Requested;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Join;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Leave;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Sync;
import io.taffrail.gateway.coordinator.group.classic.JoinResult;
import io.taffrail.gateway.coordinator.group.classic.JoinResult.Joined;
import io.taffrail.gateway.coordinator.group.classic.JoinResult.MemberIdRequired;
import io.taffrail.gateway.coordinator.group.classic.JoinResult.Participant;
import io.taffrail.gateway.coordinator.group.classic.LeavingMember;
import io.taffrail.gateway.coordinator.group.classic.OfferedProtocol;
import io.taffrail.gateway.coordinator.group.classic.OpaqueBytes;
import io.taffrail.gateway.coordinator.group.classic.SyncResult;
import io.taffrail.kernel.fault.ErrorCode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * A classic protocol consumer of one topic. It rejoins on request, revokes all partitions (eager)
 * or those that it lost (cooperative), and assigns when it is the leader.
 */
final class ClassicConsumer {

    private final MixedGroup group;
    final String name;
    private final boolean isCooperative;
    @Nullable String instanceId;
    @Nullable ByteBuffer userData;
    String memberId = "";
    int generation = -1;
    int sessionTimeoutMs = 10_000;
    final TreeSet<Integer> owned = new TreeSet<>();
    @Nullable Requested<JoinResult> joining;
    private @Nullable Requested<SyncResult> syncing;
    private boolean hasStarted;
    final List<ErrorCode> rejections = new ArrayList<>();

    ClassicConsumer(MixedGroup group, String name, boolean isCooperative) {
        this.group = group;
        this.name = name;
        this.isCooperative = isCooperative;
    }

    ClassicConsumer named(String instance) {
        instanceId = instance;
        return this;
    }

    private String protocol() {
        return isCooperative ? "cooperative-sticky" : "range";
    }

    void join() {
        hasStarted = true;
        joining = group.ask(request());
        go();
    }

    Join request() {
        return new Join(
                MixedGroup.GROUP,
                memberId,
                instanceId,
                name,
                "/127.0.0.1",
                sessionTimeoutMs,
                30_000,
                "consumer",
                List.of(new OfferedProtocol(protocol(), subscription())),
                true,
                true);
    }

    private OpaqueBytes subscription() {
        return new OpaqueBytes(
                bytes(
                        ConsumerProtocol.serializeSubscription(
                                new Subscription(
                                        List.of(MixedGroup.TOPIC),
                                        null,
                                        owned.stream().map(ClassicConsumer::partition).toList(),
                                        generation,
                                        Optional.empty()))));
    }

    private static TopicPartition partition(int number) {
        return new TopicPartition(MixedGroup.TOPIC, number);
    }

    private static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }

    void beat() {
        if (hasStarted && joining == null && syncing == null) {
            took(group.ask(beatRequest()), () -> {});
        }
        go();
    }

    ClassicRequest.Heartbeat beatRequest() {
        return new ClassicRequest.Heartbeat(MixedGroup.GROUP, memberId, instanceId, generation);
    }

    Sync syncRequest() {
        return new Sync(
                MixedGroup.GROUP,
                memberId,
                instanceId,
                generation,
                "consumer",
                protocol(),
                Map.of());
    }

    /**
     * Its SyncGroup request as the leader of the next generation, with empty assignments for all.
     */
    Sync syncOf(List<String> others) {
        Map<String, OpaqueBytes> nothing = new HashMap<>();
        OpaqueBytes empty =
                new OpaqueBytes(
                        bytes(ConsumerProtocol.serializeAssignment(new Assignment(List.of()))));
        nothing.put(memberId, empty);
        others.forEach(id -> nothing.put(id, empty));
        return new Sync(
                MixedGroup.GROUP,
                memberId,
                instanceId,
                generation + 1,
                "consumer",
                protocol(),
                nothing);
    }

    void leave() {
        group.ask(
                        new Leave(
                                MixedGroup.GROUP,
                                List.of(new LeavingMember(memberId, instanceId, "it closes"))))
                .value();
        owned.clear();
    }

    /** Proceeds until a response is pending. */
    void go() {
        Requested<JoinResult> join = joining;
        if (join != null && !join.isOpen()) {
            joining = null;
            took(
                    join,
                    () -> {
                        switch (join.value()) {
                            case MemberIdRequired again -> {
                                memberId = again.memberId();
                                join();
                            }
                            case Joined joined -> onJoined(joined);
                        }
                    });
        }
        Requested<SyncResult> sync = syncing;
        if (sync != null && !sync.isOpen()) {
            syncing = null;
            took(sync, () -> onAssigned(sync.value().assignment()));
        }
    }

    private <R> void took(Requested<R> requested, Runnable onGiven) {
        if (requested.future().join() instanceof CallResult.Success<R>) {
            onGiven.run();
            return;
        }
        ErrorCode rejection = requested.rejection();
        rejections.add(rejection);
        switch (rejection) {
            case REBALANCE_IN_PROGRESS -> rejoin();
            case ILLEGAL_GENERATION -> lose(memberId);
            case UNKNOWN_MEMBER_ID -> lose("");
            default -> throw new AssertionError(name + " is refused: " + requested.future().join());
        }
    }

    private void rejoin() {
        if (!isCooperative) {
            owned.clear();
        }
        join();
    }

    private void lose(String id) {
        memberId = id;
        generation = -1;
        owned.clear();
        join();
    }

    private void onJoined(Joined joined) {
        memberId = joined.memberId();
        generation = joined.generation();
        syncing =
                group.ask(
                        new Sync(
                                MixedGroup.GROUP,
                                memberId,
                                instanceId,
                                generation,
                                "consumer",
                                protocol(),
                                assign(joined.members())));
        go();
    }

    /**
     * Assigns evenly, in member id order. Cooperative leaders omit partitions that others still
     * own.
     */
    private Map<String, OpaqueBytes> assign(List<Participant> members) {
        Map<String, List<TopicPartition>> given = new HashMap<>();
        List<String> ids = members.stream().map(Participant::memberId).sorted().toList();
        ids.forEach(id -> given.put(id, new ArrayList<>()));
        for (int p = 0; p < MixedGroup.PARTITIONS && !ids.isEmpty(); p++) {
            String target = ids.get(p % ids.size());
            TopicPartition partition = partition(p);
            boolean isReadByAnother =
                    isCooperative
                            && members.stream()
                                    .filter(each -> !each.memberId().equals(target))
                                    .anyMatch(each -> owned(each).contains(partition));
            if (!isReadByAnother) {
                given.computeIfAbsent(target, _ -> new ArrayList<>()).add(partition);
            }
        }
        Map<String, OpaqueBytes> written = new HashMap<>();
        given.forEach((id, partitions) ->
                written.put(
                        id,
                        new OpaqueBytes(
                                bytes(
                                        ConsumerProtocol.serializeAssignment(
                                                new Assignment(partitions, userData))))));
        return written;
    }

    private static List<TopicPartition> owned(Participant member) {
        return ConsumerProtocol.deserializeSubscription(ByteBuffer.wrap(member.metadata().bytes()))
                .ownedPartitions();
    }

    private void onAssigned(OpaqueBytes assignment) {
        var assigned = new TreeSet<Integer>();
        if (assignment.bytes().length > 0) {
            ConsumerProtocol.deserializeAssignment(ByteBuffer.wrap(assignment.bytes()))
                    .partitions()
                    .forEach(partition -> assigned.add(partition.partition()));
        }
        boolean hasLost = !assigned.containsAll(owned);
        owned.clear();
        owned.addAll(assigned);
        if (isCooperative && hasLost) {
            join();
        }
    }

    @Override
    public String toString() {
        return name + "@" + generation + owned;
    }
}
