package io.taffrail.broker.recovery;

import io.taffrail.broker.recovery.BrokerCheckpoint.Seen;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.directory.LogDirectory;
import io.taffrail.broker.storage.directory.LogDirs;
import io.taffrail.kernel.disk.DiskFullException;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.RecoveryImage.Key;
import io.taffrail.kernel.metadata.TopicImage;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the broker's replicas that are in doubt, and the state that the next start needs to detect
 * others. A doubt is durable before its evidence is overwritten. Its resolution is written with the
 * next checkpoint: a doubt that reappears after a crash only costs another report.
 */
public final class DoubtLedger {

    private static final Logger LOG = LoggerFactory.getLogger(DoubtLedger.class);

    /** Starts that failed before their registration must not displace the registered one. */
    private static final int INCARNATIONS_MAX = 8;

    private final LogDirs dirs;
    private final int nodeId;
    private final List<UUID> incarnations;
    private final Set<UUID> stopping = new HashSet<>();
    private final Set<UUID> absent = new TreeSet<>();
    private final boolean isMetadataVerified;
    private final Map<Key, Doubt> doubts = new ConcurrentHashMap<>();
    private final Set<UUID> unsynced = ConcurrentHashMap.newKeySet();

    private Set<UUID> topics;
    private volatile MetadataImage image;
    private @Nullable BrokerCheckpoint written;

    private DoubtLedger(LogDirs dirs, StartCheck check, UUID incarnation) {

        this.dirs = dirs;
        this.nodeId = check.nodeId;
        this.image = check.image;
        this.isMetadataVerified =
                !check.checkpoints.isEmpty()
                        && !check.isMetadataOlder
                        && check.checkpoints.values().stream()
                                .allMatch(each ->
                                        check.image
                                                .recovery()
                                                .times()
                                                .covers(each.seen().timeMs()));
        // The offset files may still describe a deleted topic with the name of a newer one.
        this.topics =
                heldTopics().stream()
                        .filter(id ->
                                check.checkpoints.isEmpty()
                                        || check.checkpoints.values().stream()
                                                .anyMatch(each -> each.topics().contains(id)))
                        .collect(Collectors.toSet());

        var earlier = new LinkedHashSet<UUID>();
        check.checkpoints.values().forEach(each -> earlier.addAll(each.incarnations()));
        NodeImage registered = image.node(nodeId);
        if (registered != null) {
            earlier.addLast(registered.incarnationId());
            if (image.recovery().hasShutDown(nodeId)) {
                stopping.add(registered.incarnationId());
            }

            // They remain registered, so that an empty directory in their place is detected.
            registered.logDirectories().stream()
                    .filter(id -> check.absent.contains(id) || check.isUnopened(id, dirs))
                    .forEach(absent::add);
        }
        earlier.addLast(incarnation);
        this.incarnations =
                earlier.stream().skip(Math.max(0, earlier.size() - INCARNATIONS_MAX)).toList();
    }

    /** Detects the doubts at startup and makes them durable. Call before the broker registers. */
    public static DoubtLedger begin(LogDirs dirs, StartCheck check, UUID incarnation)
            throws IOException {
        var ledger = new DoubtLedger(dirs, check, incarnation);
        var found = new StartDoubts(check, dirs);
        found.setAsideDuplicates();
        ledger.doubts.putAll(found.all());
        ledger.write();
        ledger.excludeFailedDirectories();
        if (ledger.written == null) {
            ledger.inEach(each -> BrokerCheckpoint.blank(each.volume(), each.path()));
        }
        if (ledger.isDurable()) {
            ledger.inEach(each -> each.damagedJournals().markReported());
        }
        // A copy that an operator restores must respect the start offset of the missing log.
        Predicate<PartitionName> isAwaited =
                name -> {
                    TopicImage topic = check.image.topic(name.topic());
                    Doubt doubt =
                            topic == null ? null : ledger.of(new Key(topic.id(), name.partition()));
                    return doubt != null && doubt.committedEnd() > 0 && dirs.holderOf(name) == null;
                };
        dirs.directories().forEach(each -> each.moves().forgetMissingLogs(isAwaited.negate()));
        return ledger;
    }

    /**
     * A directory that lacks this run's incarnation would be mistaken for an older copy at the next
     * start.
     */
    private void excludeFailedDirectories() throws IOException {
        if (dirs.leastUsed() == null) {
            throw new IOException(
                    "No log directory can be written. Repair the disk.",
                    dirs.directories().getFirst().failure());
        }
        dirs.directories().stream()
                .filter(LogDirectory::isOffline)
                .forEach(each -> absent.add(each.directoryId()));
        write();
    }

    /** Whether the metadata is known to include everything that this broker saw in its last run. */
    public boolean isMetadataVerified() {
        return isMetadataVerified;
    }

    /** Whether an unclean election may have discarded records of that leader epoch. */
    public boolean mayBeDiscarded(Key replica, int leaderEpoch) {
        return image.recovery().uncleanEpoch(replica.topicId(), replica.partition()) > leaderEpoch;
    }

    /** The directory ids to register with. */
    public List<UUID> directoryIds() {
        return Stream.concat(
                        dirs.directories().stream().map(LogDirectory::directoryId), absent.stream())
                .distinct()
                .toList();
    }

    public @Nullable Doubt of(Key replica) {
        return doubts.get(replica);
    }

    /** Durable when this returns, unless the disk is full or has failed: see {@link #isDurable}. */
    public synchronized void raise(Key replica, Doubt doubt) {
        doubts.merge(replica, doubt, Doubt::and);
        write();
    }

    /** Whether the last change has reached a disk. */
    synchronized boolean isDurable() {
        return written != null && dirs.leastUsed() != null;
    }

    public void resolve(Key replica) {
        doubts.remove(replica);
    }

    /**
     * Call before the partitions apply an image.
     *
     * @param unsyncedTopics the topics that acknowledge without a sync as of this image
     */
    public void follow(MetadataImage next, Set<UUID> unsyncedTopics) {
        if (unsynced.containsAll(unsyncedTopics)) {
            // Without the lock: the caller also sends the heartbeats, and must not wait for a
            // checkpoint.
            image = next;
        } else {
            followAndWrite(next, unsyncedTopics);
        }
    }

    private synchronized void followAndWrite(MetadataImage next, Set<UUID> unsyncedTopics) {
        image = next;
        if (unsynced.addAll(unsyncedTopics)) {
            write();
        }
    }

    /**
     * Call before requesting a controlled shutdown.
     *
     * @return false if no directory could record the shutdown, so that they would later look like
     *     older copies
     */
    public synchronized boolean prepareShutdown() {
        stopping.add(incarnations.getLast());
        write();
        return isDurable();
    }

    /** Writes the offset checkpoints, then the matching broker checkpoint. */
    public void checkpoint(Runnable offsets) {
        Set<UUID> held = heldTopics();
        offsets.run();
        synchronized (this) {
            topics = held;
            unsynced.removeIf(id -> image.topic(id) == null);
            doubts.keySet().removeIf(key -> image.topic(key.topicId()) == null);
            write();
        }
    }

    private Set<UUID> heldTopics() {
        return dirs.directories().stream()
                .flatMap(each -> each.partitions().values().stream())
                .collect(Collectors.toSet());
    }

    private synchronized void write() {
        var now =
                new BrokerCheckpoint(
                        incarnations,
                        Set.copyOf(stopping),
                        absent,
                        Seen.of(image, nodeId),
                        topics,
                        Set.copyOf(unsynced),
                        Map.copyOf(doubts));
        if (!now.equals(written)) {
            written = inEach(each -> now.write(each.volume(), each.path())) ? now : null;
        }
    }

    private interface Change {
        void in(LogDirectory directory) throws IOException;
    }

    private boolean inEach(Change change) {
        boolean isDone = true;
        for (LogDirectory directory : dirs.directories()) {
            try {
                if (!directory.isOffline()) {
                    change.in(directory);
                }
            } catch (DiskFullException e) {
                LOG.warn("cannot write the broker checkpoint: {} is full", directory.path());
                isDone = false;
            } catch (IOException e) {
                directory.fail(e);
            }
        }
        return isDone;
    }
}
