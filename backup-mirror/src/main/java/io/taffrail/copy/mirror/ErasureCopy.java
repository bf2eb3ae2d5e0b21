package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.Administration;
import io.taffrail.copy.kafka.Leader;
import io.taffrail.copy.kafka.LogRequests.Read;
import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.Logs.Fetched;
import io.taffrail.copy.kafka.Outcome;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.PublicCluster.Layout;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.run.CopyException;
import io.taffrail.kernel.config.ErasableTopics;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.metadata.ErasedTopic.End;
import io.taffrail.kernel.metadata.Erasure;
import io.taffrail.kernel.metadata.ErasureProgress;
import io.taffrail.kernel.metadata.ErasureRequest;
import io.taffrail.kernel.metadata.MetadataEvent.ErasureRecorded;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.mirror.MirrorStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Applies the erasures of a Taffrail source to the mirrored topics, as {@link ErasurePlan} decides.
 * A mark has the source's sequence up to which a topic needs nothing more. Used by one thread.
 */
final class ErasureCopy {

    private final Clusters clusters;
    private final Predicate<String> isSelected;
    private final StatusLog log;
    private final Marks marks;

    ErasureCopy(Clusters clusters, Predicate<String> isSelected, StatusLog log) {
        this.clusters = clusters;
        this.isSelected = isSelected;
        this.log = log;
        this.marks = new Marks(log, clusters);
    }

    private static String markOf(UUID sourceTopicId) {
        return "erasures " + sourceTopicId;
    }

    /** A copy that begins after the source has hidden some records never gets them. */
    void beforeCreating(List<String> names) throws IOException {
        MetadataImage source = names.isEmpty() ? null : clusters.primary().read();
        if (source == null || source.erasures().lastSequence() == 0) {
            return;
        }
        // Read last, because another mirror may have begun the copy before the erasure.
        MetadataImage target = clusters.router().refresh().image();
        for (String name : names) {
            if (target.topic(name) == null && source.topic(name) instanceof TopicImage topic) {
                raise(topic.id(), source.erasures().hiddenSequence(topic.id()));
            }
        }
    }

    private void raise(UUID sourceTopicId, long sequence) {
        if (sequence > marks.get(markOf(sourceTopicId))) {
            marks.put(markOf(sourceTopicId), sequence);
        }
    }

    /** The round has no time while an erasure waits for the copy of the records. */
    Round copy(boolean isDryRun) throws IOException {
        long beganMs = clusters.run().nowMs();
        MetadataImage source = clusters.primary().read();
        if (source == null) {
            return Round.OFF;
        }
        List<String> problems = new ArrayList<>();
        List<String> delays = new ArrayList<>();
        boolean isComplete = true;
        for (MirroredTopic topic :
                source.erasures().lastSequence() == 0 ? List.<MirroredTopic>of() : topics()) {
            UUID id = UUID.fromString(topic.sourceTopicId());
            long applied = marks.get(markOf(id));
            boolean hasMissed = source.erasures().forgottenSequence(id) > applied;
            if (hasMissed) {
                problems.add(
                        "Topic %s can have records that the source has erased, because the source forgot that erasure before it was copied. Delete the topic in the target to copy it again."
                                .formatted(topic.name()));
            }
            List<Erasure> due =
                    source.erasures().of(id).stream()
                            .filter(each -> each.sequence() > applied)
                            .toList();
            String obstacle = due.isEmpty() ? null : obstacle(topic);
            if (obstacle != null) {
                problems.add(
                        "Topic %s keeps records that the source has erased, because %s."
                                .formatted(topic.name(), obstacle));
            } else if (!due.isEmpty() && !isDryRun) {
                try {
                    long reached = apply(topic, id, due);
                    isComplete &= reached == due.getLast().sequence();
                    // The mark also applies to a later copy, and keeps a missed erasure in the
                    // status.
                    raise(
                            id,
                            hasMissed
                                    ? 0
                                    : Math.min(reached, source.erasures().hiddenSequence(id)));
                } catch (IOException | CopyException e) {
                    delays.add(
                            "Cannot erase keys from topic %s: %s"
                                    .formatted(topic.name(), e.getMessage()));
                }
            }
        }
        return new Round(isComplete ? beganMs : MirrorStatus.UNKNOWN, problems, delays);
    }

    /** The topics in which the target itself still serves the records of an erasure. */
    List<String> unhidden() throws IOException {
        return topics().stream()
                .filter(topic ->
                        clusters.router().image().erasures().of(topic.image().id()).stream()
                                .anyMatch(each -> !each.progress().isHidden()))
                .map(MirroredTopic::name)
                .toList();
    }

    private List<MirroredTopic> topics() throws IOException {
        Layout source = clusters.source().layout();
        return MirroredTopic.allIn(clusters.router().refresh()).stream()
                .filter(topic ->
                        !topic.isPromoted()
                                && topic.isFrom(source)
                                && !topic.sourceTopicId().isEmpty()
                                && isSelected.test(topic.name()))
                .toList();
    }

    private @Nullable String obstacle(MirroredTopic topic) {
        MetadataImage target = clusters.router().image();
        if (target.rulesLevel() < RulesLevels.ERASURES) {
            return "the target is at %s level %d, and erasures need %d. Upgrade it, and run `taffrail cluster finalize-upgrade`"
                    .formatted(RulesLevels.FEATURE, target.rulesLevel(), RulesLevels.ERASURES);
        }
        return ErasableTopics.rejection(target, topic.image()) == null
                ? null
                : "it is tiered in the target. Delete it there to copy it again";
    }

    /** Returns the sequence up to which all of these are final, or 0. */
    private long apply(MirroredTopic topic, UUID sourceId, List<Erasure> due) throws IOException {
        UUID id = topic.image().id();
        // A stop is read before the ends, which are then final.
        MirrorStatus status = log.statuses().get(id);
        boolean isOrphan = topic.in(clusters.source().layout()) == null;
        List<End> ends = endsOf(topic);
        // After a promotion, the ends can include the target's own records.
        MetadataImage target = clusters.router().refresh().image();
        if (target.topic(id) == null || !MirrorConfigs.isMirrored(target, topic.name())) {
            return 0;
        }
        long reached = 0;
        boolean areFinal = true;
        for (Erasure erasure : due) {
            List<ErasurePlan.Partition> partitions = new ArrayList<>();
            for (int i = 0; i < ends.size(); i++) {
                var original = new PartitionRef(sourceId, topic.name(), i);
                End erased = Objects.requireNonNull(erasure.request().topic(sourceId)).end(i);
                partitions.add(
                        new ErasurePlan.Partition(
                                ends.get(i),
                                isOrphan ? erased.offset() : keptOffset(original, erased),
                                PartitionCopies.statusOf(original, status).lastEpoch()));
            }
            var plan =
                    ErasurePlan.of(
                            erasure, sourceId, id, partitions, i -> isOrphan || stops(status, i));
            if (plan.request() instanceof ErasureRequest request
                    && target.erasures().find(request.id()) == null) {
                start(request);
            }
            areFinal &= plan.isFinal();
            reached = areFinal ? erasure.sequence() : reached;
        }
        return reached;
    }

    /** The target assigns the sequence and tracks the progress. */
    private void start(ErasureRequest request) throws IOException {
        var erasure = new Erasure(0, 0, request, new ErasureProgress(List.of(), 0, 0));
        new Administration(clusters.router()).importOnce(List.of(new ErasureRecorded(erasure)));
    }

    private static boolean stops(@Nullable MirrorStatus status, int partition) {
        return status != null
                && partition < status.partitions().size()
                && MirroredTopic.stops(status.partitions().get(partition).problem());
    }

    /** The high watermarks, each with the epoch of the leader that reported it. */
    private List<End> endsOf(MirroredTopic topic) throws IOException {
        Router router = clusters.router();
        List<PartitionRef> partitions = PartitionRef.allOf(topic.image());
        Map<Leader, Map<PartitionRef, Integer>> byLeader = new LinkedHashMap<>();
        for (PartitionRef each : partitions) {
            if (!(router.leaderOf(each) instanceof Leader leader)) {
                throw new IOException(each + " has no leader in the target");
            }
            byLeader.computeIfAbsent(leader, _ -> new LinkedHashMap<>()).put(each, leader.epoch());
        }
        Map<PartitionRef, End> ends = new HashMap<>();
        for (var some : byLeader.entrySet()) {
            Leader leader = some.getKey();
            var offsets = router.requests().offsets(leader.address(), some.getValue(), Logs.LATEST);
            for (var each : offsets.entrySet()) {
                ends.put(each.getKey(), new End(each.getValue().orThrow(), leader.epoch()));
            }
        }
        return partitions.stream().map(each -> Objects.requireNonNull(ends.get(each))).toList();
    }

    /** The target does not store the source's epochs, so the source translates one to an offset. */
    private long keptOffset(PartitionRef original, End erased) throws IOException {
        if (erased.offset() == 0) {
            return 0;
        }
        Leader leader = clusters.source().requireLeader(original);
        if (leader.epoch() == erased.leaderEpoch()) {
            return erased.offset();
        }
        var read = new Read(original, leader.epoch(), erased.offset(), erased.leaderEpoch(), 0);
        Outcome<Fetched> outcome =
                Objects.requireNonNull(
                        clusters.source().fetch(leader.address(), List.of(read), 0).get(original));
        long epochEnd = outcome.isOutOfRange() ? -1 : outcome.orThrow().epochEndOffset();
        return epochEnd < 0 ? erased.offset() : Math.min(erased.offset(), epochEnd);
    }
}
