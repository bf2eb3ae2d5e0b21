package io.taffrail.gateway.app;

import io.taffrail.gateway.api.GatewayListenerConfig;
import io.taffrail.gateway.app.signin.SignInMode;
import io.taffrail.gateway.app.signin.SignInSettings;
import io.taffrail.gateway.app.signin.SignInSettings.OpenIdClient;
import io.taffrail.gateway.consume.PullLimits;
import io.taffrail.gateway.dashboard.OpenListeners;
import io.taffrail.gateway.dashboard.Strangers;
import io.taffrail.gateway.dashboard.connect.ConnectAddress;
import io.taffrail.gateway.keys.IndexFiles;
import io.taffrail.gateway.keys.IndexSpace;
import io.taffrail.gateway.lag.LagLimits;
import io.taffrail.gateway.origin.AllowedOrigins;
import io.taffrail.gateway.produce.ProducerLimits;
import io.taffrail.gateway.rest.ConnectionBound;
import io.taffrail.gateway.stream.FeedLimits;
import io.taffrail.gateway.ws.SocketLimits;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.protocol.server.FurtherListener;
import java.io.IOException;
import java.nio.file.Files;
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
 * @param nodeId this gateway's id in the cluster, from 1000; each gateway has its own
 * @param controllers every controller, as host:port; not used where a controller shares the process
 * @param advertisedHost the host name at which other nodes reach this gateway; by default the
 *     address that it listens on
 * @param kafkaPort the port for Kafka clients, 9094; 0 takes a free port, -1 opens none, and then
 *     the gateway coordinates no groups; not used where a broker shares the process
 * @param kafkaHost the address to listen on for Kafka clients; by default that of HTTP
 * @param kafkaAdvertisedPort the port that is advertised to Kafka clients; 0 for the one that it
 *     listens on
 * @param furtherListeners further listeners, each {@code NAME://host:port}, for Kafka clients that
 *     use another host name; with the same listener names as on the brokers
 * @param furtherAdvertised the advertised addresses of the further listeners, in the same form; by
 *     default the addresses that they listen on
 * @param rack the rack of the gateway, or nothing
 * @param heartbeat how often the gateway sends a heartbeat to the controller; at least 50 ms; below
 *     the controller's session timeout by a factor of 3 or more
 * @param bodyBytesMax the largest HTTP body and the longest NDJSON line, 1 KB..1 GB
 * @param requestBytesMax the memory of HTTP bodies that arrive and of pages that leave, in all;
 *     from 1 MB; half as much as the heap, if not given; above it requests wait, and then get 503
 * @param produceBufferBytes the memory of records that are not acknowledged yet, in all; from 1 MB;
 *     64 MB, or an eighth of a smaller heap, if not given; above it producers get 503 at once
 * @param requestTimeout how long a leader may wait for its followers
 * @param deliveryTimeout how long a record is tried before its sender gets an error
 * @param topicCreationTimeout how long a topic that is created by use may take to get its leaders
 * @param fetchBytes what one fetch may bring, 64 KB..64 MB; larger ones cost fewer round trips and
 *     more memory per partition that is streamed
 * @param fetchWait how long a fetch waits at the end of a partition; clients see no difference
 * @param ringBytes the batches of each streamed partition that are kept for subscribers that are
 *     slightly behind; subscribers further behind read by themselves
 * @param indexDir the directory for scratch files of table indexes, idempotency indexes and unsent
 *     output that outgrow their share of the heap; the temporary directory by default
 * @param indexBytesMax the limit for the indexes of all tables, separately for all idempotency
 *     keys, and separately for the unsent output of sockets and streams; about 45 bytes per key,
 *     and 75 while an index grows; 0 keeps them on the heap
 * @param socketsMax WebSockets at a time; above it 429. As many as the heap has room for, if not
 *     given; above that 503
 * @param streamsMax streams of server-sent events and NDJSON at a time, in the same way
 * @param socketMessageBytesMax the largest message that a WebSocket client may send
 * @param subscriptionsMax subscriptions on one WebSocket
 * @param ping how often a silent WebSocket gets a ping
 * @param silenceMax how long a WebSocket may be silent before it is closed; three pings by default
 * @param consumersMax instances of REST consumers at a time, by default as many as the heap has
 *     room for; above it 429
 * @param consumerBytesMax the records of all polls that are being answered, as they are sent; from
 *     1 MB, by default an eighth of the heap; above it polls get 503
 * @param consumerInstanceTimeout how long a REST consumer may be without a request before it is
 *     removed; from 1 s; Confluent's consumer.instance.timeout.ms
 * @param lagInterval how often the lags of groups are measured for metrics; from 1 s, since each
 *     time costs every broker two requests
 * @param lagPartitionsMax how many partitions that groups read have metrics of their own; above it
 *     metrics are by topic, because a scrape that is too long is lost
 * @param lagReadsMax how many records are read each time for their age
 * @param canary whether to write and read a record a second in {@code __canary}, to measure the
 *     latency and availability that users see; off by default, because it writes as long as the
 *     cluster runs
 * @param allowedOrigins the origins of other pages that may use this gateway from a browser, such
 *     as {@code https://app.example.com}; {@code *} for all
 * @param connectUrl the addresses of Kafka Connect clusters whose connectors the dashboard shows,
 *     one worker of each, such as {@code http://connect:8083}; with a user where workers ask for
 *     one, {@code http://user:password@connect:8083}
 * @param signIn how HTTP clients say who they are
 * @param brokerProperties settings in Kafka's names that hold here where the cluster has none, such
 *     as {@code auto.create.topics.enable}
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
     * @param mode whether they are asked: {@code auto} when there is an authorizer, or always,
     *     which is {@code required}; {@code optional} takes one who shows nothing for
     *     User:ANONYMOUS, to whom ACLs apply as to others
     * @param sessionMax how long a user stays signed in at the dashboard; from 1 min
     * @param openIdIssuer the address of a provider of OpenID Connect, at which people can sign in
     *     to the dashboard, such as {@code https://login.example.com/realms/main}
     * @param openIdClient the id that this cluster has at the provider
     * @param openIdSecretFile the file with the secret that belongs to it
     * @param openIdUserClaim what of the provider's token is the user's name
     */
    public record SignIn(
            @DefaultValue("auto") SignInMode mode,
            @DefaultValue("12h") Duration sessionMax,
            @Nullable String openIdIssuer,
            @Nullable String openIdClient,
            @Nullable Path openIdSecretFile,
            @DefaultValue("sub") String openIdUserClaim) {

        public SignIn {
            require(
                    sessionMax.toMinutes() >= 1,
                    "sign-in.session-max",
                    sessionMax,
                    "below 1 min: raise it, or nobody stays signed in");
            boolean isWhole =
                    openIdIssuer == null || openIdClient != null && openIdSecretFile != null;
            require(
                    isWhole,
                    "sign-in.open-id-issuer",
                    openIdIssuer,
                    "useless alone: set open-id-client and open-id-secret-file beside it");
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
            try {
                String secret = Files.readString(openIdSecretFile).strip();
                return new OpenIdClient(openIdIssuer, openIdClient, secret, openIdUserClaim);
            } catch (IOException e) {
                throw new IllegalArgumentException(
                        "taffrail.gateway.sign-in.open-id-secret-file "
                                + openIdSecretFile
                                + " cannot be read: "
                                + e,
                        e);
            }
        }
    }

    public GatewayProperties {
        AllowedOrigins.of(allowedOrigins);
        connectUrl.forEach(ConnectAddress::parse);
        require(
                nodeId >= NodeRole.FIRST_GATEWAY_ID,
                "node-id",
                nodeId,
                "below " + NodeRole.FIRST_GATEWAY_ID + ", where brokers are: raise it");
        require(
                kafkaPort >= GatewayListenerConfig.NONE && kafkaPort <= PORT_MAX,
                "kafka-port",
                kafkaPort,
                "not within -1 and " + PORT_MAX + ": choose a free one, or -1 for none");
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
                "below 0: raise it");
        require(
                streamsMax == null || streamsMax >= 0,
                "streams-max",
                streamsMax,
                "below 0: raise it");
        require(
                consumersMax == null || consumersMax >= 0,
                "consumers-max",
                consumersMax,
                "below 0: raise it");
        if (consumerBytesMax != null) {
            requireBetween("consumer-bytes-max", consumerBytesMax, 1L << 20, 1L << 40);
        }
        require(
                consumerInstanceTimeout.toMillis() >= 1_000,
                "consumer-instance-timeout",
                consumerInstanceTimeout,
                "below 1 s: raise it, or consumers go between two polls");
        require(
                lagInterval.toMillis() >= 1_000,
                "lag-interval",
                lagInterval,
                "below 1 s: raise it, or brokers do little else");
        require(lagPartitionsMax >= 1, "lag-partitions-max", lagPartitionsMax, "below 1: raise it");
        require(lagReadsMax >= 0, "lag-reads-max", lagReadsMax, "below 0: raise it");
        require(
                silenceMax.compareTo(ping) > 0,
                "silence-max",
                silenceMax,
                "not above ping " + ping + ": raise it, or every socket is dropped");
        require(
                heartbeat.toMillis() >= 50,
                "heartbeat",
                heartbeat,
                "below 50 ms: raise it, or the controller does nothing else");
    }

    private static void requireBetween(String name, DataSize value, long min, long max) {
        boolean isWithin = value.toBytes() >= min && value.toBytes() <= max;
        require(isWithin, name, value, "not within " + min + " and " + max + " bytes");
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
    GatewayListenerConfig kafkaDoor(String httpHost) {
        String host = kafkaHost == null ? httpHost : kafkaHost;
        return new GatewayListenerConfig(
                nodeId,
                host,
                kafkaPort,
                advertisedHost == null ? host : advertisedHost,
                kafkaAdvertisedPort,
                FurtherListener.parse(furtherListeners, furtherAdvertised),
                brokerProperties);
    }

    /**
     * @param httpHost the address that HTTP is served on
     * @param isTransition whether clients still get in without signing in
     */
    GatewayConfig config(String httpHost, boolean isTransition) {
        var memory = new MemoryShares(Runtime.getRuntime().maxMemory());
        var files = FileShares.ofProcess();
        return new GatewayConfig(
                nodeId,
                brokerProperties,
                bytes(bodyBytesMax),
                requestBytesMax == null
                        ? Runtime.getRuntime().maxMemory() / REQUESTS_PART_OF_HEAP
                        : requestBytesMax.toBytes(),
                millis(topicCreationTimeout),
                new ProducerLimits(
                        produceBufferBytes == null
                                ? Math.min(
                                        PRODUCE_BUFFER_BYTES,
                                        Runtime.getRuntime().maxMemory() / PRODUCE_PART_OF_HEAP)
                                : produceBufferBytes.toBytes(),
                        millis(requestTimeout),
                        millis(deliveryTimeout)),
                new FeedLimits(
                        bytes(fetchBytes),
                        millis(fetchWait),
                        ringBytes.toBytes(),
                        memory.feedBytes()),
                new SocketLimits(
                        ConnectionBound.of(
                                "sockets",
                                "taffrail.gateway.sockets-max",
                                socketsMax,
                                memory.sockets(),
                                files.sockets()),
                        bytes(socketMessageBytesMax),
                        subscriptionsMax,
                        ping.toMillis(),
                        silenceMax.toMillis()),
                ConnectionBound.of(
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
                        kafkaDoor(httpHost).host(),
                        new Strangers(
                                brokerProperties, isTransition, signIn.mode()::refusesStrangers)));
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
