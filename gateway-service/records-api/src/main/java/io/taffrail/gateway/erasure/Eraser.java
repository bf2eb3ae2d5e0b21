package io.taffrail.gateway.erasure;

import static io.taffrail.gateway.erasure.ErasedLogs.failure;
import static io.taffrail.gateway.http.ProblemException.orProblem;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.queue.QueueServices;
import io.taffrail.gateway.search.Searches;
import io.taffrail.gateway.webhook.ErasedTargets;
import io.taffrail.gateway.webhook.WebhookWorkers;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.Companion;
import io.taffrail.kernel.metadata.ErasedTopic;
import io.taffrail.kernel.metadata.ErasedTopic.End;
import io.taffrail.kernel.metadata.ErasureRequest;
import io.taffrail.kernel.metadata.KeyDigests;
import io.taffrail.kernel.metadata.ScheduleTopics;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts the records of an erasure, or determines what the brokers must remove. Brokers compare
 * stored bytes, so it supplies every encoding of the keys. Thread-safe; calls block.
 */
public final class Eraser {
    private final WebhookWorkers webhooks;
    private final QueueServices services;
    private final ErasedLogs logs;

    /** What the keys have in a topic and its companions. */
    public record Count(String topic, long records, long scheduled, long targets, long events) {}

    /**
     * The result of a dry run. The sets have positions in the request.
     *
     * @param ambiguous the integers that are omitted in a form which is also another key
     */
    public record Preview(List<Count> counts, BitSet found, BitSet ambiguous, ScanToken token) {}

    public Eraser(WebhookWorkers webhooks, Searches searches) {
        this.webhooks = webhooks;
        this.services = webhooks.services().queues();
        this.logs =
                new ErasedLogs(services.metadata(), webhooks.services().logs().reader(), searches);
    }

    /** Changes nothing. */
    public Preview preview(ErasedKeys keys, List<TopicImage> topics, Progress progress)
            throws InterruptedException {
        try (var _ = permit()) {
            var run = new Run(keys, ScanToken.parse(null, keys), true, progress);
            List<Count> counts = run.through(topics);
            return new Preview(
                    counts,
                    run.found,
                    run.ambiguous,
                    new ScanToken(keys.fingerprint(), run.scanned));
        }
    }

    /** Cancels the keys' pending records and deletes their targets. It can be repeated. */
    public List<ErasedTopic> prepare(
            ErasedKeys keys, List<TopicImage> topics, ScanToken token, Progress progress)
            throws InterruptedException {
        try (var _ = permit()) {
            var run = new Run(keys, token, false, progress);
            var _ = run.through(topics);
            return run.erased;
        }
    }

    private Searches.Permit permit() {
        if (!(logs.searches().tryAcquire() instanceof Searches.Permit permit)) {
            throw new ProblemException(
                    Problem.overloaded(
                            "This gateway is preparing %d erasures, which is its limit. Retry, and put many keys into one request."
                                    .formatted(Searches.COUNT_MAX)));
        }
        return permit;
    }

    /** One request. */
    private final class Run {
        final List<ErasedTopic> erased = new ArrayList<>();
        final List<ErasedTopic> scanned = new ArrayList<>();
        final BitSet found = new BitSet();
        final BitSet ambiguous = new BitSet();

        private final ErasedKeys keys;
        private final ScanToken earlier;
        private final boolean isDryRun;
        private final Progress progress;
        private long matches;

        Run(ErasedKeys keys, ScanToken earlier, boolean isDryRun, Progress progress) {
            this.keys = keys;
            this.earlier = earlier;
            this.isDryRun = isDryRun;
            this.progress = progress;
        }

        List<Count> through(List<TopicImage> topics) throws InterruptedException {
            // An error that can be foreseen must precede the first change.
            long entries = 0;
            for (TopicImage topic : topics) {
                entries += logs.ends(topic).size() + formsIn(topic).all().size();
                requireRoom(entries);
            }
            List<Count> counts = new ArrayList<>();
            for (TopicImage topic : topics) {
                // Deliveries move records from the schedule to the topic, and targets log events.
                long scheduled = addSchedule(topic);
                long targets = addTargets(topic);
                long records = add(topic, topic, logs.ends(topic));
                long events =
                        companion(Companion.DELIVERIES, topic) instanceof TopicImage deliveries
                                ? add(deliveries, topic, logs.ends(deliveries))
                                : 0;
                counts.add(new Count(topic.name(), records, scheduled, targets, events));
            }
            return counts;
        }

        private KeyForms formsIn(TopicImage owner) {
            return new KeyForms(keys, services.schemas(), owner.name());
        }

        private @Nullable TopicImage companion(Companion kind, TopicImage owner) {
            return kind.find(services.metadata().image(), owner.name());
        }

        private long addSchedule(TopicImage owner) throws InterruptedException {
            if (!(companion(Companion.SCHEDULE, owner) instanceof TopicImage schedule)) {
                return 0;
            }
            List<End> ends = logs.ends(schedule);
            long count = add(schedule, owner, ends);
            if (!isDryRun) {
                try (var _ =
                        orProblem(services.memory().held().take(ScheduleCancellation.HEAP_BYTES))) {
                    new ScheduleCancellation(
                                    logs,
                                    webhooks.services().logs().conditionalWriter(),
                                    services.clock(),
                                    schedule,
                                    formsIn(owner),
                                    progress)
                            .cancelBelow(ends.getFirst().offset());
                }
            }
            return count;
        }

        private long addTargets(TopicImage owner) {
            if (!(companion(Companion.TARGETS, owner) instanceof TopicImage topic)) {
                return 0;
            }
            KeyForms forms = formsIn(owner);
            List<byte[]> recordKeys = new ArrayList<>();
            long count = 0;
            for (Webhook webhook : services.metadata().image().access().webhooks().values()) {
                if (!webhook.hasTargets() || !webhook.id().topic().equals(owner.name())) {
                    continue;
                }
                try (var targets = new ErasedTargets(webhooks, webhook)) {
                    List<String> existing =
                            orProblem(
                                    targets.keys(
                                            key -> note(forms.match(UTF_8.encode(key), null))));
                    count += existing.size();
                    for (String key : isDryRun ? List.<String>of() : existing) {
                        progress.report("deleting targets of " + webhook.id(), 0, 0);
                        var _ = orProblem(targets.delete(key));
                    }
                    // A target that was deleted earlier can still have records.
                    Stream.concat(
                                    existing.stream(),
                                    keys.isText() ? keys.texts.stream() : Stream.empty())
                            .forEach(key -> recordKeys.add(targets.recordKey(key)));
                }
            }
            if (!recordKeys.isEmpty()) {
                include(topic, KeyDigests.of(recordKeys), logs.ends(topic));
            }
            return count;
        }

        /** Returns the number of records that it has seen. */
        private long add(TopicImage topic, TopicImage owner, List<End> ends)
                throws InterruptedException {
            // After the ends were read, so that it knows the schemas of all records below them.
            boolean mayBeEncoded =
                    keys.isText() && orProblem(services.schemas().mayEncodeKeys(owner.name()));
            KeyForms forms = formsIn(owner);
            ErasedTopic known = earlier.of(topic);
            matches = 0;
            if (isDryRun || mayBeEncoded) {
                boolean isSchedule = ScheduleTopics.is(topic);
                logs.scan(
                        topic,
                        unscanned(known, ends),
                        ends.stream().map(End::offset).toList(),
                        Isolation.UNCOMMITTED,
                        progress,
                        record -> {
                            List<Integer> positions =
                                    isSchedule
                                            ? forms.matchScheduled(record)
                                            : forms.match(record.key(), record);
                            matches += note(positions) ? 1 : 0;
                        });
            }
            forms.requireNoConflict();
            ambiguous.or(forms.ambiguous());
            scanned.add(new ErasedTopic(topic.id(), topic.name(), forms.learned(), ends));
            include(topic, KeyDigests.union(List.of(forms.all(), known.keys())), ends);
            return matches;
        }

        /** Another leader can have other records at the offsets that were scanned. */
        private static List<Long> unscanned(ErasedTopic known, List<End> ends) {
            return IntStream.range(0, ends.size())
                    .mapToObj(i ->
                            known.end(i).leaderEpoch() == ends.get(i).leaderEpoch()
                                    ? known.end(i).offset()
                                    : 0)
                    .toList();
        }

        private boolean note(List<Integer> positions) {
            positions.forEach(found::set);
            return !positions.isEmpty();
        }

        private void include(TopicImage topic, KeyDigests digests, List<End> ends) {
            erased.add(new ErasedTopic(topic.id(), topic.name(), digests, ends));
            requireRoom(
                    erased.stream()
                            .mapToLong(each -> each.keys().size() + each.ends().size())
                            .sum());
        }

        private static void requireRoom(long entries) {
            if (entries > ErasureRequest.ENTRIES_MAX) {
                throw failure(
                        ErrorCode.POLICY_VIOLATION,
                        "the erasure has at least %d encodings of keys and partitions, but at most %d are allowed: erase fewer keys or topics at a time"
                                .formatted(entries, ErasureRequest.ENTRIES_MAX));
            }
        }
    }
}
