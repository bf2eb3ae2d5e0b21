package io.taffrail.copy.backup;

import io.taffrail.copy.CopiedHolds;
import io.taffrail.copy.backup.Manifest.Topic;
import io.taffrail.copy.backup.Repository.Kind;
import io.taffrail.copy.kafka.Administration;
import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.run.CopyException;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.config.BackupConfigs;
import io.taffrail.kernel.config.Protections;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.ErasuresImage;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates one backup, and keeps its manifests in step with concurrent deletions. */
public final class Backup {

    private final Router router;
    private final Repository repository;
    private final Secrets secrets;
    private final BackupOptions options;
    private final Run run;
    private final long startedMs;
    private final String id;
    private final Copies copies;

    private String clusterId = "";
    private boolean isStarted;
    private boolean isListing;
    private boolean hasFailed;

    /**
     * What a backup would copy.
     *
     * @param offsets an upper limit of the new records
     * @param continued the backup that it would continue, or null
     */
    public record Plan(
            int topics,
            int partitions,
            long offsets,
            @Nullable String continued,
            List<String> warnings) {}

    public Backup(
            Connections connections,
            Repository repository,
            Secrets secrets,
            BackupOptions options,
            Run run) {
        this.router = new Router(connections, run);
        this.repository = repository;
        this.secrets = secrets;
        this.options = options;
        this.run = run;
        this.startedMs = run.nowMs();
        this.id = repository.newId(startedMs);
        this.copies =
                new Copies(
                        new Logs(router),
                        repository,
                        run,
                        id,
                        topics -> repository.write(incomplete(topics), Kind.PROGRESS));
    }

    /** Changes nothing. */
    public Plan plan() {
        MetadataImage image = connect();
        Inheritance inherited = inherit();
        List<TopicImage> topics =
                options.topics()
                        .topicsOf(image)
                        .filter(topic -> !GroupProgress.isStoredIn(topic.name()))
                        .toList();
        List<PartitionRef> partitions =
                topics.stream().flatMap(topic -> PartitionRef.allOf(topic).stream()).toList();
        var logs = new Logs(router);
        Map<PartitionRef, Long> starts = logs.offsets(partitions, Logs.EARLIEST);
        return new Plan(
                topics.size(),
                partitions.size(),
                copies.remaining(starts, logs.offsets(partitions, Logs.LATEST), partitions),
                inherited.from() == null ? null : inherited.from().id(),
                unmatched(image).toList());
    }

    /**
     * @param onExpired receives what was deleted to make room
     */
    public Manifest create(Consumer<Deletion.Result> onExpired) {
        connect();
        Manifest manifest;
        try {
            manifest = copyMakingRoom(onExpired);
        } catch (CopyException e) {
            saveAfterFailure();
            throw e;
        }
        requireStarted();
        repository.delete(Repository.keyOf(id, Kind.STARTED));
        repository.delete(Repository.keyOf(id, Kind.PROGRESS));
        record(router, startedMs);
        return manifest;
    }

    /**
     * After {@link #create}, deletes the backups that are not kept, if it has listed the target.
     */
    public Deletion.Result expire() {
        return isListing ? deleteExpired() : Deletion.Result.NONE;
    }

    /** After {@link #expire}, the backups that can still have erased records, if it has looked. */
    public List<String> outdated(Manifest created) {
        return isListing && created.topics().stream().anyMatch(each -> each.erasedSequence() > 0)
                ? KnownErasures.list(repository)
                        .filter(each -> !each.erasedTopics().isEmpty())
                        .map(each -> each.entry().id())
                        .toList()
                : List.of();
    }

    private Deletion.Result deleteExpired() {
        Keep keep = options.keep();
        if (keep == null) {
            return Deletion.Result.NONE;
        }
        Set<String> inUse = InterruptedRestore.backupsInUse(router.metadata().image());
        return new Deletion(repository, run).expire(incomplete(List.of()), keep, inUse, isStarted);
    }

    /** Runs an attempt. If no backup has ever worked, its failure makes backups overdue. */
    public static <T> T recordingFailure(Connections connections, Run run, Supplier<T> attempt) {
        var router = new Router(connections, run);
        MetadataImage before = router.metadata().image();
        try {
            return attempt.get();
        } catch (RuntimeException e) {
            try {
                if (BackupConfigs.lastMs(before) < 0
                        && BackupConfigs.lastMs(router.metadata().image()) < 0) {
                    record(router, 0);
                }
            } catch (CopyException unavailable) {
                e.addSuppressed(unavailable);
            }
            throw e;
        }
    }

    private static void record(Router router, long lastMs) {
        new Administration(router)
                .configure(
                        ConfigResource.ALL_BROKERS,
                        Map.of(BackupConfigs.LAST_MS, Long.toString(lastMs)),
                        Set.of());
    }

    private MetadataImage connect() {
        MetadataImage image = router.metadata().image();
        clusterId = image.clusterId();
        secrets.requireKeyFor(image);
        Selection selection = options.topics();
        if (!selection.included().isEmpty()
                && selection
                        .topicsOf(image)
                        .allMatch(topic -> StateTopics.contains(topic.name()))) {
            throw new CopyException(
                    "%s selects no topic. `taffrail topic list` shows their names.",
                    selection.text());
        }
        return image;
    }

    private Stream<String> unmatched(MetadataImage image) {
        return Stream.of(
                        Selection.unmatched("--topic", options.topics().included(), image),
                        Selection.unmatched("--exclude", options.topics().excluded(), image),
                        Selection.unmatched(
                                "--position-topics",
                                Objects.requireNonNullElse(options.positionTopics(), List.of()),
                                image))
                .flatMap(Function.identity());
    }

    private Manifest copyMakingRoom(Consumer<Deletion.Result> onExpired) {
        try {
            return copy();
        } catch (CopyException e) {
            Deletion.Result deleted = Deletion.Result.NONE;
            try {
                deleted = repository.hasFailedWrite() ? deleteExpired() : deleted;
            } catch (CopyException unavailable) {
                e.addSuppressed(unavailable);
            }
            if (deleted.equals(Deletion.Result.NONE)) {
                throw e;
            }
            onExpired.accept(deleted);
            return copy();
        }
    }

    private Manifest copy() {
        if (!isStarted) {
            begin();
        }
        Snapshot.Result snapshot = new Snapshot(router, copies, options, run).take();
        MetadataImage image = snapshot.metadata().image();
        List<CopiedHolds.Hold> holds = CopiedHolds.of(image);
        var manifest =
                new Manifest(
                        Manifest.versionAt(image.rulesLevel()),
                        id,
                        clusterId,
                        startedMs,
                        run.nowMs(),
                        options.topics().text(),
                        Protections.missing(image, List.of()),
                        snapshot.metadata().topicDefaults(),
                        snapshot.topics(),
                        snapshot.offsets(),
                        snapshot.queues(),
                        holds,
                        secrets.hasKey(),
                        secrets.seal(image, id, run),
                        Stream.concat(snapshot.warnings().stream(), unmatched(image))
                                .sorted()
                                .toList());
        requireStarted();
        List<String> damaged =
                isListing
                        ? new Inspection(repository, run).missingObjects(manifest.topics()).lines()
                        : List.of();
        if (!damaged.isEmpty()) {
            throw new CopyException(
                    "%s has changed during the backup. %s. Check for lifecycle rules, and retry.",
                    repository.url(), damaged.getFirst());
        }
        repository.write(manifest, Kind.COMPLETE);
        return manifest;
    }

    /** Once this backup's first manifest is written, no deletion removes what it has inherited. */
    private void begin() {
        run.progress().begin("reading earlier backups", 0);
        Inheritance inherited = inherit();
        repository.write(incomplete(inherited.topics()), Kind.STARTED);
        Inheritance.Earlier earlier = inherited.from();
        if (earlier != null
                && !kindsOf(earlier.id())
                        .contains(earlier.isComplete() ? Kind.COMPLETE : Kind.STARTED)) {
            copies.startFrom(List.of(), router.image().erasures());
        }
        isStarted = true;
    }

    private Inheritance inherit() {
        Inheritance found =
                options.isFull()
                        ? Inheritance.NONE
                        : Inheritance.find(repository, run, incomplete(List.of()));
        // The objects of a deleted topic must not stay protected.
        Set<UUID> selected =
                options.topics()
                        .topicsOf(router.image())
                        .map(TopicImage::id)
                        .collect(Collectors.toSet());
        ErasuresImage erasures = router.image().erasures();
        Inheritance inherited = found.ofTopics(selected, erasures);
        copies.startFrom(inherited.topics(), erasures);
        isListing = inherited.isListing();
        return inherited;
    }

    private Set<Kind> kindsOf(String backup) {
        return repository.index().getOrDefault(backup, Set.of());
    }

    private void requireStarted() {
        if (!kindsOf(id).contains(Kind.STARTED)) {
            isStarted = false;
            repository.delete(Repository.keyOf(id, Kind.COMPLETE));
            repository.delete(Repository.keyOf(id, Kind.PROGRESS));
            throw new CopyException("Backup %s was deleted while it was running.", id);
        }
    }

    private void saveAfterFailure() {
        hasFailed = true;
        try {
            if (isStarted) {
                copies.save();
            }
        } catch (CopyException unavailable) {
            // The next backup continues from the last saved progress.
        }
    }

    private Manifest incomplete(List<Topic> topics) {
        return Manifest.incomplete(
                id,
                clusterId,
                options.topics().text(),
                startedMs,
                hasFailed ? Manifest.FAILED : run.nowMs(),
                topics);
    }
}
