package io.taffrail.copy.kafka;

import io.taffrail.copy.run.CopyException;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.config.AccessConfigs;
import io.taffrail.kernel.metadata.ImageCodec;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.wire.ExportMetadataRequest;
import io.taffrail.protocol.wire.ExportMetadataResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Knows the cluster's metadata, sends each request to the right node, and retries it. */
public final class Router {

    private static final long FIRST_CONTACT_MS = 15_000;
    private static final byte BROKER = 4;

    private final Connections connections;
    private final Run run;

    private final NodeChoice choice;

    private volatile Map<Integer, NodeAddress> brokers = Map.of();
    private volatile MetadataImage image = MetadataImage.EMPTY;

    /**
     * The cluster's metadata at one moment.
     *
     * @param topicDefaults the settings of a topic without overrides
     */
    public record Metadata(MetadataImage image, Map<String, String> topicDefaults) {}

    /** A request to the leader of a partition. */
    @FunctionalInterface
    interface LeaderRequest<T> {
        T send(NodeAddress leader, int leaderEpoch, boolean isRetried) throws IOException;
    }

    /** The topic of a request has been deleted. */
    public static final class TopicDeleted extends RuntimeException {
        private static final long serialVersionUID = 1L;

        TopicDeleted(PartitionRef partition) {
            super("Topic " + partition.topic() + " has been deleted.");
        }
    }

    public Router(Connections connections, Run run) {
        this.connections = connections;
        this.run = run;
        this.choice = new NodeChoice(run);
    }

    /** Includes every change that was made before the call. */
    public Metadata metadata() {
        long timeoutMs =
                brokers.isEmpty()
                        ? Math.min(FIRST_CONTACT_MS, run.limits().timeoutMs())
                        : run.limits().timeoutMs();
        return run.retry("read the cluster's metadata", timeoutMs, this::refresh);
    }

    /** Like {@link #metadata}, without retries. */
    public Metadata refresh() throws IOException {
        return decode(export());
    }

    /** Like {@link #refresh}, but null unless the user is a super user. */
    public @Nullable Metadata refreshIfAllowed() throws IOException {
        ExportMetadataResponse exported = export();
        return exported.errorCode() == Errors.CLUSTER_AUTHORIZATION_FAILED.code()
                ? null
                : decode(exported);
    }

    private ExportMetadataResponse export() throws IOException {
        var known = new ArrayList<>(brokers.values());
        known.addAll(connections.bootstrapServers());
        var listed =
                send(
                        choice.among(known),
                        new MetadataRequestData().setTopics(List.of()),
                        12,
                        MetadataResponseData.class);
        Map<Integer, NodeAddress> found = new TreeMap<>();
        for (var node : listed.brokers()) {
            if (node.nodeId() < NodeRole.FIRST_GATEWAY_ID) {
                found.put(node.nodeId(), new NodeAddress(node.host(), node.port()));
            }
        }
        brokers = found;
        return send(anyBroker(), new ExportMetadataRequest(), 0, ExportMetadataResponse.class);
    }

    private Metadata decode(ExportMetadataResponse exported) throws IOException {
        check(exported.errorCode(), exported.errorMessage());
        Map<String, String> defaults = new TreeMap<>();
        exported.topicDefaults().forEach(each -> defaults.put(each.name(), each.value()));
        return new Metadata(
                update(ImageCodec.decodeImage(ByteBuffer.wrap(exported.image()))), defaults);
    }

    private synchronized MetadataImage update(MetadataImage exported) {
        if (!image.clusterId().isEmpty() && !image.clusterId().equals(exported.clusterId())) {
            throw new CopyException(
                    "The brokers of cluster %s have been replaced by those of cluster %s.",
                    image.clusterId(), exported.clusterId());
        }
        image = exported;
        return exported;
    }

    /** The latest known metadata. */
    public MetadataImage image() {
        return image;
    }

    /** The rules that a broker applies to the latest known metadata. */
    public AccessRules accessRules() throws IOException {
        Map<Integer, NodeAddress> known = brokers;
        NodeAddress node = choice.among(List.copyOf(known.values()));
        int id =
                known.keySet().stream()
                        .filter(each -> node.equals(known.get(each)))
                        .findFirst()
                        .orElseThrow();
        var request = new DescribeConfigsRequestData();
        request.resources()
                .add(
                        new DescribeConfigsRequestData.DescribeConfigsResource()
                                .setResourceType(BROKER)
                                .setResourceName(Integer.toString(id))
                                .setConfigurationKeys(
                                        List.of(
                                                AccessConfigs.AUTHORIZER_CLASS_NAME,
                                                AccessConfigs.SUPER_USERS,
                                                AccessConfigs.ALLOW_EVERYONE_IF_NO_ACL_FOUND)));
        var result = send(node, request, 4, DescribeConfigsResponseData.class).results().getFirst();
        check(result.errorCode(), result.errorMessage());
        Map<String, String> settings = new TreeMap<>();
        result.configs()
                .forEach(each ->
                        settings.put(each.name(), Objects.requireNonNullElse(each.value(), "")));
        return AccessConfigs.rules(image, settings);
    }

    NodeAddress anyBroker() throws IOException {
        return choice.among(List.copyOf(brokers.values()));
    }

    /** Null while the partition has no leader, or if it has been deleted. */
    public @Nullable Leader leaderOf(PartitionRef partition) {
        PartitionImage current = image.partition(partition.topicId(), partition.number());
        NodeAddress address = current == null ? null : brokers.get(current.leader());
        return current == null || address == null
                ? null
                : new Leader(address, current.leaderEpoch());
    }

    public LogRequests requests() {
        return new LogRequests(this::send);
    }

    NodeAddress addressOf(int brokerId) throws IOException {
        NodeAddress address = brokers.get(brokerId);
        if (address == null) {
            throw new IOException(
                    brokerId < 0
                            ? "the partition has no leader"
                            : "broker " + brokerId + " is down");
        }
        return address;
    }

    NodeAddress coordinatorOf(String group) throws IOException {
        var request = new FindCoordinatorRequestData().setCoordinatorKeys(List.of(group));
        var found =
                send(anyBroker(), request, 4, FindCoordinatorResponseData.class)
                        .coordinators()
                        .getFirst();
        check(found.errorCode(), found.errorMessage());
        return new NodeAddress(found.host(), found.port());
    }

    /** Retries with newer metadata after each failure. */
    public <T> T retry(String action, Run.Attempt<T> attempt) {
        return retry(run, action, attempt, this::refresh);
    }

    static <T> T retry(Run run, String action, Run.Attempt<T> attempt, Run.Attempt<?> refresh) {
        return run.retry(
                action,
                run.limits().timeoutMs(),
                () -> {
                    try {
                        return attempt.run();
                    } catch (IOException e) {
                        try {
                            refresh.run();
                        } catch (IOException unavailable) {
                            e.addSuppressed(unavailable);
                        }
                        throw e;
                    } catch (CopyException e) {
                        throw new CopyException(
                                "Cannot %s. %s", action, String.valueOf(e.getMessage()));
                    }
                });
    }

    <T> T atLeader(String verb, PartitionRef partition, LeaderRequest<T> request) {
        var attempts = new AtomicInteger();
        return retry(
                verb + " " + partition,
                () -> {
                    boolean isRetried = attempts.incrementAndGet() > 1;
                    PartitionImage current =
                            image.partition(partition.topicId(), partition.number());
                    if (current == null) {
                        throw new TopicDeleted(partition);
                    }
                    return request.send(
                            addressOf(current.leader()), current.leaderEpoch(), isRetried);
                });
    }

    <T extends ApiMessage> T send(NodeAddress node, ApiMessage request, int version, Class<T> type)
            throws IOException {
        try {
            return type.cast(connections.send(node, request, (short) version));
        } catch (IOException e) {
            choice.onFailure(node);
            throw e;
        }
    }

    /** Throws an {@link IOException} for a retriable error, and fails the run for any other. */
    static void check(short errorCode, @Nullable String message) throws IOException {
        String why = rejection(errorCode, message);
        if (why != null) {
            throw new CopyException("The cluster rejected the request: %s", why);
        }
    }

    /** Throws an {@link IOException} for a retriable error, and describes any other. */
    static @Nullable String rejection(short errorCode, @Nullable String message)
            throws IOException {
        Errors error = Errors.forCode(errorCode);
        if (error.exception() instanceof RetriableException) {
            throw new IOException(reason(errorCode, message));
        }
        return error == Errors.NONE ? null : reason(errorCode, message);
    }

    static String reason(short errorCode, @Nullable String message) {
        Errors error = Errors.forCode(errorCode);
        return message == null || message.isEmpty()
                ? error.name() + ": " + error.message()
                : message;
    }
}
