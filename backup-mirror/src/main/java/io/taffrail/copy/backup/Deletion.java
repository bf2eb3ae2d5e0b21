package io.taffrail.copy.backup;

import io.taffrail.copy.backup.Repository.Entry;
import io.taffrail.copy.backup.Repository.Kind;
import io.taffrail.copy.run.CopyException;
import io.taffrail.copy.run.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Deletes backups, and then the objects that no other backup needs. Backups can run meanwhile; see
 * docs/formats/backup.md for why no lock is needed.
 */
public final class Deletion {

    /** A backup that has not saved its progress for this long has ended. */
    private static final long ABANDONED_MS = 24 * 3_600_000L;

    private static final int OBJECTS_AT_ONCE = 50_000;
    private static final Pattern OBJECT =
            Pattern.compile("(" + Repository.DATA + Repository.ID + "/)[^/]+");

    private final Repository repository;
    private final Run run;

    /** The deleted backups, and the objects that were deleted with them. */
    public record Result(List<String> backups, int objects, long bytes) {
        public static final Result NONE = new Result(List.of(), 0, 0);
    }

    public Deletion(Repository repository, Run run) {
        this.repository = repository;
        this.run = run;
    }

    /** Without ids, it completes an interrupted deletion. */
    public Result delete(List<String> ids, boolean isDryRun) {
        Set<String> known = repository.index().keySet();
        for (String id : ids) {
            if (!known.contains(id)) {
                throw new CopyException(
                        "%s has no backup %s. `taffrail backup list` shows its backups. To finish an interrupted deletion, specify none.",
                        repository.url(), id);
            }
        }
        return apply(ids, isDryRun);
    }

    /**
     * Deletes the earlier backups of the same series that are not kept. Incomplete ones of the
     * cluster go once they are abandoned.
     *
     * @param current the backup that is running or has just ended
     * @param inUse the backups that restores need
     * @param hasInherited whether it protects what it took over, so that failed attempts can go
     */
    public Result expire(Manifest current, Keep keep, Set<String> inUse, boolean hasInherited) {
        List<String> expired = new ArrayList<>();
        int newer = 0;
        for (var each : repository.index().headMap(current.id(), true).reversed().entrySet()) {
            Entry entry = repository.entry(each.getKey(), each.getValue());
            Manifest manifest = entry == null ? null : entry.manifest();
            if (entry == null
                    || manifest == null
                    || !manifest.clusterId().equals(current.clusterId())) {
                continue;
            }
            boolean isExpired =
                    entry.isComplete()
                            ? manifest.isOfSameSeries(current)
                                    && newer++ >= keep.count()
                                    && current.startedMs() - manifest.startedMs() > keep.ageMs()
                            : (hasInherited
                                            && manifest.hasFailed()
                                            && manifest.isOfSameSeries(current))
                                    || current.startedMs()
                                                    - Math.max(
                                                            manifest.startedMs(),
                                                            manifest.writtenMs())
                                            > ABANDONED_MS;
            if (isExpired && !inUse.contains(entry.id())) {
                expired.add(entry.id());
            }
        }
        if (!expired.isEmpty()) {
            expired.removeAll(new RestoreClaims(repository).backups(run.nowMs()));
        }
        return apply(expired.reversed(), false);
    }

    private Result apply(List<String> ids, boolean isDryRun) {
        if (!isDryRun) {
            // A running backup checks its first manifest after it has written the last.
            ids.forEach(id ->
                    Stream.of(Kind.STARTED, Kind.COMPLETE, Kind.PROGRESS)
                            .forEach(kind -> repository.delete(Repository.keyOf(id, kind))));
        }
        run.progress().begin("deleting", 0);
        var sweep =
                new Sweep(
                        new NeededObjects(repository, run, isDryRun ? Set.copyOf(ids) : Set.of()),
                        isDryRun);
        repository.list(Repository.DATA, sweep::add);
        sweep.deleteUnused();
        return new Result(ids, sweep.objects, sweep.bytes);
    }

    /** Deletes in batches, so that its memory does not depend on the number of objects. */
    private final class Sweep {
        private final NeededObjects needed;
        private final boolean isDryRun;
        private final SortedMap<String, Long> listed = new TreeMap<>();
        private int objects;
        private long bytes;

        Sweep(NeededObjects needed, boolean isDryRun) {
            this.needed = needed;
            this.isDryRun = isDryRun;
        }

        void add(String key, long sizeBytes) {
            if (OBJECT.matcher(key).matches() && !needed.mayContain(key)) {
                listed.put(key, sizeBytes);
            }
            if (listed.size() == OBJECTS_AT_ONCE) {
                deleteUnused();
            }
        }

        /**
         * The manifests are read after the listing, so they include the backups of all its objects.
         */
        void deleteUnused() {
            needed.readManifests();
            listed.keySet().removeIf(needed::mayContain);
            if (!isDryRun) {
                run.forEach(
                        listed.keySet(),
                        key -> {
                            repository.delete(key);
                            run.progress().advance(1, 0);
                        });
            }
            objects += listed.size();
            bytes += listed.values().stream().mapToLong(Long::longValue).sum();
            listed.clear();
        }
    }
}
