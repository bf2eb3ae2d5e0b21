package io.taffrail.broker.recovery;

import io.taffrail.broker.recovery.BrokerCheckpoint.Seen;
import io.taffrail.broker.storage.directory.DirectoryIdentity;
import io.taffrail.broker.storage.directory.LogDirs;
import io.taffrail.kernel.disk.Disk;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.PartitionImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares a broker's log directories with the metadata before they are opened, and rejects a start
 * that would lose records or reuse their offsets. An operator overrides a rejection by naming its
 * token in {@code taffrail.broker.accept-loss}.
 */
public final class StartCheck {

    private static final Logger LOG = LoggerFactory.getLogger(StartCheck.class);
    private static final int NAMED_MAX = 5;

    final int nodeId;
    final MetadataImage image;

    /** By log directory; a directory that is new, or was stored at level 5 or lower, has none. */
    final Map<Path, BrokerCheckpoint> checkpoints = new LinkedHashMap<>();

    /**
     * Directories whose checkpoint is unreadable, so that nothing is known about their last run.
     */
    final Set<Path> unverified = new HashSet<>();

    /** Registered directories that are missing and have not been abandoned. */
    final Set<UUID> absent = new TreeSet<>();

    /** Whether all directories were replaced without an operator's confirmation. */
    boolean isReplaced;

    boolean isMetadataOlder;

    private final Disk disk;
    private final Set<String> accepted;
    private final Set<Path> blank = new HashSet<>();
    private final Map<Path, UUID> ids = new LinkedHashMap<>();
    private final List<Path> unformatted = new ArrayList<>();
    private boolean hasUnusable;

    private StartCheck(Disk disk, int nodeId, MetadataImage image, Set<String> accepted) {
        this.nodeId = nodeId;
        this.image = image;
        this.accepted = accepted;
        this.disk = disk;
    }

    /**
     * @param image the metadata from before this process registered
     * @throws IOException with the reason and the remedy, if the broker must not start
     */
    public static StartCheck run(
            Disk disk, List<Path> paths, int nodeId, MetadataImage image, Set<String> accepted)
            throws IOException {
        var check = new StartCheck(disk, nodeId, image, accepted);
        paths.forEach(check::read);
        check.checkMetadata();
        NodeImage registered = image.node(nodeId);
        if (registered != null) {
            check.checkMissingDirectories(registered);
            check.checkOlderCopies(registered);
        }
        return check;
    }

    private void read(Path path) {
        try {
            disk.createDirectories(path);
            // On a failed disk every file seems to be missing, and only a listing reports the
            // error.
            var unused = disk.list(path);
            DirectoryIdentity identity = DirectoryIdentity.read(disk, path);
            if (identity == null) {
                unformatted.add(path);
            } else if (identity.nodeId() == nodeId
                    && identity.clusterId().equals(image.clusterId())) {
                ids.put(path, identity.directoryId());
            } else {
                hasUnusable = true;
                return;
            }
        } catch (IOException reportedWhenOpened) {
            hasUnusable = true;
            return;
        }
        try {
            if (BrokerCheckpoint.isBlank(disk, path)) {
                blank.add(path);
                return;
            }
            BrokerCheckpoint checkpoint = BrokerCheckpoint.read(disk, path);
            if (checkpoint != null) {
                checkpoints.put(path, checkpoint);
            }
        } catch (IOException e) {
            LOG.warn("{}: the logs in {} are compared with other replicas", e.getMessage(), path);
            unverified.add(path);
        }
    }

    private void checkMetadata() throws IOException {

        Seen newer =
                checkpoints.values().stream()
                        .map(BrokerCheckpoint::seen)
                        .filter(seen -> seen.isMissingFrom(image, nodeId))
                        .max(Comparator.comparingLong(Seen::index))
                        .orElse(null);
        if (newer != null) {
            require(
                    "metadata-" + newer.index(),
                    ("The controller's metadata differs from what broker %d last saw, at entry %d: it is an older"
                                    + " copy. Restore the newest copy of the controller's directory.")
                            .formatted(nodeId, newer.index()),
                    "continue with the older topics, settings and permissions, and set aside the logs that they do not include");
            isMetadataOlder = true;
        }
    }

    private void checkMissingDirectories(NodeImage registered) throws IOException {
        var missing = new TreeSet<>(registered.logDirectories());
        missing.removeAll(ids.values());
        String token = "disk-" + registered.epoch();
        List<UUID> lost = accepted.contains(token) ? List.of() : List.copyOf(missing);
        if (!lost.isEmpty() && !unformatted.isEmpty()) {
            List<String> needed =
                    partitions(each ->
                                    each.isEligible(nodeId)
                                            && each.isr().size() + each.elr().size() == 1)
                            .stream()
                            .filter(name -> !isOnAnotherDisk(name))
                            .toList();
            // A replaced machine rejoins automatically if other brokers have all its records.
            isReplaced = ids.isEmpty() && !hasUnusable && needed.isEmpty();
            if (!isReplaced) {
                throw rejection(
                        token,
                        "Log directory %s of broker %d is missing, and %s has no meta.properties%s. Mount the disk."
                                .formatted(
                                        lost,
                                        nodeId,
                                        unformatted,
                                        needed.isEmpty()
                                                ? ""
                                                : "; no other broker has all records of "
                                                        + named(needed)),
                        "abandon the disk and its records");
            }
        } else if (hasUnusable) {
            absent.addAll(lost);
            missing.removeAll(lost);
        }
        if (!missing.isEmpty()) {
            LOG.warn(
                    "broker {} continues without log directory {}: its replicas are copied from other brokers, and partitions without another replica start empty",
                    nodeId,
                    missing);
        }
    }

    private boolean isOnAnotherDisk(String partition) {
        try {
            for (Path path : ids.keySet()) {
                if (disk.exists(path.resolve(partition))) {
                    return true;
                }
            }
        } catch (IOException e) {
            LOG.debug("cannot check for {}", partition, e);
        }
        return false;
    }

    private void checkOlderCopies(NodeImage registered) throws IOException {
        List<String> unreplicated = partitions(each -> each.replicas().equals(List.of(nodeId)));
        for (var entry : ids.entrySet()) {
            Path path = entry.getKey();
            UUID id = entry.getValue();
            if (unverified.contains(path)
                    || isMetadataOlder
                    || isOfLastRun(path, id)
                    || !registered.logDirectories().contains(id)
                    || checkpoints.values().stream().anyMatch(each -> each.absent().contains(id))) {
                continue;
            }
            String problem =
                    "%s is an older copy or a clone: broker %d has run with another copy of it since."
                            .formatted(path, nodeId);
            if (unreplicated.isEmpty()) {
                LOG.warn("{} Its logs are compared with other replicas.", problem);
            } else {
                require(
                        "copy-" + registered.epoch(),
                        problem
                                + " No other broker has "
                                + named(unreplicated)
                                + ". Start the broker with its current directory.",
                        "discard the newer records");
            }
        }
    }

    /** Whether a directory with that ID exists but could not be opened. */
    boolean isUnopened(UUID directoryId, LogDirs dirs) {
        return dirs.unopened().keySet().stream()
                .anyMatch(path -> directoryId.equals(ids.get(path)));
    }

    /** Whether the process registered with the controller has used this copy of the directory. */
    boolean isOfLastRun(Path path, UUID directoryId) {
        NodeImage registered = image.node(nodeId);
        BrokerCheckpoint checkpoint = checkpoints.get(path);
        if (registered == null || unverified.contains(path)) {
            return !unverified.contains(path);
        }
        if (!registered.logDirectories().contains(directoryId)) {
            return false;
        }
        if (checkpoint == null) {
            return blank.contains(path) || !image.recovery().hasCheckpoints(nodeId);
        }
        // A copy that was taken while the broker ran has its incarnation, but not its shutdown.
        UUID last = registered.incarnationId();
        return checkpoint.incarnations().contains(last)
                && (!image.recovery().hasShutDown(nodeId)
                        || checkpoints.values().stream()
                                .anyMatch(each -> each.stopping().contains(last)));
    }

    private List<String> partitions(Predicate<PartitionImage> wanted) {
        return image.topics().stream()
                .flatMap(topic ->
                        topic.partitions().stream()
                                .filter(wanted)
                                .map(each -> topic.name() + "-" + each.partition()))
                .toList();
    }

    private static String named(List<String> partitions) {
        int more = partitions.size() - NAMED_MAX;
        return String.join(", ", partitions.subList(0, Math.min(partitions.size(), NAMED_MAX)))
                + (more > 0 ? " and " + more + " more" : "");
    }

    private void require(String token, String problem, String loss) throws IOException {
        if (!accepted.contains(token)) {
            throw rejection(token, problem, loss);
        }
        LOG.warn("taffrail.broker.accept-loss={} overrides this check: {}", token, problem);
    }

    private static IOException rejection(String token, String problem, String loss) {
        return new IOException(
                "%s To %s, start once with taffrail.broker.accept-loss=%s (docs/guides/recovery.md)."
                        .formatted(problem, loss, token));
    }
}
