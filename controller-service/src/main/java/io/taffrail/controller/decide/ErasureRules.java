package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Accepted;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand.ChangeErasures;
import io.taffrail.kernel.config.ErasableTopics;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.machine.Decision;
import io.taffrail.kernel.metadata.ErasedTopic;
import io.taffrail.kernel.metadata.Erasure;
import io.taffrail.kernel.metadata.ErasureProgress;
import io.taffrail.kernel.metadata.ErasureReport;
import io.taffrail.kernel.metadata.ErasureReport.Stage;
import io.taffrail.kernel.metadata.ErasureRequest;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.ErasureForgotten;
import io.taffrail.kernel.metadata.MetadataEvent.ErasureProgressed;
import io.taffrail.kernel.metadata.MetadataEvent.ErasureRecorded;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Records erasures, follows their progress, and forgets their keys. Commands can be repeated. */
final class ErasureRules {

    /** Every node holds the erasures in memory. Completed ones make room for new ones. */
    static final int ERASURES_MAX = 10_000;

    static final int ENTRIES_MAX = 5 * ErasureRequest.ENTRIES_MAX;

    private final List<MetadataEvent> events = new ArrayList<>();
    private final long index;
    private final long nowMs;
    private MetadataImage image;

    private ErasureRules(MetadataImage image, long index, long nowMs) {
        this.image = image;
        this.index = index;
        this.nowMs = nowMs;
    }

    static Decision<MetadataEvent, CommandReply> change(
            MetadataImage image, ChangeErasures command, long index, long nowMs) {
        var rules = new ErasureRules(image, index, nowMs);
        rules.review(command.reports());
        for (ErasureRequest request : command.started()) {
            Optional<Rejected> rejected = rules.start(request);
            if (rejected.isPresent()) {
                return Decision.unchanged(rejected.get());
            }
        }
        return new Decision<>(rules.events, new Accepted());
    }

    private void review(List<ErasureReport> reports) {
        for (Erasure erasure : image.erasures().all()) {
            if (erasure.isExpired(nowMs)) {
                forget(erasure);
            } else if (!erasure.progress().isComplete()) {
                ErasureProgress next = erasure.progress();
                for (ErasureReport report : reports) {
                    next = report.sequence() == erasure.sequence() ? next.with(report) : next;
                }
                next = next.reviewed(image, nowMs);
                if (!next.equals(erasure.progress())) {
                    add(new ErasureProgressed(erasure.sequence(), next));
                }
            }
        }
    }

    private Optional<Rejected> start(ErasureRequest request) {
        if (image.erasures().find(request.id()) != null) {
            return Optional.empty();
        }
        Optional<Rejected> rejected = rejection(request).or(() -> makeRoom(request));
        if (rejected.isEmpty()) {
            long sequence = Math.max(image.erasures().lastSequence() + 1, nowMs);
            // Every broker, because one that no longer has a replica can still have its files.
            List<ErasureReport> pending =
                    image.nodes().stream()
                            .filter(node -> node.role() == NodeRole.BROKER)
                            .map(node ->
                                    new ErasureReport(sequence, node.id(), Stage.ERASING, 0, ""))
                            .toList();
            var progress = new ErasureProgress(pending, 0, 0);
            add(new ErasureRecorded(new Erasure(sequence, nowMs, request, progress)));
        }
        return rejected;
    }

    private Optional<Rejected> rejection(ErasureRequest request) {
        if (request.entryCount() > ErasureRequest.ENTRIES_MAX) {
            return Optional.of(
                    Rejected.because(
                            ErrorCode.POLICY_VIOLATION,
                            "the erasure has %d encodings of keys and partitions, but at most %d are allowed: erase fewer keys or topics at a time",
                            request.entryCount(),
                            ErasureRequest.ENTRIES_MAX));
        }
        for (ErasedTopic erased : request.topics()) {
            TopicImage topic = image.topic(erased.topicId());
            if (topic == null) {
                return Optional.of(
                        Rejected.because(
                                ErrorCode.UNKNOWN_TOPIC_ID,
                                "topic %s has been deleted: repeat the erasure",
                                erased.name()));
            }
            if (ErasableTopics.rejection(image, topic) instanceof Rejection why) {
                return Optional.of(Rejected.because(why.reason(), "%s", why.message()));
            }
        }
        return Optional.empty();
    }

    private Optional<Rejected> makeRoom(ErasureRequest request) {
        int count = image.erasures().all().size() + 1;
        long entries = request.entryCount();
        for (Erasure each : image.erasures().all()) {
            entries += each.request().entryCount();
        }
        for (Erasure each : image.erasures().all()) {
            if ((count > ERASURES_MAX || entries > ENTRIES_MAX) && each.progress().isComplete()) {
                count--;
                entries -= each.request().entryCount();
                forget(each);
            }
        }
        return count <= ERASURES_MAX && entries <= ENTRIES_MAX
                ? Optional.empty()
                : Optional.of(
                        Rejected.because(
                                ErrorCode.POLICY_VIOLATION,
                                "%d erasures with %d encodings of keys and partitions would be incomplete, but at most %d with %d can be: retry when some have completed, and start or unregister the brokers that they wait for",
                                count,
                                entries,
                                ERASURES_MAX,
                                ENTRIES_MAX));
    }

    private void forget(Erasure erasure) {
        add(
                new ErasureForgotten(
                        erasure.sequence(),
                        erasure.request().topics().stream()
                                .map(ErasedTopic::topicId)
                                .filter(id -> image.topic(id) != null)
                                .toList()));
    }

    private void add(MetadataEvent event) {
        events.add(event);
        image = image.evolve(event, index);
    }

    /** A leader could upload the records before it has erased them. */
    static Optional<Rejection> tieringRejection(MetadataImage image, String name) {
        return image.topic(name) instanceof TopicImage topic
                        && image.erasures().of(topic.id()).stream()
                                .anyMatch(each -> !each.progress().isComplete())
                ? Optional.of(
                        new Rejection(
                                ErrorCode.INVALID_CONFIG,
                                "topic %s cannot be tiered while keys are being erased from it: retry when the erasure is complete"
                                        .formatted(name)))
                : Optional.empty();
    }
}
