package io.taffrail.copy.kafka;

import io.taffrail.copy.run.CopyException;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.wire.Api;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.ExportMetadataRequest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLException;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.network.ChannelState;
import org.apache.kafka.common.network.NetworkReceive;
import org.apache.kafka.common.network.NetworkSend;
import org.apache.kafka.common.network.Selectable;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.SendBuilder;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;

/**
 * Connections on the network layer of Kafka's client, so that all its TLS and SASL settings apply.
 * Each thread has a selector with its own sockets.
 */
public final class SocketConnections implements Connections {

    private static final int RESPONSE_BYTES_MAX = 256 << 20;
    private static final long CONNECT_MS = 10_000;
    private static final long RESPONSE_MS = 45_000;
    private static final long POLL_MS = 1_000;

    /**
     * A socket that has been unused for longer is replaced, because its peer may have vanished.
     * This is below {@link #RESPONSE_MS}, so that the threads do not time out one after another.
     */
    private static final long IDLE_MS = 30_000;

    private final AdminClientConfig config;
    private final String clientId;
    private final LongSupplier stopwatchMs;
    private final Map<Thread, Sockets> byThread = new HashMap<>();

    private boolean isClosed;

    private record Sockets(Selector selector, Map<NodeAddress, Long> usedMs) {}

    /** The connections of a backup or a restore. */
    public SocketConnections(Properties settings) {
        this(settings, "taffrail-backup");
    }

    /**
     * @param settings those of a Kafka client
     */
    public SocketConnections(Properties settings, String clientId) {
        this(settings, clientId, Time.SYSTEM::hiResClockMs);
    }

    SocketConnections(Properties settings, String clientId, LongSupplier stopwatchMs) {
        this.clientId = clientId;
        this.stopwatchMs = stopwatchMs;
        TokenEndpoints.allow(settings);
        config = new AdminClientConfig(settings);
        try {
            if (config.getPassword(SaslConfigs.SASL_JAAS_CONFIG) != null) {
                JaasContext.loadClientContext(config.values());
            }
        } catch (RuntimeException e) {
            // The parser's message can have a part of the password.
            throw new CopyException(
                    "Cannot parse sasl.jaas.config. Use …ScramLoginModule required username=\"…\" password=\"…\";");
        }
    }

    @Override
    public List<NodeAddress> bootstrapServers() {
        try {
            return config.getList(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG).stream()
                    .map(server -> NodeAddress.parse(server.replaceFirst("^\\w+://", "")))
                    .toList();
        } catch (IllegalArgumentException e) {
            throw new CopyException("Cannot connect: %s.", String.valueOf(e.getMessage()));
        }
    }

    @Override
    public ApiMessage send(NodeAddress node, ApiMessage request, short version) throws IOException {
        Sockets sockets = sockets();
        Selector selector = sockets.selector();
        if (sockets.usedMs().remove(node) instanceof Long usedMs
                && stopwatchMs.getAsLong() - usedMs > IDLE_MS) {
            selector.close(node.toString());
        }
        try {
            if (request instanceof ExportMetadataRequest) {
                requireBackups(selector, node);
            }
            ApiMessage response = send(selector, node, request, version);
            sockets.usedMs().put(node, stopwatchMs.getAsLong());
            return response;
        } catch (IOException | RuntimeException e) {
            selector.close(node.toString());
            throw e;
        }
    }

    private synchronized Sockets sockets() {
        if (isClosed) {
            throw new CopyException("The operation was cancelled.");
        }
        for (Thread ended : byThread.keySet().stream().filter(each -> !each.isAlive()).toList()) {
            Objects.requireNonNull(byThread.remove(ended)).selector().close();
        }
        return byThread.computeIfAbsent(
                Thread.currentThread(), _ -> new Sockets(newSelector(), new HashMap<>()));
    }

    /** A broker closes the connection for an API that it does not know, without saying why. */
    private void requireBackups(Selector selector, NodeAddress broker) throws IOException {
        var request =
                new ApiVersionsRequestData()
                        .setClientSoftwareName(ApiCatalog.SOFTWARE_NAME)
                        .setClientSoftwareVersion("1");
        var versions = (ApiVersionsResponseData) send(selector, broker, request, (short) 3);
        if (versions.apiKeys().find(ApiCatalog.EXPORT_METADATA) == null) {
            throw new CopyException(
                    "The broker at %s does not support backups, which need Taffrail. To copy a Kafka cluster, see docs/guides/migrate-from-kafka.md.",
                    broker);
        }
    }

    private Selector newSelector() {
        var log = new LogContext();
        return new Selector(
                RESPONSE_BYTES_MAX,
                Selector.NO_IDLE_TIMEOUT_MS,
                new Metrics(),
                Time.SYSTEM,
                "backup",
                Map.of(),
                false,
                newChannelBuilder(log),
                log);
    }

    /** This logs in, which fails while an OAuth endpoint is unavailable. */
    private ChannelBuilder newChannelBuilder(LogContext log) {
        try {
            return ClientUtils.createChannelBuilder(config, Time.SYSTEM, log);
        } catch (KafkaException e) {
            Throwable cause = e;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            String why = String.valueOf(cause.getMessage());
            throw new CopyException(
                    "Cannot apply the security settings: %s%s",
                    why, why.contains("No LoginModule found") ? ". Add its jar to CLASSPATH." : "");
        }
    }

    private ApiMessage send(Selector selector, NodeAddress node, ApiMessage request, short version)
            throws IOException {
        String id = node.toString();
        if (selector.channel(id) == null) {
            selector.connect(
                    id,
                    new InetSocketAddress(node.host(), node.port()),
                    Selectable.USE_DEFAULT_BUFFER_SIZE,
                    Selectable.USE_DEFAULT_BUFFER_SIZE);
        }
        await(selector, id, CONNECT_MS, () -> selector.isChannelReady(id));
        Api api = ApiCatalog.get(request.apiKey());
        var header =
                new RequestHeaderData()
                        .setRequestApiKey(api.key())
                        .setRequestApiVersion(version)
                        .setClientId(clientId);
        selector.send(
                new NetworkSend(
                        id,
                        SendBuilder.buildRequestSend(
                                new RequestHeader(header, api.requestHeaderVersion(version)),
                                request)));
        // Any node can provide these, so a frozen one is not waited for.
        boolean isQuick =
                request instanceof MetadataRequestData || request instanceof ApiVersionsRequestData;
        await(
                selector,
                id,
                isQuick ? CONNECT_MS : RESPONSE_MS,
                () -> !selector.completedReceives().isEmpty());
        NetworkReceive received = selector.completedReceives().iterator().next();
        selector.clearCompletedReceives();
        var in = new ByteBufferAccessor(received.payload());
        new ResponseHeaderData().read(in, api.responseHeaderVersion(version));
        return api.responses().read(in, version);
    }

    private void await(Selector selector, String id, long timeoutMs, BooleanSupplier isDone)
            throws IOException {
        long untilMs = stopwatchMs.getAsLong() + timeoutMs;
        while (!isDone.getAsBoolean()) {
            if (stopwatchMs.getAsLong() > untilMs || Thread.currentThread().isInterrupted()) {
                throw new IOException(id + " did not respond within " + timeoutMs + " ms");
            }
            selector.poll(POLL_MS);
            ChannelState closed = selector.disconnected().get(id);
            if (closed != null && closed.exception() != null) {
                Throwable cause = closed.exception().getCause();
                throw new CopyException(
                        "Cannot authenticate at %s: %s%s",
                        id,
                        String.valueOf(closed.exception().getMessage()),
                        cause instanceof SSLException ? ": " + cause.getMessage() : "");
            }
            if (closed != null) {
                throw new IOException(
                        id
                                + (closed.state() == ChannelState.State.NOT_CONNECTED
                                        ? " cannot be reached"
                                        : " closed the connection"));
            }
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        byThread.values().forEach(each -> each.selector().close());
        byThread.clear();
    }
}
