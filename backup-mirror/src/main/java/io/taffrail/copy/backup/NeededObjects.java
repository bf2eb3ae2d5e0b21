package io.taffrail.copy.backup;

import io.taffrail.copy.backup.Manifest.Index;
import io.taffrail.copy.backup.Repository.Entry;
import io.taffrail.copy.backup.Repository.Kind;
import io.taffrail.copy.run.CopyException;
import io.taffrail.copy.run.Run;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The objects that the backups of a target need. It only grows, so it errs towards keeping. */
final class NeededObjects {

    private static final int LISTINGS_MAX = 20;

    private final Repository repository;
    private final Indexes indexes;
    private final Run run;
    private final Set<String> ignored;
    private final KeySet objects;
    private final Set<String> manifestsRead = new HashSet<>();

    /** The prefixes of the backups that may still be uploading. */
    private final Set<String> running = new HashSet<>();

    /**
     * For the last manifest of each series: the offset from which the ranges of its indexes have
     * been added. Its successor shares most of them.
     */
    private final Map<List<String>, Map<String, Long>> indexesRead = new HashMap<>();

    /**
     * @param ignored backups that count as deleted
     */
    NeededObjects(Repository repository, Run run, Set<String> ignored) {
        this.repository = repository;
        this.indexes = new Indexes(repository);
        this.run = run;
        this.ignored = ignored;
        this.objects = new KeySet(run);
    }

    boolean mayContain(String key) {
        return running.contains(key.substring(0, key.lastIndexOf('/') + 1))
                || objects.mayContain(key);
    }

    /** Adds the objects of the manifests that it has not read yet. */
    void readManifests() {
        for (int i = 0; i < LISTINGS_MAX; i++) {
            // A manifest that has vanished may have passed its objects on to a newer one.
            boolean hasNew = false;
            for (var backup : repository.index().entrySet()) {
                for (Kind kind : List.of(Kind.STARTED, Kind.COMPLETE)) {
                    String id = backup.getKey();
                    if (backup.getValue().contains(kind)
                            && !ignored.contains(id)
                            && manifestsRead.add(Repository.keyOf(id, kind))) {
                        hasNew = true;
                        add(id, kind);
                    }
                }
            }
            if (!hasNew && i > 0) {
                return;
            }
        }
        throw new CopyException(
                "New backups keep appearing in %s, so unused objects remain. Run `taffrail backup delete` later.",
                repository.url());
    }

    private void add(String id, Kind kind) {
        if (kind == Kind.STARTED) {
            running.add(Repository.prefixOf(id));
        }
        Entry entry = repository.entry(id, Set.of(kind));
        if (entry == null) {
            return;
        }
        Manifest manifest = entry.manifest();
        if (manifest == null) {
            throw unreadable(entry.problem(), id);
        }
        manifest.partitions()
                .flatMap(each -> each.ranges().stream())
                .forEach(range -> objects.add(range.object()));
        List<String> series = List.of(manifest.clusterId(), manifest.selection());
        Map<String, Long> before = indexesRead.getOrDefault(series, Map.of());
        Map<String, Long> added = new ConcurrentHashMap<>();
        run.forEach(
                manifest.partitions().filter(each -> !each.indexes().isEmpty()).toList(),
                partition -> {
                    long startOffset = partition.startOffset();
                    for (Index index : partition.indexes()) {
                        if (before.getOrDefault(index.object(), Long.MAX_VALUE) <= startOffset
                                || addIndex(id, kind, index, startOffset)) {
                            added.put(index.object(), startOffset);
                        }
                    }
                });
        indexesRead.put(series, added);
    }

    /** Returns whether it has added the index's ranges. */
    private boolean addIndex(String id, Kind kind, Index index, long startOffset) {
        objects.add(index.object());
        try {
            indexes.read(index, startOffset).forEach(range -> objects.add(range.object()));
            return true;
        } catch (Indexes.Damaged e) {
            // A backup that was not protected in time, or has been deleted, does not use the index.
            if (kind == Kind.COMPLETE
                    && repository.index().getOrDefault(id, Set.of()).contains(kind)) {
                throw unreadable(String.valueOf(e.getMessage()), id);
            }
            return false;
        }
    }

    private static CopyException unreadable(String problem, String id) {
        return new CopyException(
                "%s. No objects were deleted, because it may need them. Delete backup %s first.",
                problem, id);
    }
}
