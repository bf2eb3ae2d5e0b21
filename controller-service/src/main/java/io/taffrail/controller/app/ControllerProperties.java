package io.taffrail.controller.app;

import io.taffrail.controller.ControllerConfig;
import io.taffrail.controller.quorum.JoinMarker;
import io.taffrail.controller.quorum.QuorumConfig;
import io.taffrail.kernel.config.BrokerConfigs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * What can be set of a controller, under {@code taffrail.controller}.
 *
 * @param nodeId this controller's id among the peers
 * @param dataDir the directory for the metadata log and the projection
 * @param host the address of the Kafka protocol listener; loopback by default, because clients are
 *     not authenticated until security is configured
 * @param kafkaPort the listener's port, 0 to 65535; 0 picks a free port; -1 opens none, for a
 *     process whose services share a listener
 * @param peers all controllers, including this one, as {@code id@host:port} with their quorum
 *     ports; empty for a single controller, which opens no quorum port
 * @param joinable whether other nodes can join this one with `taffrail up --join`; set by `taffrail
 *     up --cluster`
 * @param electionTimeout how long a controller waits for the leader before it starts an election,
 *     plus up to 50% of random jitter; at least 100 ms. With 700 ms, a new leader is elected within
 *     2 s; a shorter timeout detects failures sooner, a longer one tolerates longer pauses
 * @param sessionTimeout how long to wait for a heartbeat before a broker or gateway is considered
 *     dead; at least 100 ms
 * @param fenceOnDisconnect whether a node is considered dead as soon as its connection closes. Set
 *     it to false if a proxy, such as the sidecar of a service mesh, can close the connections of
 *     healthy nodes; a crash is then detected after the session timeout
 * @param snapshotEntries the number of commands after which a snapshot replaces the log; at least
 *     1; lower values start faster, higher values write less
 * @param followedEventsMax the number of events kept in memory for nodes that follow the metadata;
 *     at least 1; a node that is further behind receives the full image
 * @param firstUsersFile the initial users of a cluster that has none, as written by `taffrail
 *     secure`; not set by default
 * @param brokerDefaults broker settings that the controller uses unless they were changed
 *     dynamically, such as {@code num.partitions}
 */
@ConfigurationProperties("taffrail.controller")
public record ControllerProperties(
        @DefaultValue("1") int nodeId,
        @DefaultValue("./data/controller") Path dataDir,
        @DefaultValue("127.0.0.1") String host,
        @DefaultValue("9093") int kafkaPort,
        @DefaultValue List<String> peers,
        @DefaultValue("false") boolean joinable,
        @DefaultValue("700ms") Duration electionTimeout,
        @DefaultValue("2s") Duration sessionTimeout,
        @DefaultValue("true") boolean fenceOnDisconnect,
        @DefaultValue("10000") long snapshotEntries,
        @DefaultValue("50000") int followedEventsMax,
        @Nullable Path firstUsersFile,
        @DefaultValue Map<String, String> brokerDefaults,
        @DefaultValue Projection projection) {

    /**
     * The database that people query.
     *
     * @param jdbcUrl the JDBC URL of the projection database; defaults to an H2 file in the data
     *     directory; the PostgreSQL driver is included
     * @param user the database user
     * @param password the password of the database user
     * @param connectionsMax the maximum number of database connections, including one for the
     *     writer; at least 2
     * @param queuedEventsMax the maximum number of events waiting to be written; above it, the
     *     database catches up from the image and the history records a gap
     * @param historyEventsMax the number of history entries to retain; the oldest are deleted first
     */
    public record Projection(
            @Nullable String jdbcUrl,
            @DefaultValue("sa") String user,
            @DefaultValue("") String password,
            @DefaultValue("4") int connectionsMax,
            @DefaultValue("100000") int queuedEventsMax,
            @DefaultValue("1000000") int historyEventsMax) {

        public Projection {
            if (connectionsMax < 2) {
                throw new IllegalArgumentException(
                        "taffrail.controller.projection.connections-max %d is below 2: increase it"
                                .formatted(connectionsMax));
            }
            if (queuedEventsMax < 1 || historyEventsMax < 1) {
                throw new IllegalArgumentException(
                        "taffrail.controller.projection retains %d queued and %d past events: set both to at least 1"
                                .formatted(queuedEventsMax, historyEventsMax));
            }
        }
    }

    /** Whether the data directory has a metadata log, even a partial one. */
    public static boolean hasLog(Path dataDir) throws IOException {
        return JoinMarker.hasLog(dataDir.resolve("metadata"));
    }

    /**
     * Prepares an empty data directory for a controller with a new id, which adds itself to the
     * quorum.
     */
    public static void prepareJoin(Path dataDir) throws IOException {
        JoinMarker.writeForNewcomer(dataDir.resolve("metadata"));
    }

    QuorumConfig quorum() {
        Path directory = dataDir.resolve("metadata");
        return new QuorumConfig(
                        nodeId,
                        peers.isEmpty()
                                ? List.of(new QuorumConfig.Peer(nodeId, "localhost", 0))
                                : peers.stream().map(QuorumConfig.Peer::parse).toList(),
                        directory,
                        Math.toIntExact(electionTimeout.toMillis()),
                        snapshotEntries)
                .joinableAt(joinable ? host : null);
    }

    /** Kafka's name for it goes before ours, for who brings Kafka's file along. */
    private long sessionTimeoutMs() {
        String underKafkasName = brokerDefaults.get(BrokerConfigs.BROKER_SESSION_TIMEOUT_MS);
        return underKafkasName != null
                ? Long.parseLong(underKafkasName.strip())
                : sessionTimeout.toMillis();
    }

    ControllerConfig controller() {
        return new ControllerConfig(
                quorum(),
                host,
                kafkaPort,
                sessionTimeoutMs(),
                fenceOnDisconnect,
                followedEventsMax,
                brokerDefaults);
    }
}
