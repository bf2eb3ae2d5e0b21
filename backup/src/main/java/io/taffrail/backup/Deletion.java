package io.taffrail.backup;

import io.taffrail.backup.Repository.Entry;
import io.taffrail.backup.Repository.Kind;
import io.taffrail.backup.run.BackupException;
import io.taffrail.backup.run.Run;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Deletes backups, and then the objects that no other backup needs. Backups can run meanwhile; see
 * docs/formats/backup.md for why no lock is needed.
 */
public final class Deletion {

    /** A backup that has not saved its progress for this long has ended. */
    private static final long ABANDONED_MS = 24 * 3_600_000L;

    private static final int LISTINGS_MAX = 20;
    private static final Pattern OBJECT =
            Pattern.compile("(" + Repository.DATA + Repository.ID + "/)[^/]+");

    private final Repository repository;
    private final Run run;

    /** The deleted backups, and the objects that were deleted with them. */
    public record Result(List<String> backups, int objects, long bytes) {}

    public Deletion(Repository repository, Run run) {
        this.repository = repository;
        this.run = run;
    }

    /** Without ids, it completes an interrupted deletion. */
    public Result delete(List<String> ids, boolean isDryRun) {
        Set<String> known = repository.index().keySet();
        for (String id : ids) {
            if (!known.contains(id)) {
                throw new BackupException(
                        "%s has no backup %s. `taffrail backup list` shows its backups. To finish an interrupted deletion, specify none.",
                        repository.url(), id);
            }
        }
        return apply(ids, isDryRun);
    }

    /**
     * Deletes the backups of the same cluster that began more than {@code keepMs} before this one.
     * Incomplete ones go once they are abandoned.
     */
    public Result expire(Manifest newest, long keepMs) {
        return apply(
                repository
                        .list()
                        .filter(each -> isExpired(each, newest, keepMs))
                        .map(Entry::id)
                        .toList(),
                false);
    }

    private static boolean isExpired(Entry entry, Manifest newest, long keepMs) {
        Manifest manifest = entry.manifest();
        if (manifest == null || !manifest.clusterId().equals(newest.clusterId())) {
            return false;
        }
        return entry.isComplete()
                ? newest.startedMs() - manifest.startedMs() > keepMs
                : newest.startedMs() - manifest.writtenMs() > ABANDONED_MS;
    }

    private Result apply(List<String> ids, boolean isDryRun) {
        if (!isDryRun) {
            // A running backup checks its first manifest after it has written the last.
            ids.forEach(id ->
                    Stream.of(Kind.STARTED, Kind.COMPLETE, Kind.PROGRESS)
                            .forEach(kind -> repository.delete(Repository.keyOf(id, kind))));
        }
        SortedMap<String, Long> unused = unusedObjects(isDryRun ? Set.copyOf(ids) : Set.of());
        if (!isDryRun) {
            run.progress().begin("deleting", unused.size());
            run.forEach(
                    unused.keySet(),
                    key -> {
                        repository.delete(key);
                        run.progress().advance(1, 0);
                    });
        }
        return new Result(
                ids, unused.size(), unused.values().stream().mapToLong(Long::longValue).sum());
    }

    /**
     * Objects are listed before manifests, so those of a backup that starts meanwhile are not seen.
     */
    private SortedMap<String, Long> unusedObjects(Set<String> ignored) {
        SortedMap<String, Long> unused = repository.sizes(Repository.DATA);
        unused.keySet().removeIf(key -> !OBJECT.matcher(key).matches());
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < LISTINGS_MAX; i++) {
            // A manifest that has vanished may have passed its objects on to a newer one.
            boolean hasNew = false;
            for (var backup : repository.index().entrySet()) {
                for (Kind kind : List.of(Kind.STARTED, Kind.COMPLETE)) {
                    String id = backup.getKey();
                    if (backup.getValue().contains(kind)
                            && !ignored.contains(id)
                            && seen.add(Repository.keyOf(id, kind))) {
                        hasNew = true;
                        keep(id, kind, unused);
                    }
                }
            }
            if (!hasNew && i > 0) {
                return unused;
            }
        }
        throw new BackupException(
                "New backups keep appearing in %s, so no objects were deleted. Run `taffrail backup delete` later.",
                repository.url());
    }

    private void keep(String id, Kind kind, SortedMap<String, Long> unused) {
        if (kind == Kind.STARTED) {
            unused.keySet().removeIf(key -> key.startsWith(Repository.prefixOf(id)));
        }
        Entry entry = repository.entry(id, Set.of(kind));
        if (entry == null) {
            return;
        }
        if (entry.manifest() == null) {
            throw new BackupException(
                    "%s. No objects were deleted, because it may need them. Delete backup %s first.",
                    entry.problem(), id);
        }
        entry.manifest().ranges().forEach(range -> unused.remove(range.object()));
    }
}
