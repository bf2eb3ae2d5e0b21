package io.taffrail.kernel.metadata;

import io.taffrail.kernel.metadata.MetadataEvent.AccessEvent;
import io.taffrail.kernel.metadata.MetadataEvent.ChangeReason;
import io.taffrail.kernel.metadata.MetadataEvent.ClusterCreated;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.MetadataEvent.ErasureForgotten;
import io.taffrail.kernel.metadata.MetadataEvent.ErasureProgressed;
import io.taffrail.kernel.metadata.MetadataEvent.ErasureRecorded;
import io.taffrail.kernel.metadata.MetadataEvent.FeatureLevelChanged;
import io.taffrail.kernel.metadata.MetadataEvent.LossChanged;
import io.taffrail.kernel.metadata.MetadataEvent.NodeFenced;
import io.taffrail.kernel.metadata.MetadataEvent.NodeRegistered;
import io.taffrail.kernel.metadata.MetadataEvent.NodeShutdownBegun;
import io.taffrail.kernel.metadata.MetadataEvent.NodeUnfenced;
import io.taffrail.kernel.metadata.MetadataEvent.NodeUnregistered;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionChanged;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionsAdded;
import io.taffrail.kernel.metadata.MetadataEvent.ProducerIdsAllocated;
import io.taffrail.kernel.metadata.MetadataEvent.RecoveryRestored;
import io.taffrail.kernel.metadata.MetadataEvent.ReplicaReported;
import io.taffrail.kernel.metadata.MetadataEvent.TierChanged;
import io.taffrail.kernel.metadata.MetadataEvent.TopicCreated;
import io.taffrail.kernel.metadata.MetadataEvent.TopicDeleted;
import io.taffrail.kernel.metadata.MetadataEvent.UncleanEpochRestored;
import java.util.List;
import java.util.UUID;

/**
 * Encodes one event as a tag and its fields. A tag is never reused and its fields never change; a
 * change requires a new tag or a new version.
 */
public final class EventCodec {

    private EventCodec() {}

    public static void write(FieldWriter out, MetadataEvent event) {
        switch (event) {
            case ClusterCreated e -> {
                out.u8(1);
                out.text(e.clusterId());
            }
            case TopicCreated e -> {
                boolean isCoordinated = isAnyCoordinated(e.topic().partitions());
                out.u8(isCoordinated ? 14 : 2);
                out.uuid(e.topic().id());
                out.text(e.topic().name());
                out.bool(e.topic().internal());
                writePartitions(out, e.topic().partitions(), isCoordinated);
            }
            case TopicDeleted e -> {
                out.u8(3);
                out.uuid(e.topicId());
                out.text(e.name());
            }
            case PartitionsAdded e -> {
                boolean isCoordinated = isAnyCoordinated(e.partitions());
                out.u8(isCoordinated ? 15 : 4);
                out.uuid(e.topicId());
                writePartitions(out, e.partitions(), isCoordinated);
            }
            case PartitionChanged e -> {
                boolean isCoordinated = e.partition().hasCoordinator();
                out.u8(isCoordinated ? 16 : 5);
                out.uuid(e.topicId());
                write(out, e.partition(), isCoordinated);
                out.u8(number(e.reason()));
            }
            case ConfigChanged e -> {
                out.u8(6);
                write(out, e.resource());
                out.text(e.key());
                out.nullableText(e.value());
            }
            case NodeRegistered e -> {
                out.u8(7);
                write(out, e.node());
            }
            case NodeFenced e -> {
                out.u8(8);
                out.number(e.nodeId());
                out.number(e.epoch());
            }
            case NodeUnfenced e -> {
                out.u8(9);
                out.number(e.nodeId());
                out.number(e.epoch());
            }
            case NodeShutdownBegun e -> {
                out.u8(10);
                out.number(e.nodeId());
                out.number(e.epoch());
            }
            case NodeUnregistered e -> {
                out.u8(11);
                out.number(e.nodeId());
            }
            case ProducerIdsAllocated e -> {
                out.u8(12);
                out.number(e.nodeId());
                out.number(e.firstProducerId());
                out.number(e.count());
            }
            case FeatureLevelChanged e -> {
                out.u8(13);
                out.text(e.feature());
                out.number(e.level());
            }
            case AccessEvent e -> AccessCodec.write(out, e);
            case ReplicaReported e -> {
                out.u8(22);
                out.uuid(e.topicId());
                out.number(e.partition());
                out.number(e.nodeId());
                out.number(e.nodeEpoch());
                out.bool(e.wasEligible());
                e.log().write(out);
            }
            case UncleanEpochRestored e -> {
                out.u8(40);
                out.uuid(e.topicId());
                out.number(e.partition());
                out.number(e.leaderEpoch());
            }
            case LossChanged e -> {
                out.u8(45);
                e.key().write(out);
                e.report().write(out);
            }
            case ErasureRecorded e -> {
                out.u8(46);
                e.erasure().write(out);
            }
            case ErasureProgressed e -> {
                out.u8(47);
                out.number(e.sequence());
                e.progress().write(out);
            }
            case ErasureForgotten e -> {
                out.u8(48);
                out.number(e.sequence());
                out.list(e.topicIds(), out::uuid);
            }
            case TierChanged e -> {
                out.u8(41);
                out.uuid(e.topicId());
                out.number(e.partition());
                e.tier().write(out);
            }
            case RecoveryRestored e -> {
                out.u8(23);
                out.list(
                        e.deletions(),
                        deletion -> {
                            out.uuid(deletion.topicId());
                            out.text(deletion.name());
                        });
                out.numbers(e.stoppedNodes());
                out.numbers(e.checkpointingNodes());
                out.number(e.times().lastMs());
                out.list(e.times().pauses(), out::number);
            }
        }
    }

    public static MetadataEvent read(FieldReader in) {
        int tag = in.u8();
        return switch (tag) {
            case 1 -> new ClusterCreated(in.text());
            case 2 -> readTopic(in, false);
            case 3 -> new TopicDeleted(in.uuid(), in.text());
            case 4 -> new PartitionsAdded(in.uuid(), in.list(() -> readPartition(in, false)));
            case 5 -> new PartitionChanged(in.uuid(), readPartition(in, false), readReason(in));
            case 6 -> new ConfigChanged(readResource(in), in.text(), in.nullableText());
            case 7 -> new NodeRegistered(readNode(in));
            case 8 -> new NodeFenced(in.integer(), in.number());
            case 9 -> new NodeUnfenced(in.integer(), in.number());
            case 10 -> new NodeShutdownBegun(in.integer(), in.number());
            case 11 -> new NodeUnregistered(in.integer());
            case 12 -> new ProducerIdsAllocated(in.integer(), in.number(), in.integer());
            case 13 -> new FeatureLevelChanged(in.text(), (short) in.integer());
            case 14 -> readTopic(in, true);
            case 15 -> new PartitionsAdded(in.uuid(), in.list(() -> readPartition(in, true)));
            case 16 -> new PartitionChanged(in.uuid(), readPartition(in, true), readReason(in));
            case 17, 18, 19, 20, 21, 24, 25, 26, 27, 28, 29, 30 -> AccessCodec.read(in, tag);
            case 22 ->
                    new ReplicaReported(
                            in.uuid(),
                            in.integer(),
                            in.integer(),
                            in.number(),
                            in.bool(),
                            LogReport.read(in));
            case 23 ->
                    new RecoveryRestored(
                            in.list(() -> new TopicDeleted(in.uuid(), in.text())),
                            in.numbers(),
                            in.numbers(),
                            EntryTimes.of(in.number(), in.list(in::number)));
            case 40 -> new UncleanEpochRestored(in.uuid(), in.integer(), in.integer());
            case 41 -> new TierChanged(in.uuid(), in.integer(), TierImage.read(in));
            case 45 -> new LossChanged(Loss.Key.read(in), LossReport.read(in));
            case 46 -> new ErasureRecorded(Erasure.read(in));
            case 47 -> new ErasureProgressed(in.number(), ErasureProgress.read(in));
            case 48 -> new ErasureForgotten(in.number(), in.list(in::uuid));
            default -> throw unknown("event", tag);
        };
    }

    private static TopicCreated readTopic(FieldReader in, boolean isCoordinated) {
        return new TopicCreated(
                new TopicImage(
                        in.uuid(),
                        in.text(),
                        in.bool(),
                        in.list(() -> readPartition(in, isCoordinated))));
    }

    private static boolean isAnyCoordinated(List<PartitionImage> partitions) {
        return partitions.stream().anyMatch(PartitionImage::hasCoordinator);
    }

    private static void writePartitions(
            FieldWriter out, List<PartitionImage> partitions, boolean isCoordinated) {
        out.list(partitions, partition -> write(out, partition, isCoordinated));
    }

    /**
     * @param isCoordinated whether the tag has a coordinator field. Tags from before level 3 have
     *     none, and are still used for partitions without a coordinator
     */
    private static void write(FieldWriter out, PartitionImage partition, boolean isCoordinated) {
        out.number(partition.partition());
        out.numbers(partition.replicas());
        out.numbers(partition.isr());
        out.numbers(partition.elr());
        out.numbers(partition.lastKnownElr());
        out.number(partition.leader());
        out.number(partition.leaderEpoch());
        out.number(partition.partitionEpoch());
        out.numbers(partition.addingReplicas());
        out.numbers(partition.removingReplicas());
        out.list(partition.directories(), directory -> writeDirectory(out, directory));
        if (isCoordinated) {
            out.number(partition.coordinator());
        }
    }

    private static PartitionImage readPartition(FieldReader in, boolean isCoordinated) {
        return new PartitionImage(
                in.integer(),
                in.numbers(),
                in.numbers(),
                in.numbers(),
                in.numbers(),
                in.integer(),
                in.integer(),
                in.integer(),
                in.numbers(),
                in.numbers(),
                in.list(() -> readDirectory(in)),
                isCoordinated ? in.integer() : PartitionImage.NO_COORDINATOR);
    }

    /** Nearly all directories are unassigned, so that case takes one byte. */
    private static void writeDirectory(FieldWriter out, UUID directory) {
        boolean assigned = !directory.equals(PartitionImage.UNASSIGNED_DIRECTORY);
        out.bool(assigned);
        if (assigned) {
            out.uuid(directory);
        }
    }

    private static UUID readDirectory(FieldReader in) {
        return in.bool() ? in.uuid() : PartitionImage.UNASSIGNED_DIRECTORY;
    }

    private static void write(FieldWriter out, NodeImage node) {
        out.number(node.id());
        out.number(node.epoch());
        out.uuid(node.incarnationId());
        out.list(
                node.endpoints(),
                endpoint -> {
                    out.text(endpoint.listener());
                    out.text(endpoint.host());
                    out.number(endpoint.port());
                });
        out.nullableText(node.rack());
        out.bool(node.fenced());
        out.bool(node.inControlledShutdown());
        out.list(node.logDirectories(), out::uuid);
    }

    private static NodeImage readNode(FieldReader in) {
        int id = in.integer();
        return new NodeImage(
                id,
                NodeRole.of(id),
                in.number(),
                in.uuid(),
                in.list(() -> new Endpoint(in.text(), in.text(), in.integer())),
                in.nullableText(),
                in.bool(),
                in.bool(),
                in.list(in::uuid));
    }

    private static void write(FieldWriter out, ConfigResource resource) {
        out.u8(
                switch (resource.type()) {
                    case TOPIC -> 2;
                    case BROKER -> 4;
                    case CONTROLLER -> 5;
                    case GROUP -> 32;
                });
        out.text(resource.name());
    }

    private static ConfigResource readResource(FieldReader in) {
        int type = in.u8();
        return new ConfigResource(
                switch (type) {
                    case 2 -> ConfigResource.Type.TOPIC;
                    case 4 -> ConfigResource.Type.BROKER;
                    case 5 -> ConfigResource.Type.CONTROLLER;
                    case 32 -> ConfigResource.Type.GROUP;
                    default -> throw unknown("config resource type", type);
                },
                in.text());
    }

    /** Explicit codes, because the enum's order may change. */
    private static int number(ChangeReason reason) {
        return switch (reason) {
            case LEADER_FENCED -> 1;
            case LEADER_SHUTTING_DOWN -> 2;
            case LEADER_RETURNED -> 3;
            case LEADER_ELECTED -> 4;
            case ISR_SHRUNK -> 5;
            case ISR_EXPANDED -> 6;
            case REPLICA_FENCED -> 7;
            case ELIGIBLE_LEADER_ELECTED -> 8;
            case UNCLEAN_LEADER_ELECTED -> 9;
            case REPLICA_LOST -> 10;
            case ELR_CLEARED -> 11;
            case PREFERRED_LEADER_ELECTED -> 12;
            case REASSIGNMENT_BEGUN -> 13;
            case REASSIGNMENT_COMPLETED -> 14;
            case REASSIGNMENT_CANCELLED -> 15;
            case LEADER_DRAINED -> 16;
            case COORDINATOR_CHANGED -> 17;
            case REPLICA_INCOMPLETE -> 18;
            case LONGEST_LOG_ELECTED -> 19;
        };
    }

    private static ChangeReason readReason(FieldReader in) {
        int number = in.u8();
        return switch (number) {
            case 1 -> ChangeReason.LEADER_FENCED;
            case 2 -> ChangeReason.LEADER_SHUTTING_DOWN;
            case 3 -> ChangeReason.LEADER_RETURNED;
            case 4 -> ChangeReason.LEADER_ELECTED;
            case 5 -> ChangeReason.ISR_SHRUNK;
            case 6 -> ChangeReason.ISR_EXPANDED;
            case 7 -> ChangeReason.REPLICA_FENCED;
            case 8 -> ChangeReason.ELIGIBLE_LEADER_ELECTED;
            case 9 -> ChangeReason.UNCLEAN_LEADER_ELECTED;
            case 10 -> ChangeReason.REPLICA_LOST;
            case 11 -> ChangeReason.ELR_CLEARED;
            case 12 -> ChangeReason.PREFERRED_LEADER_ELECTED;
            case 13 -> ChangeReason.REASSIGNMENT_BEGUN;
            case 14 -> ChangeReason.REASSIGNMENT_COMPLETED;
            case 15 -> ChangeReason.REASSIGNMENT_CANCELLED;
            case 16 -> ChangeReason.LEADER_DRAINED;
            case 17 -> ChangeReason.COORDINATOR_CHANGED;
            case 18 -> ChangeReason.REPLICA_INCOMPLETE;
            case 19 -> ChangeReason.LONGEST_LOG_ELECTED;
            default -> throw unknown("partition change reason", number);
        };
    }

    private static UnreadableMetadata unknown(String what, int number) {
        return new UnreadableMetadata(
                "unknown %s %d: the metadata is damaged or was written by a newer version"
                        .formatted(what, number));
    }
}
