package io.taffrail.gateway.app;

import io.taffrail.gateway.api.GatewayListenerConfig;
import io.taffrail.gateway.app.signin.SignInMode;
import io.taffrail.gateway.app.signin.SignInSettings;
import io.taffrail.gateway.app.signin.SignInSettings.OpenIdClient;
import io.taffrail.gateway.consume.PullLimits;
import io.taffrail.gateway.dashboard.AnonymousAccess;
import io.taffrail.gateway.dashboard.OpenListeners;
import io.taffrail.gateway.dashboard.connect.ConnectAddress;
import io.taffrail.gateway.keys.IndexFiles;
import io.taffrail.gateway.keys.IndexSpace;
import io.taffrail.gateway.lag.LagLimits;
import io.taffrail.gateway.produce.ProducerLimits;
import io.taffrail.gateway.rest.connection.ConnectionLimit;
import io.taffrail.gateway.stream.FeedLimits;
import io.taffrail.gateway.webhook.AllowList;
import io.taffrail.gateway.ws.SocketLimits;
import io.taffrail.kernel.memory.NodeMemory;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.origin.AllowedOrigins;
import io.taffrail.protocol.server.AdditionalListener;
import io.taffrail.text.TextFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * The settings of a gateway, under {@code taffrail.gateway}. The HTTP port and address are Spring's
 * {@code server.port} (8080) and {@code server.address} (loopback).
 *
 * @param nodeId the gateway's node id, 1000 or higher; unique for each gateway
 * @param controllers all controllers, as host:port; ignored if a controller runs in the same
 *     process
 * @param advertisedHost the host name at which other nodes reach this gateway; defaults to the
 *     listening address
 * @param kafkaPort the port for Kafka clients, 9094; 0 picks a free port; -1 opens none, and the
 *     gateway then coordinates no groups; ignored if a broker runs in the same process
 * @param kafkaHost the address to listen on for Kafka clients; defaults to the HTTP address
 * @param kafkaAdvertisedPort the port advertised to Kafka clients; 0 for the listening port
 * @param furtherListeners additional listeners, each {@code NAME://host:port}, for Kafka clients
 *     that use another host name; use the same listener names as on the brokers
 * @param furtherAdvertised the advertised addresses of the additional listeners, in the same form;
 *     defaults to their listening addresses
 * @param rack the gateway's rack, if any
 * @param heartbeat how often the gateway sends a heartbeat to the controller; at least 50 ms, and
 *     at most a third of the controller's session timeout
 * @param bodyBytesMax the maximum size of an HTTP body or an NDJSON line, 1 KB to 1 GB
 * @param requestBytesMax the total memory for incoming HTTP bodies and outgoing pages; at least 1
 *     MB; defaults to half the heap size; above it, requests wait and then receive 503
 * @param produceBufferBytes the total memory for unacknowledged records; at least 1 MB; defaults to
 *     64 MB or an eighth of the heap, whichever is smaller; above it, producers receive 503
 *     immediately
 * @param requestTimeout how long a leader may wait for its followers
 * @param deliveryTimeout how long a write is retried before the client receives an error
 * @param topicCreationTimeout how long to wait for the leaders of an automatically created topic
 * @param fetchBytes the maximum size of a fetch, 64 KB to 64 MB; larger values need fewer round
 *     trips but more memory per streamed partition
 * @param fetchWait how long a fetch waits at the end of a partition; not visible to clients
 * @param ringBytes the size of each streamed partition's buffer for subscribers that are slightly
 *     behind; subscribers that are further behind fetch separately
 * @param indexDir the directory for scratch files of table indexes, idempotency indexes and unsent
 *     output that outgrow their share of the heap; the temporary directory by default
 * @param indexBytesMax the limit for the indexes of all tables, separately for all schedules and
 *     all idempotency keys, and separately for the unsent output of sockets and streams; about 45
 *     bytes per key, and 75 while an index grows; 0 keeps them on the heap
 * @param socketsMax the maximum number of open WebSockets; above it, clients receive 429. By
 *     default the limit is derived from the heap, and clients above it receive 503
 * @param streamsMax the maximum number of open server-sent event and NDJSON streams; behaves like
 *     the WebSocket limit
 * @param socketMessageBytesMax the largest message that a WebSocket client may send
 * @param subscriptionsMax the maximum number of subscriptions per WebSocket
 * @param ping how often an idle WebSocket is pinged
 * @param silenceMax how long a WebSocket may be unresponsive before it is closed; three ping
 *     intervals by default
 * @param consumersMax the maximum number of REST consumer instances, by default derived from the
 *     heap; above it, clients receive 429
 * @param consumerBytesMax the total memory for poll responses in progress, as encoded; at least 1
 *     MB; defaults to an eighth of the heap; above it, polls receive 503
 * @param consumerInstanceTimeout how long a REST consumer may be idle before it is removed; at
 *     least 1 s; equivalent to Confluent's consumer.instance.timeout.ms
 * @param lagInterval how often consumer lag is measured for metrics; at least 1 s, because each
 *     measurement sends up to three requests to every broker
 * @param lagPartitionsMax the maximum number of consumed partitions that get their own lag metrics;
 *     above it, metrics are aggregated by topic, because an oversized scrape fails
 * @param lagReadsMax the maximum number of records read per measurement to determine the lag in
 *     seconds
 * @param canary whether to write and read one record per second in {@code __canary}, to measure the
 *     latency and availability that users see; off by default, because it writes continuously
 * @param allowedOrigins the origins of other pages that may use this gateway from a browser, such
 *     as {@code https://app.example.com}; {@code *} for all
 * @param connectUrl the Kafka Connect clusters whose connectors the dashboard shows, as one worker
 *     URL each, such as {@code http://connect:8083}; for workers with separate users, {@code
 *     http://user:password@connect:8083}
 * @param localConnectPort the port on which a gateway that listens only on loopback, and has no
 *     {@code connect-url}, looks for a Kafka Connect worker of its cluster; 0 disables this
 * @param webhookTargets the origins and address ranges that webhooks may be sent to, such as {@code
 *     https://*.example.com} and {@code 10.20.0.0/16}
 * @param signIn how HTTP clients authenticate
 * @param brokerProperties Kafka broker settings that apply on this gateway unless the cluster sets
 *     them, such as {@code auto.create.topics.enable}
 */
@ConfigurationProperties("taffrail.gateway")
public record GatewayProperties(
        @DefaultValue("1000") int nodeId,
        @DefaultValue("127.0.0.1:9093") List<String> controllers,
        @Nullable String advertisedHost,
        @DefaultValue("9094") int kafkaPort,
        @Nullable String kafkaHost,
        @DefaultValue("0") int kafkaAdvertisedPort,
        @DefaultValue List<String> furtherListeners,
        @DefaultValue List<String> furtherAdvertised,
        @Nullable String rack,
        @DefaultValue("500ms") Duration heartbeat,
        @DefaultValue("10MB") DataSize bodyBytesMax,
        @Nullable DataSize requestBytesMax,
        @Nullable DataSize produceBufferBytes,
        @DefaultValue("5s") Duration requestTimeout,
        @DefaultValue("10s") Duration deliveryTimeout,
        @DefaultValue("10s") Duration topicCreationTimeout,
        @DefaultValue("1MB") DataSize fetchBytes,
        @DefaultValue("5s") Duration fetchWait,
        @DefaultValue("4MB") DataSize ringBytes,
        @Nullable String indexDir,
        @DefaultValue("2GB") DataSize indexBytesMax,
        @Nullable Integer socketsMax,
        @Nullable Integer streamsMax,
        @DefaultValue("2MB") DataSize socketMessageBytesMax,
        @DefaultValue("100") int subscriptionsMax,
        @DefaultValue("15s") Duration ping,
        @DefaultValue("45s") Duration silenceMax,
        @Nullable Integer consumersMax,
        @Nullable DataSize consumerBytesMax,
        @DefaultValue("300s") Duration consumerInstanceTimeout,
        @DefaultValue("5s") Duration lagInterval,
        @DefaultValue("2000") int lagPartitionsMax,
        @DefaultValue("200") int lagReadsMax,
        @DefaultValue("false") boolean canary,
        @DefaultValue List<String> allowedOrigins,
        @DefaultValue List<String> connectUrl,
        @DefaultValue("8083") int localConnectPort,
        @DefaultValue List<String> webhookTargets,
        @DefaultValue SignIn signIn,
        @DefaultValue Map<String, String> brokerProperties) {

    private static final int PORT_MAX = 65_535;

    /** Most of it is outside of the heap, which is a measure of the machine all the same. */
    private static final int REQUESTS_PART_OF_HEAP = 2;

    private static final long PRODUCE_BUFFER_BYTES = 64L << 20;
    private static final int PRODUCE_PART_OF_HEAP = 8;

    /**
     * How HTTP clients say who they are.
     *
     * @param mode whether authentication is required: {@code auto} if there is an authorizer,
     *     {@code required} always; {@code optional} treats clients without credentials as
     *     User:ANONYMOUS, to which ACLs apply as usual
     * @param sessionMax how long a dashboard session lasts; at least 1 min
     * @param openIdIssuer the URL of an OpenID Connect provider for signing in to the dashboard,
     *     such as {@code https://login.example.com/realms/main}
     * @param openIdClient the client id of this cluster at the provider
     * @param openIdSecretFile the file that contains the client secret
     * @param openIdUserClaim the claim in the provider's token that contains the user name
     * @param openIdScopes the scopes that a sign-in requests; add {@code groups} if the provider
     *     sends groups only with it
     */
    public record SignIn(
            @DefaultValue("auto") SignInMode mode,
            @DefaultValue("12h") Duration sessionMax,
            @Nullable String openIdIssuer,
            @Nullable String openIdClient,
            @Nullable Path openIdSecretFile,
            @DefaultValue("sub") String openIdUserClaim,
            @DefaultValue({"openid", "profile", "email"}) List<String> openIdScopes) {

        public SignIn {
            require(
                    openIdScopes.contains("openid")
                            && openIdScopes.stream()
                                    .allMatch(scope -> scope.matches("[!#-\\[\\]-~]+")),
                    "sign-in.open-id-scopes",
                    openIdScopes,
                    "invalid: separate the scopes with commas, and include openid");
            require(
                    sessionMax.toMinutes() >= 1,
                    "sign-in.session-max",
                    sessionMax,
                    "below 1 min: increase it, or sessions expire immediately");
            boolean isWhole =
                    openIdIssuer == null || openIdClient != null && openIdSecretFile != null;
            require(
                    isWhole,
                    "sign-in.open-id-issuer",
                    openIdIssuer,
                    "incomplete: also set open-id-client and open-id-secret-file");
        }

        /**
         * @param kafkas settings in Kafka's names
         * @param isTransition whether those who show nothing may still do everything
         * @throws IllegalArgumentException when the file with the secret cannot be read
         */
        SignInSettings settings(Map<String, String> kafkas, boolean isTransition) {
            return new SignInSettings(mode, sessionMax, kafkas, isTransition, openId());
        }

        private @Nullable OpenIdClient openId() {
            if (openIdIssuer == null || openIdClient == null || openIdSecretFile == null) {
                return null;
            }
            String remedy = "Check taffrail.gateway.sign-in.open-id-secret-file.";
            String secret = TextFile.read(openIdSecretFile, remedy).strip();
            return new OpenIdClient(
                    openIdIssuer, openIdClient, secret, openIdUserClaim, openIdScopes);
        }
    }

    public GatewayProperties {
        AllowedOrigins.of(allowedOrigins);
        connectUrl.forEach(ConnectAddress::parse);
        if (localConnectPort < 0 || localConnectPort > 65_535) {
            throw new IllegalArgumentException(
                    "taffrail.gateway.local-connect-port is %d: use a port up to 65535, or 0 for none"
                            .formatted(localConnectPort));
        }
        var _ = new AllowList(webhookTargets);
        require(
                nodeId >= NodeRole.FIRST_GATEWAY_ID,
                "node-id",
                nodeId,
                "below " + NodeRole.FIRST_GATEWAY_ID + ", in the range of broker ids: increase it");
        require(
                kafkaPort >= GatewayListenerConfig.NONE && kafkaPort <= PORT_MAX,
                "kafka-port",
                kafkaPort,
                "outside the range -1 to " + PORT_MAX + ": choose a free port, or -1 for none");
        requireBetween("body-bytes-max", bodyBytesMax, 1024, 1L << 30);
        if (requestBytesMax != null) {
            requireBetween("request-bytes-max", requestBytesMax, 1L << 20, 1L << 40);
        }
        if (produceBufferBytes != null) {
            requireBetween("produce-buffer-bytes", produceBufferBytes, 1L << 20, 1L << 40);
        }
        requireBetween("fetch-bytes", fetchBytes, 64 * 1024, 64L << 20);
        requireBetween("ring-bytes", ringBytes, 64 * 1024, 1L << 30);
        requireBetween("socket-message-bytes-max", socketMessageBytesMax, 1024, 1L << 28);
        require(
                socketsMax == null || socketsMax >= 0,
                "sockets-max",
                socketsMax,
                "below 0: increase it");
        require(
                streamsMax == null || streamsMax >= 0,
                "streams-max",
                streamsMax,
                "below 0: increase it");
        require(
                consumersMax == null || consumersMax >= 0,
                "consumers-max",
                consumersMax,
                "below 0: increase it");
        if (consumerBytesMax != null) {
            requireBetween("consumer-bytes-max", consumerBytesMax, 1L << 20, 1L << 40);
        }
        require(
                consumerInstanceTimeout.toMillis() >= 1_000,
                "consumer-instance-timeout",
                consumerInstanceTimeout,
                "below 1 s: increase it, or consumers will expire between polls");
        require(
                lagInterval.toMillis() >= 1_000,
                "lag-interval",
                lagInterval,
                "below 1 s: increase it, or the requests will overload the brokers");
        require(
                lagPartitionsMax >= 1,
                "lag-partitions-max",
                lagPartitionsMax,
                "below 1: increase it");
        require(lagReadsMax >= 0, "lag-reads-max", lagReadsMax, "below 0: increase it");
        require(
                silenceMax.compareTo(ping) > 0,
                "silence-max",
                silenceMax,
                "not above ping " + ping + ": increase it, or every socket will be dropped");
        require(
                heartbeat.toMillis() >= 50,
                "heartbeat",
                heartbeat,
                "below 50 ms: increase it, or heartbeats will overload the controller");
    }

    private static void requireBetween(String name, DataSize value, long min, long max) {
        boolean isWithin = value.toBytes() >= min && value.toBytes() <= max;
        require(isWithin, name, value, "outside the range " + min + " to " + max + " bytes");
    }

    private static void require(boolean holds, String name, @Nullable Object value, String why) {
        if (!holds) {
            throw new IllegalArgumentException(
                    "taffrail.gateway." + name + " " + value + " is " + why);
        }
    }

    /**
     * @param httpHost the address that HTTP is served on
     */
    GatewayListenerConfig kafkaListener(String httpHost) {
        String host = kafkaHost == null ? httpHost : kafkaHost;
        return new GatewayListenerConfig(
                nodeId,
                host,
                kafkaPort,
                advertisedHost == null ? host : advertisedHost,
                kafkaAdvertisedPort,
                AdditionalListener.parse(furtherListeners, furtherAdvertised),
                brokerProperties);
    }

    /**
     * @param httpHost the address that HTTP is served on
     * @param isTransition whether clients still get in without signing in
     */
    GatewayConfig config(String httpHost, boolean isTransition) {
        var memory = new MemoryShares(NodeMemory.OF_PROCESS.heapBytes());
        var files = FileDescriptorLimits.ofProcess();
        return new GatewayConfig(
                nodeId,
                brokerProperties,
                bytes(bodyBytesMax),
                requestBytesMax == null
                        ? NodeMemory.OF_PROCESS.heapBytes() / REQUESTS_PART_OF_HEAP
                        : requestBytesMax.toBytes(),
                millis(topicCreationTimeout),
                new ProducerLimits(
                        produceBufferBytes == null
                                ? Math.min(
                                        PRODUCE_BUFFER_BYTES,
                                        NodeMemory.OF_PROCESS.heapBytes() / PRODUCE_PART_OF_HEAP)
                                : produceBufferBytes.toBytes(),
                        millis(requestTimeout),
                        millis(deliveryTimeout)),
                new FeedLimits(
                        bytes(fetchBytes),
                        millis(fetchWait),
                        ringBytes.toBytes(),
                        memory.feedBytes()),
                new SocketLimits(
                        ConnectionLimit.of(
                                "sockets",
                                "taffrail.gateway.sockets-max",
                                socketsMax,
                                memory.sockets(),
                                files.sockets()),
                        bytes(socketMessageBytesMax),
                        subscriptionsMax,
                        ping.toMillis(),
                        silenceMax.toMillis()),
                ConnectionLimit.of(
                        "streams",
                        "taffrail.gateway.streams-max",
                        streamsMax,
                        memory.streams(),
                        files.streams()),
                indexSpace(memory.tableBytes()),
                indexSpace(memory.keyBytes()),
                indexSpace(memory.unreadBytes()),
                new PullLimits(
                        consumersMax == null ? memory.consumers() : consumersMax,
                        consumerBytesMax == null
                                ? memory.polledBytes()
                                : consumerBytesMax.toBytes(),
                        consumerInstanceTimeout.toMillis()),
                new LagLimits(millis(lagInterval), lagPartitionsMax, lagReadsMax),
                new OpenListeners.Bound(
                        nodeId,
                        httpHost,
                        kafkaListener(httpHost).host(),
                        new AnonymousAccess(
                                brokerProperties, isTransition, signIn.mode()::rejectsAnonymous)));
    }

    private static int bytes(DataSize size) {
        return Math.toIntExact(size.toBytes());
    }

    private static int millis(Duration duration) {
        return Math.toIntExact(duration.toMillis());
    }

    private IndexSpace indexSpace(long heapBytes) {
        long bytesMax = indexBytesMax.toBytes();
        if (bytesMax < 0) {
            throw new IllegalArgumentException(
                    "taffrail.gateway.index-bytes-max "
                            + bytesMax
                            + " is negative: 0 keeps indexes on the heap");
        }
        Path directory =
                Path.of(indexDir == null ? System.getProperty("java.io.tmpdir") : indexDir);
        return new IndexSpace(
                heapBytes, bytesMax == 0 ? null : IndexFiles.in(directory, bytesMax), bytesMax);
    }
}
