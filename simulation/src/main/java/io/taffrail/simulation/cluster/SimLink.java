package io.taffrail.simulation.cluster;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.NodeAdmitted;
import io.taffrail.controller.command.CommandReply.ReportsApplied;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.RegisterNode;
import io.taffrail.controller.command.ControllerCommand.ReportReplicas;
import io.taffrail.controller.liveness.Heartbeats.Heartbeat;
import io.taffrail.kernel.config.ClusterSettings;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataEntry;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.ReplicaReport;
import io.taffrail.kernel.metadata.RulesLevels;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A broker's link to the controllers over the simulated network. It performs the same steps as the
 * production link, in the same order, without the wire protocol.
 */
public final class SimLink {

    private static final long HEARTBEAT_MS = 500;
    private static final long FENCED_HEARTBEAT_MS = 20;
    private static final long RETRY_MS = 40;
    private static final long RESPONSE_TIMEOUT_MS = 1_000;

    private final SimWorld world;
    private final int nodeId;
    private final SimProcess process;
    private final UUID incarnationId;
    private final CompletableFuture<Void> left = new CompletableFuture<>();
    private Consumer<MetadataImage> listener = image -> {};
    private List<UUID> logDirectories = List.of();
    private BooleanSupplier wantsFence = () -> false;
    private Runnable onUnfencedHeartbeat = () -> {};
    private MetadataImage image = MetadataImage.EMPTY;
    private long nodeEpoch = -1;
    private Map<String, String> settings = Map.of();
    private int attempt;
    private boolean isRegistered;
    private boolean isLeaving;
    private boolean isClosed;

    public SimLink(SimWorld world, int nodeId, SimProcess process, UUID incarnationId) {
        this.world = world;
        this.nodeId = nodeId;
        this.process = process;
        this.incarnationId = incarnationId;
    }

    public MetadataImage image() {
        return image;
    }

    public long nodeEpoch() {
        return nodeEpoch;
    }

    /** Fetches the cluster's metadata without registering. */
    public void discover(Runnable onFound) {
        this.<List<MetadataEntry>>request(
                response -> world.controllers().follow(0, false, response),
                entries -> {
                    apply(entries == null ? List.of() : entries);
                    if (image.clusterId().isEmpty()) {
                        process.after(RETRY_MS * 1_000_000, () -> discover(onFound));
                    } else {
                        onFound.run();
                    }
                });
    }

    public void listen(Consumer<MetadataImage> to) {
        listener = to;
        to.accept(image);
    }

    /** Requests to be fenced while the condition holds. */
    void fenceWhile(BooleanSupplier wanted) {
        wantsFence = wanted;
    }

    /** Sets the callback for every heartbeat response that leaves the broker unfenced. */
    void whenUnfenced(Runnable callback) {
        onUnfencedHeartbeat = callback;
    }

    void declare(Map<String, String> properties) {
        settings = ClusterSettings.declaredIn(properties);
    }

    public void register(List<UUID> ofDirectories) {
        logDirectories = ofDirectories;
        register();
    }

    /**
     * Requests a controlled shutdown. Completes when the controllers approve it or are unreachable.
     */
    CompletableFuture<Void> leave() {
        isLeaving = true;
        if (isRegistered) {
            heartbeat(attempt);
        } else {
            left.complete(null);
        }
        return left;
    }

    void close() {
        isClosed = true;
    }

    /**
     * Fetches all committed metadata. Completes with true once it is in the image and the listener
     * has been notified.
     */
    public CompletableFuture<Boolean> refresh() {
        var refreshing = new CompletableFuture<Boolean>();
        int ofAttempt = attempt;
        this.<List<MetadataEntry>>request(
                response -> world.controllers().follow(image.appliedIndex(), false, response),
                entries -> {
                    boolean isKnown = entries != null && ofAttempt == attempt && isRegistered;
                    if (isKnown && entries != null) {
                        apply(entries);
                    }
                    refreshing.complete(isKnown);
                });
        return refreshing;
    }

    /**
     * @param onReply receives null if there was no response, in which case the command may still
     *     have been committed
     */
    void propose(ControllerCommand command, Consumer<@Nullable CommandReply> onReply) {
        request(response -> world.controllers().propose(command, response), onReply);
    }

    /** Equivalent to {@code ReplicaReports.send}. */
    void report(ReplicaReport report, IntConsumer onOutcome) {
        propose(
                new ReportReplicas(nodeId, nodeEpoch, List.of(report)),
                reply ->
                        onOutcome.accept(
                                reply instanceof ReportsApplied applied
                                        ? applied.partitionEpochs().getFirst()
                                        : ReplicaReport.REJECTED));
    }

    private void register() {
        if (isClosed) {
            return;
        }
        int ofAttempt = ++attempt;
        isRegistered = false;
        var command =
                new RegisterNode(
                        nodeId,
                        image.clusterId(),
                        incarnationId,
                        List.of(new Endpoint("KAFKA", "sim", nodeId)),
                        null,
                        logDirectories,
                        RulesLevels.SUPPORTED,
                        settings);
        this.<CommandReply>request(
                response -> world.controllers().register(command, nodeEpoch, response),
                reply -> {
                    if (ofAttempt != attempt || isClosed) {
                        return;
                    }
                    if (reply instanceof NodeAdmitted admitted) {
                        nodeEpoch = admitted.epoch();
                        isRegistered = true;
                        follow(ofAttempt);
                        heartbeat(ofAttempt);
                    } else {
                        retry();
                    }
                });
    }

    private void retry() {
        attempt++;
        isRegistered = false;
        if (isLeaving) {
            left.complete(null);
        } else {
            process.after(RETRY_MS * 1_000_000, this::register);
        }
    }

    private void heartbeat(int ofAttempt) {
        if (ofAttempt != attempt || isClosed) {
            return;
        }
        var heartbeat =
                new Heartbeat(
                        nodeId,
                        nodeEpoch,
                        image.appliedIndex(),
                        image.appliedIndex() == 0 || wantsFence.getAsBoolean(),
                        isLeaving);
        this.<SimControllers.HeartbeatStatus>request(
                response -> world.controllers().heartbeat(heartbeat, process, response),
                status -> onHeartbeatStatus(ofAttempt, status));
    }

    private void onHeartbeatStatus(int ofAttempt, SimControllers.@Nullable HeartbeatStatus status) {
        if (ofAttempt != attempt || isClosed) {
            return;
        }
        if (status == null || !status.isRegistered()) {
            retry();
        } else if (isLeaving && (status.mayStop() || status.isFenced())) {
            refresh().thenAccept(_ -> left.complete(null));
        } else {
            if (!status.isFenced()) {
                onUnfencedHeartbeat.run();
            }
            long pauseMs = status.isFenced() ? FENCED_HEARTBEAT_MS : HEARTBEAT_MS;
            process.after(pauseMs * 1_000_000, () -> heartbeat(ofAttempt));
        }
    }

    private void follow(int ofAttempt) {
        if (ofAttempt != attempt || isClosed) {
            return;
        }
        this.<List<MetadataEntry>>request(
                response -> world.controllers().follow(image.appliedIndex(), true, response),
                entries -> {
                    if (ofAttempt == attempt && !isClosed) {
                        // After a lost response the request is repeated, which is safe because
                        // entries are numbered.
                        apply(entries == null ? List.of() : entries);
                        follow(ofAttempt);
                    }
                });
    }

    private void apply(List<MetadataEntry> entries) {
        MetadataImage after = image;
        for (MetadataEntry entry : entries) {
            after = entry.index() == after.appliedIndex() + 1 ? after.evolve(entry) : after;
        }
        if (after != image) {
            image = after;
            listener.accept(after);
        }
    }

    /** Sends one request. The request and its response can each be delayed or lost. */
    private <T> void request(Consumer<Consumer<T>> request, Consumer<@Nullable T> onResponse) {
        new PendingRequest<T>(onResponse).begin(request);
    }

    private final class PendingRequest<T> {
        private final Consumer<@Nullable T> onResponse;
        private boolean isComplete;

        PendingRequest(Consumer<@Nullable T> onResponse) {
            this.onResponse = onResponse;
        }

        void begin(Consumer<Consumer<T>> request) {
            SimControllers controllers = world.controllers();
            world.network()
                    .send(
                            nodeId,
                            SimControllers.ID,
                            controllers.process(),
                            () -> {
                                if (controllers.hasLeader()) {
                                    request.accept(this::respond);
                                } else {
                                    respond(null);
                                }
                            });
            process.after(RESPONSE_TIMEOUT_MS * 1_000_000, () -> end(null));
        }

        private void respond(@Nullable T response) {
            world.network().send(SimControllers.ID, nodeId, process, () -> end(response));
        }

        private void end(@Nullable T response) {
            if (!isComplete) {
                isComplete = true;
                onResponse.accept(response);
            }
        }
    }
}
