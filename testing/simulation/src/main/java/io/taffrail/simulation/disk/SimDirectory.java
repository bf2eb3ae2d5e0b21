package io.taffrail.simulation.disk;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a directory. Each change saves a complete listing. A crash reverts to one of the
 * listings since the last sync, because file systems journal directory changes in order.
 */
final class SimDirectory {

    private static final class Names {
        final TreeMap<String, SimInode> files;
        final TreeSet<String> directories;

        Names(Map<String, SimInode> files, Collection<String> directories) {
            this.files = new TreeMap<>(files);
            this.directories = new TreeSet<>(directories);
        }

        Names copy() {
            return new Names(files, directories);
        }
    }

    private Names current = new Names(Map.of(), List.of());

    /** The listing as last synced, and after each change since. */
    private final ArrayList<Names> sinceLastSync = new ArrayList<>(List.of(current));

    private Names change() {
        current = current.copy();
        sinceLastSync.add(current);
        return current;
    }

    void put(String name, SimInode inode) {
        change().files.put(name, inode);
    }

    void putDirectory(String name) {
        change().directories.add(name);
    }

    void remove(String name) {
        if (current.files.containsKey(name) || current.directories.contains(name)) {
            Names names = change();
            names.files.remove(name);
            names.directories.remove(name);
        }
    }

    void rename(String from, String to) {
        Names names = change();
        SimInode inode = names.files.remove(from);
        if (inode != null) {
            names.files.put(to, inode);
        }
    }

    void renameDirectory(String from, String to) {
        Names names = change();
        names.directories.remove(from);
        names.directories.add(to);
    }

    SimDirectory copy() {
        var copy = new SimDirectory();
        copy.current = current.copy();
        copy.current.files.replaceAll((_, inode) -> inode.copy());
        copy.sync();
        return copy;
    }

    void sync() {
        sinceLastSync.clear();
        sinceLastSync.add(current);
    }

    void crash(RandomGenerator random) {
        current = sinceLastSync.get(random.nextInt(sinceLastSync.size()));
        sync();
    }

    @Nullable SimInode fileOrNull(String name) {
        return current.files.get(name);
    }

    boolean hasDirectory(String name) {
        return current.directories.contains(name);
    }

    Collection<SimInode> files() {
        return current.files.values();
    }

    Collection<String> fileNames() {
        return current.files.keySet();
    }

    List<String> names() {
        var all = new TreeSet<>(current.files.keySet());
        all.addAll(current.directories);
        return List.copyOf(all);
    }
}
