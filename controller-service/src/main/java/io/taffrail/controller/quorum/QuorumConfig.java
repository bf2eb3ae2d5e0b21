package io.taffrail.controller.quorum;

import io.taffrail.protocol.security.QuorumKeys;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The members of the metadata quorum and this controller's log settings.
 *
 * @param nodeId this controller's id, which must be among the peers
 * @param peers all controllers, including this one; a single peer forms a quorum of one that opens
 *     no port
 * @param directory the directory of the log and its snapshots
 * @param electionTimeoutMs how long followers wait for a leader before they start an election;
 *     unused by a quorum of one
 * @param snapshotEntries the number of commands after which a snapshot replaces the preceding log
 * @param auditMs how often the leader queries the other voters' log ends; unused by a quorum of one
 * @param keys the TLS keys for connections between controllers; null for plaintext
 * @param joinHost the address that it listens on even as the only peer, so that others can join;
 *     null if none can
 */
public record QuorumConfig(
        int nodeId,
        List<Peer> peers,
        Path directory,
        int electionTimeoutMs,
        long snapshotEntries,
        int auditMs,
        @Nullable QuorumKeys keys,
        @Nullable String joinHost) {

    private static final int AUDIT_MS = 5_000;

    /** The address on which a controller listens for other controllers. */
    public record Peer(int id, String host, int port) {

        /**
         * @param text as in {@code 2@controller-2.example:9094}
         */
        public static Peer parse(String text) {
            int at = text.indexOf('@');
            int colon = text.lastIndexOf(':');
            try {
                if (at > 0 && colon > at + 1) {
                    return new Peer(
                            Integer.parseInt(text.substring(0, at)),
                            text.substring(at + 1, colon),
                            Integer.parseInt(text.substring(colon + 1)));
                }
            } catch (NumberFormatException e) {
                throw new IllegalArgumentException(notAPeer(text), e);
            }
            throw new IllegalArgumentException(notAPeer(text));
        }

        /** The inverse of {@link #parse}. */
        public String encode() {
            return id + "@" + host + ":" + port;
        }

        private static String notAPeer(String text) {
            return "invalid controller peer '" + text + "': use id@host:port";
        }
    }

    public QuorumConfig {
        peers = List.copyOf(peers);
        Set<Integer> ids = new HashSet<>();
        for (Peer peer : peers) {
            if (!ids.add(peer.id())) {
                throw new IllegalArgumentException(
                        "controller peer id "
                                + peer.id()
                                + " is listed twice: give each peer a unique id");
            }
        }
        if (!ids.contains(nodeId)) {
            throw new IllegalArgumentException(
                    "controller id %d is not among the peers %s: add it to the list"
                            .formatted(nodeId, ids));
        }
        if (electionTimeoutMs < 100) {
            throw new IllegalArgumentException(
                    "election timeout of %d ms is below 100: increase it, or pauses will be mistaken for failures"
                            .formatted(electionTimeoutMs));
        }
        if (snapshotEntries < 1) {
            throw new IllegalArgumentException(
                    "the snapshot interval of %d entries is below 1: increase it"
                            .formatted(snapshotEntries));
        }
        if (auditMs < 1) {
            throw new IllegalArgumentException(
                    "the audit interval of %d ms is below 1: increase it".formatted(auditMs));
        }
    }

    public QuorumConfig(
            int nodeId,
            List<Peer> peers,
            Path directory,
            int electionTimeoutMs,
            long snapshotEntries) {
        this(nodeId, peers, directory, electionTimeoutMs, snapshotEntries, AUDIT_MS);
    }

    public QuorumConfig(
            int nodeId,
            List<Peer> peers,
            Path directory,
            int electionTimeoutMs,
            long snapshotEntries,
            int auditMs) {
        this(nodeId, peers, directory, electionTimeoutMs, snapshotEntries, auditMs, null);
    }

    public QuorumConfig(
            int nodeId,
            List<Peer> peers,
            Path directory,
            int electionTimeoutMs,
            long snapshotEntries,
            int auditMs,
            @Nullable QuorumKeys keys) {
        this(nodeId, peers, directory, electionTimeoutMs, snapshotEntries, auditMs, keys, null);
    }

    /** A copy with the given TLS keys, or for plaintext if they are null. */
    public QuorumConfig encryptedBy(@Nullable QuorumKeys by) {
        return new QuorumConfig(
                nodeId,
                peers,
                directory,
                electionTimeoutMs,
                snapshotEntries,
                auditMs,
                by,
                joinHost);
    }

    public boolean isJoinable() {
        return joinHost != null;
    }

    public QuorumConfig joinableAt(@Nullable String host) {
        return new QuorumConfig(
                nodeId, peers, directory, electionTimeoutMs, snapshotEntries, auditMs, keys, host);
    }

    /** Fills in the address of a controller that started alone, which the log does not contain. */
    List<Peer> withAddresses(List<Peer> members) {
        return members.size() != 1
                ? members
                : List.of(
                        peers.stream()
                                .filter(peer -> peer.id() == members.getFirst().id())
                                .findFirst()
                                .orElse(members.getFirst()));
    }

    /** A quorum of one. */
    public static QuorumConfig alone(int nodeId, Path directory) {
        return new QuorumConfig(
                nodeId, List.of(new Peer(nodeId, "localhost", 0)), directory, 1_000, 10_000);
    }

    /** Whether there is no other controller, and none can join. */
    public boolean isAlone() {
        return peers.size() == 1 && !isJoinable();
    }
}
