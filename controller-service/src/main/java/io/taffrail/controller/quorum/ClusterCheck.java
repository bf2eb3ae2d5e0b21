package io.taffrail.controller.quorum;

import io.taffrail.kernel.metadata.UnreadableMetadata;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares this controller's cluster id with those of its peers. All clusters share one Raft group
 * id, so Ratis would mix the logs of two clusters wherever their terms and indexes happen to match.
 */
final class ClusterCheck {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterCheck.class);

    /** A hanging peer must not delay startup. {@link #admits} checks it later. */
    private static final long START_WAIT_MS = 3_000;

    private final QuorumConfig config;
    private final Supplier<String> ownId;
    private final BooleanSupplier isOnlyVoter;
    private final Consumer<Throwable> onBroken;
    private final Map<Integer, String> logged = new ConcurrentHashMap<>();

    /**
     * @param ownId empty while it is unknown; nothing is checked then
     * @param isOnlyVoter whether the log lists this controller and no other
     * @param onBroken stops this controller
     */
    ClusterCheck(
            QuorumConfig config,
            Supplier<String> ownId,
            BooleanSupplier isOnlyVoter,
            Consumer<Throwable> onBroken) {
        this.config = config;
        this.ownId = ownId;
        this.isOnlyVoter = isOnlyVoter;
        this.onBroken = onBroken;
    }

    /**
     * Runs before the log is opened, because a log with no other voter elects its controller
     * immediately.
     *
     * @throws UnreadableMetadata if a majority of the peers belongs to another cluster
     */
    void beforeStart() {
        if (config.isAlone() || ownId.get().isEmpty()) {
            return;
        }
        Optional<UnreadableMetadata> mismatch =
                CompletableFuture.supplyAsync(
                                this::mismatch,
                                task ->
                                        Thread.ofPlatform()
                                                .daemon()
                                                .name("cluster-check")
                                                .start(task))
                        .completeOnTimeout(Optional.empty(), START_WAIT_MS, TimeUnit.MILLISECONDS)
                        .join();
        if (mismatch.isPresent()) {
            throw mismatch.get();
        }
    }

    /**
     * Whether to accept Raft messages from the controller. Blocks while querying its cluster id.
     */
    boolean admits(int senderId, boolean isLeader) {
        String own = ownId.get();
        Optional<QuorumConfig.Peer> sender =
                config.peers().stream().filter(peer -> peer.id() == senderId).findFirst();
        // A sole voter takes part in every voter change, so its cluster cannot have another leader.
        if (sender.isEmpty() && config.peers().size() == 1 && isOnlyVoter.getAsBoolean()) {
            if (isLeader) {
                onBroken.accept(
                        new UnreadableMetadata(
                                "controller %d is the only voter of the log in %s, but controller %d leads a cluster that has a member at this address: restore this node's current data directory, or run `taffrail up --join` with an empty one"
                                        .formatted(config.nodeId(), config.directory(), senderId)));
            }
            return false;
        }
        if (own.isEmpty() || sender.isEmpty()) {
            return true;
        }
        String other = clusterIdOf(sender.get()).orElse(null);
        if (other == null) {
            return false;
        }
        if (other.isEmpty() || other.equals(own)) {
            return true;
        }
        if (!other.equals(logged.put(senderId, other))) {
            LOG.error(
                    "controller {} of cluster {} rejects controller {}, which has the log of cluster {}: stop the one with the wrong log and start it with an empty data directory",
                    config.nodeId(),
                    own,
                    senderId,
                    other);
        }
        mismatch().ifPresent(onBroken);
        return false;
    }

    /** Present when a majority of the peers agrees on another cluster id. */
    private Optional<UnreadableMetadata> mismatch() {
        Map<String, List<Integer>> peersOf = new HashMap<>();
        for (QuorumConfig.Peer peer : config.peers()) {
            String other = peer.id() == config.nodeId() ? "" : clusterIdOf(peer).orElse("");
            if (other.isEmpty() || other.equals(ownId.get())) {
                continue;
            }
            List<Integer> peers = peersOf.computeIfAbsent(other, _ -> new ArrayList<>());
            peers.add(peer.id());
            if (2 * peers.size() > config.peers().size()) {
                return Optional.of(
                        new UnreadableMetadata(
                                "controller %d has the metadata log of cluster %s in %s, but controllers %s belong to cluster %s: correct taffrail.controller.peers, or move that directory away and start again to join them"
                                        .formatted(
                                                config.nodeId(),
                                                ownId.get(),
                                                config.directory(),
                                                peers,
                                                other)));
            }
        }
        return Optional.empty();
    }

    private Optional<String> clusterIdOf(QuorumConfig.Peer peer) {
        try (var probe = new PeerProbe(List.of(peer), config.keys())) {
            return probe.clusterId(peer.id());
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
