package io.taffrail.protocol.access;

import io.taffrail.kernel.access.AccessChange.Audit;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.StrayLogsRequest;
import io.taffrail.protocol.wire.StrayLogsResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.AddRaftVoterResponseData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.message.RemoveRaftVoterResponseData;
import org.apache.kafka.common.message.UnregisterControllerRequestData;
import org.apache.kafka.common.message.UnregisterControllerResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Derives audit entries from a request and its response, for the APIs whose effects are not in the
 * metadata log. Deterministic, without I/O.
 */
final class AuditRules {

    static final Set<Short> KEYS =
            Set.of(
                    ApiKeys.DELETE_RECORDS.id,
                    ApiKeys.DELETE_GROUPS.id,
                    ApiKeys.OFFSET_DELETE.id,
                    ApiKeys.ALTER_SHARE_GROUP_OFFSETS.id,
                    ApiKeys.DELETE_SHARE_GROUP_OFFSETS.id,
                    ApiKeys.OFFSET_COMMIT.id,
                    ApiKeys.LEAVE_GROUP.id,
                    ApiKeys.WRITE_TXN_MARKERS.id,
                    ApiKeys.ADD_RAFT_VOTER.id,
                    ApiKeys.REMOVE_RAFT_VOTER.id,
                    ApiKeys.UNREGISTER_CONTROLLER.id,
                    ApiCatalog.STRAY_LOGS);

    private static final int PARTITIONS_LISTED_MAX = 100;

    private AuditRules() {}

    /** False for the routine requests of consumers and nodes. */
    static boolean isAudited(ApiMessage request) {
        return switch (request) {
            case OffsetCommitRequestData commit ->
                    commit.generationIdOrMemberEpoch() < 0 && commit.memberId().isEmpty();
            // Only an administrator names a static member without its member id, or several
            // members.
            case LeaveGroupRequestData leave ->
                    leave.members().size() > 1
                            || leave.members().stream().anyMatch(AuditRules::isRemovedByAdmin);
            case StrayLogsRequest strays -> strays.isChange();
            default -> true;
        };
    }

    static List<Audit> of(ApiMessage request, ApiMessage response) {
        return switch (response) {
            case DeleteRecordsResponseData deleted -> recordsDeleted(deleted);
            case DeleteGroupsResponseData deleted ->
                    deleted.results().stream()
                            .filter(group -> group.errorCode() == 0)
                            .map(group ->
                                    new Audit(
                                            "GROUP_DELETED",
                                            "GROUP",
                                            group.groupId(),
                                            null,
                                            Map.of()))
                            .toList();
            case OffsetDeleteResponseData deleted
                    when request instanceof OffsetDeleteRequestData requested
                            && deleted.errorCode() == 0 ->
                    ofGroup(
                            "OFFSETS_DELETED",
                            requested.groupId(),
                            "partitions",
                            deletedPartitions(deleted));
            case OffsetCommitResponseData committed
                    when request instanceof OffsetCommitRequestData requested ->
                    offsetsSet(requested, committed);
            case AlterShareGroupOffsetsResponseData altered
                    when request instanceof AlterShareGroupOffsetsRequestData requested ->
                    ofGroup(
                            "OFFSETS_SET",
                            requested.groupId(),
                            "partitions",
                            alteredPartitions(altered));
            case DeleteShareGroupOffsetsResponseData deleted
                    when request instanceof DeleteShareGroupOffsetsRequestData requested ->
                    ofGroup(
                            "OFFSETS_DELETED",
                            requested.groupId(),
                            "topics",
                            deleted.responses().stream()
                                    .filter(each -> each.errorCode() == 0)
                                    .map(each -> each.topicName()));
            case LeaveGroupResponseData left
                    when request instanceof LeaveGroupRequestData requested
                            && left.errorCode() == 0 ->
                    ofGroup(
                            "MEMBERS_REMOVED",
                            requested.groupId(),
                            "members",
                            left.members().stream()
                                    .filter(member -> member.errorCode() == 0)
                                    .map(member ->
                                            member.groupInstanceId() == null
                                                    ? member.memberId()
                                                    : member.groupInstanceId()));
            case WriteTxnMarkersResponseData written
                    when request instanceof WriteTxnMarkersRequestData requested ->
                    markersWritten(requested, written);
            case AddRaftVoterResponseData added
                    when request instanceof AddRaftVoterRequestData requested
                            && added.errorCode() == 0 ->
                    ofCluster(
                            "VOTER_ADDED",
                            Map.of("controller", Integer.toString(requested.voterId())));
            case RemoveRaftVoterResponseData removed
                    when request instanceof RemoveRaftVoterRequestData requested
                            && removed.errorCode() == 0 ->
                    ofCluster(
                            "VOTER_REMOVED",
                            Map.of("controller", Integer.toString(requested.voterId())));
            case UnregisterControllerResponseData unregistered
                    when request instanceof UnregisterControllerRequestData requested
                            && unregistered.errorCode() == 0 ->
                    ofCluster(
                            "CONTROLLER_UNREGISTERED",
                            Map.of("controller", Integer.toString(requested.controllerId())));
            case StrayLogsResponse done
                    when request instanceof StrayLogsRequest requested && done.errorCode() == 0 ->
                    ofCluster(
                            requested.action() == StrayLogsRequest.Action.ADOPT
                                    ? "STRAY_LOG_ADOPTED"
                                    : "STRAY_LOG_REMOVED",
                            Map.of("path", requested.path()));
            default -> List.of();
        };
    }

    private static List<Audit> recordsDeleted(DeleteRecordsResponseData response) {
        List<Audit> audits = new ArrayList<>();
        for (var topic : response.topics()) {
            String offsets =
                    listed(
                            topic.partitions().stream()
                                    .filter(each -> each.errorCode() == 0)
                                    .map(each ->
                                            each.partitionIndex() + "=" + each.lowWatermark()));
            if (!offsets.isEmpty()) {
                audits.add(
                        new Audit(
                                "RECORDS_DELETED",
                                "TOPIC",
                                topic.name(),
                                topic.name(),
                                Map.of("startOffsets", offsets)));
            }
        }
        return audits;
    }

    private static List<Audit> offsetsSet(
            OffsetCommitRequestData request, OffsetCommitResponseData response) {
        Map<String, Long> offsets = new TreeMap<>();
        // Depending on the version, a topic has only a name or only an id.
        for (var topic : request.topics()) {
            String name = topic.name().isEmpty() ? topic.topicId().toString() : topic.name();
            for (var each : topic.partitions()) {
                offsets.put(name + "-" + each.partitionIndex(), each.committedOffset());
            }
        }
        List<String> committed = new ArrayList<>();
        for (var topic : response.topics()) {
            String name = topic.name().isEmpty() ? topic.topicId().toString() : topic.name();
            for (var each : topic.partitions()) {
                if (each.errorCode() == 0) {
                    String partition = name + "-" + each.partitionIndex();
                    Long byId = offsets.get(topic.topicId() + "-" + each.partitionIndex());
                    committed.add(partition + "=" + offsets.getOrDefault(partition, byId));
                }
            }
        }
        return ofGroup("OFFSETS_SET", request.groupId(), "offsets", committed.stream());
    }

    private static boolean isRemovedByAdmin(LeaveGroupRequestData.MemberIdentity member) {
        return member.memberId().isEmpty() || String.valueOf(member.reason()).contains("admin");
    }

    private static Stream<String> deletedPartitions(OffsetDeleteResponseData response) {
        Stream.Builder<String> names = Stream.builder();
        for (var topic : response.topics()) {
            topic.partitions().stream()
                    .filter(each -> each.errorCode() == 0)
                    .forEach(each -> names.add(topic.name() + "-" + each.partitionIndex()));
        }
        return names.build();
    }

    private static Stream<String> alteredPartitions(AlterShareGroupOffsetsResponseData response) {
        Stream.Builder<String> names = Stream.builder();
        for (var topic : response.responses()) {
            topic.partitions().stream()
                    .filter(each -> each.errorCode() == 0)
                    .forEach(each -> names.add(topic.topicName() + "-" + each.partitionIndex()));
        }
        return names.build();
    }

    private static List<Audit> markersWritten(
            WriteTxnMarkersRequestData request, WriteTxnMarkersResponseData response) {
        List<Audit> audits = new ArrayList<>();
        for (var marker : response.markers()) {
            boolean isCommit =
                    request.markers().stream()
                            .anyMatch(each ->
                                    each.producerId() == marker.producerId()
                                            && each.transactionResult());
            for (var topic : marker.topics()) {
                String partitions =
                        listed(
                                topic.partitions().stream()
                                        .filter(each -> each.errorCode() == 0)
                                        .map(each -> Integer.toString(each.partitionIndex())));
                if (!partitions.isEmpty()) {
                    audits.add(
                            new Audit(
                                    isCommit ? "TRANSACTION_COMMITTED" : "TRANSACTION_ABORTED",
                                    "TOPIC",
                                    topic.name(),
                                    topic.name(),
                                    Map.of(
                                            "producerId",
                                            Long.toString(marker.producerId()),
                                            "partitions",
                                            partitions)));
                }
            }
        }
        return audits;
    }

    private static List<Audit> ofGroup(
            String kind, String group, String field, Stream<String> changed) {
        String listed = listed(changed);
        return listed.isEmpty()
                ? List.of()
                : List.of(new Audit(kind, "GROUP", group, null, Map.of(field, listed)));
    }

    private static List<Audit> ofCluster(String kind, Map<String, String> details) {
        return List.of(new Audit(kind, "CLUSTER", "", null, details));
    }

    private static String listed(Stream<String> items) {
        List<String> all = items.toList();
        int more = all.size() - PARTITIONS_LISTED_MAX;
        return all.stream()
                .limit(PARTITIONS_LISTED_MAX)
                .collect(Collectors.joining(", ", "", more > 0 ? " and " + more + " more" : ""));
    }
}
