package io.taffrail.broker.storage.directory;

import io.taffrail.broker.storage.Checkpoint;
import io.taffrail.kernel.disk.Disk;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Properties;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The owner of a log directory, written once to {@code meta.properties}. It prevents a node from
 * serving the disk of another node or cluster that was mounted in the wrong place.
 */
public record DirectoryIdentity(int nodeId, String clusterId, UUID directoryId) {

    private static final String FILE = "meta.properties";
    private static final String VERSION = "1";

    /** The identity of a directory, or null if it has none yet. */
    public static @Nullable DirectoryIdentity read(Disk disk, Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        return disk.exists(file)
                ? parse(file, new String(Checkpoint.readAll(disk, file), StandardCharsets.UTF_8))
                : null;
    }

    /** Reads and verifies the directory's identity, or creates one. */
    static DirectoryIdentity claim(
            Disk disk, Path directory, int nodeId, String clusterId, Supplier<UUID> ids)
            throws IOException {
        Path file = directory.resolve(FILE);
        DirectoryIdentity found = read(disk, directory);
        if (found == null) {
            // Always a new ID: a wiped disk has lost its records, and must not be mistaken for the
            // registered one.
            var fresh = new DirectoryIdentity(nodeId, clusterId, ids.get());
            Checkpoint.replace(disk, file, fresh.toText().getBytes(StandardCharsets.UTF_8));
            return fresh;
        }

        if (found.nodeId != nodeId) {
            throw new IOException(
                    directory
                            + " belongs to node "
                            + found.nodeId
                            + ", but this is node "
                            + nodeId
                            + ": give each node its own directories");
        }
        if (!found.clusterId.equals(clusterId)) {
            throw new IOException(
                    directory
                            + " belongs to cluster "
                            + found.clusterId
                            + ", but this is cluster "
                            + clusterId
                            + ": use another directory, or join that cluster");
        }
        return found;
    }

    private static DirectoryIdentity parse(Path file, String text) throws IOException {
        var properties = new Properties();
        properties.load(new StringReader(text));
        String version = properties.getProperty("version", VERSION);
        if (!version.equals(VERSION)) {
            throw new IOException(
                    "%s has format version %s, but this version of Taffrail reads %s: start the version that wrote it"
                            .formatted(file, version, VERSION));
        }
        try {
            return new DirectoryIdentity(
                    Integer.parseInt(properties.getProperty("node.id", "")),
                    properties.getProperty("cluster.id", ""),
                    UUID.fromString(properties.getProperty("directory.id", "")));
        } catch (IllegalArgumentException e) {
            throw new IOException(file + " is damaged: " + e.getMessage(), e);
        }
    }

    private String toText() {
        return "version="
                + VERSION
                + "\ncluster.id="
                + clusterId
                + "\nnode.id="
                + nodeId
                + "\ndirectory.id="
                + directoryId
                + "\n";
    }
}
