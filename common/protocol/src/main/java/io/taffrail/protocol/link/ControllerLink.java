package io.taffrail.protocol.link;

import io.taffrail.kernel.config.ClusterSettings;
import io.taffrail.kernel.config.Protections;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.kernel.runtime.OwnProcess;
import io.taffrail.protocol.client.NodeClient;
import io.taffrail.protocol.security.NodeSecurity;
import io.taffrail.protocol.wire.DeclaredSettings;
import io.taffrail.protocol.wire.FollowMetadataRequest;
import io.taffrail.protocol.wire.FollowMetadataResponse;
import io.taffrail.protocol.wire.Requester;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.apache.kafka.common.message.BrokerRegistrationResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's link to the active controller: it registers, sends heartbeats and follows the metadata
 * log. Any thread may read the metadata ({@link FollowedImage}); all other state is owned by the
 * given loop. Every failure is handled the same way: back off, move to the next controller and
 * register again.
 */
public final class ControllerLink implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ControllerLink.class);

    private static final int FOLLOW_WAIT_MS = 5_000;

    private enum Phase {
        /** Looking for the active controller. */
        UNREGISTERED,
        REGISTERED,
        CLOSED
    }

    private final LinkConfig config;
    private final NodeClient client;
    private final Loop loop;
    private final FollowedImage followed;

    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final CompletableFuture<Void> left = new CompletableFuture<>();

    private final ControllerRotation rota;
    private final DuplicateWait duplicate;
    private volatile long nodeEpoch = -1;

    // Owned by the loop.
    private List<UUID> logDirectories = List.of();
    private BooleanSupplier wantsFence = () -> false;
    private Runnable onToldToServe = () -> {};
    private final Map<String, String> settings = new TreeMap<>();
    private boolean hasDeclared;
    private int attempt;
    private final RetryNotices notices = new RetryNotices();
    private volatile Phase phase = Phase.UNREGISTERED;

    /** Whether this node was unfenced in the last heartbeat response. */
    private volatile boolean isServing;

    private boolean isLeaving;

    public ControllerLink(LinkConfig config, NodeClient client, Loop loop) {
        this.config = config;
        this.client = client;
        this.loop = loop;
        this.followed = new FollowedImage(loop);
        this.duplicate = new DuplicateWait(loop);
        this.rota = new ControllerRotation(config.controllers());
    }

    /**
     * Discovers the cluster without joining it.
     * @return completes on the link's loop with the cluster id
     */
    public CompletableFuture<String> discover() {
        return new ClusterDiscovery(
                        loop,
                        rota,
                        followed,
                        config.retryMs(),
                        () -> askMetadata(Lanes.FOLLOW, -1, 0),
                        () -> phase == Phase.CLOSED)
                .begin();
    }

    /**
     * Like {@link #discover()}, but stops a node that would weaken the cluster's security. The
     * node's protections become part of its registration.
     */
    public CompletableFuture<Void> discover(NodeSecurity security) {
        return discover().thenRunAsync(() -> declareProtections(security), loop::execute);
    }

    private void declareProtections(NodeSecurity security) {
        if (security.isTransition()) {
            return;
        }
        List<String> enabled = security.protections();
        List<String> missing = Protections.missing(image(), config.nodeId(), enabled);
        if (!missing.isEmpty()) {
            String why = Protections.describeMissing(missing);
            end(why);
            throw new IllegalStateException(why);
        }
        if (!enabled.isEmpty()) {
            settings.put(Protections.SETTING, String.join(",", enabled));
        }
    }

    /**
     * Joins the cluster, and stays registered until the link is closed.
     * @param ofDirectories ids of the node's log directories; empty for a gateway
     */
    public void register(List<UUID> ofDirectories) {
        loop.execute(() -> {
            logDirectories = List.copyOf(ofDirectories);
            register();
        });
    }

    /** Makes a broker's static settings part of its registration. Call before {@link #register}. */
    public void declare(Map<String, String> properties) {
        loop.execute(() -> settings.putAll(ClusterSettings.declaredIn(properties)));
    }

    private boolean mustDeclare() {
        return !settings.isEmpty() && ClusterSettings.areSupported(image());
    }

    /**
     * Requests fencing while the condition holds. It is checked for each heartbeat.
     * @param wanted called on the link's loop
     */
    public void fenceWhile(BooleanSupplier wanted) {
        loop.execute(() -> wantsFence = wanted);
    }

    /**
     * Sets the callback for every heartbeat response in which the node is unfenced.
     * @param told called on the link's loop
     */
    public void whenToldToServe(Runnable told) {
        loop.execute(() -> onToldToServe = told);
    }

    /** The cluster's metadata; empty before the first response. */
    public MetadataImage image() {
        return followed.now();
    }

    /**
     * Calls the listener on the link's loop with the current image, and then with every new one.
     */
    public void listen(Consumer<MetadataImage> listener) {
        followed.listen(listener);
    }

    /**
     * Waits until the image satisfies the predicate.
     * @return completes on the link's loop with true, or with false on timeout
     */
    public CompletableFuture<Boolean> await(Predicate<MetadataImage> wanted, long timeoutMs) {
        return followed.await(wanted, timeoutMs);
    }

    /**
     * Fetches the latest metadata from the controller.
     * @return completes on the link's loop with true once the image is updated and all listeners
     * are notified, or with false if the request failed
     */
    public CompletableFuture<Boolean> refresh() {
        var refreshing = new CompletableFuture<Boolean>();
        loop.execute(() -> {
            int thisAttempt = attempt;
            askMetadata(Lanes.CONTROL, followed.knownIndex(), 0)
                    .whenComplete((response, failure) ->
                            loop.execute(() -> {
                                boolean isKnown =
                                        response != null
                                                && response.errorCode() == Errors.NONE.code()
                                                && thisAttempt == attempt
                                                && phase == Phase.REGISTERED;
                                if (isKnown) {
                                    followed.apply(response);
                                }
                                refreshing.complete(isKnown);
                            }));
        });
        return refreshing;
    }

    /** Whether a controller is responding, and has not fenced this node. Any thread. */
    public boolean isServing() {
        return isServing && phase == Phase.REGISTERED;
    }

    /** Completes when the node has been registered, has caught up, and may serve. */
    public CompletableFuture<Void> ready() {
        return ready;
    }

    /**
     * The epoch of the last registration; -1 before the first. It is kept while the link looks for
     * another controller, because it remains valid until the cluster assigns a new one.
     */
    public long nodeEpoch() {
        return nodeEpoch;
    }

    /** Sends a request to the last known active controller. */
    public <T extends ApiMessage> CompletableFuture<T> send(
            ApiMessage request, long timeoutMs, Class<T> responseType) {
        return client.send(rota.current(), Lanes.of(request), request, timeoutMs, responseType);
    }

    /** Like {@link #send}, for requests that may take the controller a long time. */
    public <T extends ApiMessage> CompletableFuture<T> lookUp(
            ApiMessage request, long timeoutMs, Class<T> responseType) {
        return client.send(rota.current(), Lanes.LOOK_UP, request, timeoutMs, responseType);
    }

    /** Sends on behalf of a user, in the given version or {@link NodeClient#HIGHEST_COMMON}. */
    public <T extends ApiMessage> CompletableFuture<T> sendFor(
            Requester requester, ApiMessage request, int version, long timeoutMs, Class<T> type) {
        return client.sendFor(
                requester, rota.current(), Lanes.of(request), request, version, timeoutMs, type);
    }

    /**
     * Requests a controlled shutdown, in which the controller first moves leadership away.
     * Completes on the link's loop once the controller agrees and all listeners know the new
     * leaders, or if the controller is unreachable.
     */
    public CompletableFuture<Void> leave() {
        loop.execute(() -> {
            isLeaving = true;
            if (phase != Phase.REGISTERED) {
                left.complete(null);
            } else {
                heartbeat(attempt);
            }
        });
        return left;
    }

    @Override
    public void close() {
        loop.execute(() -> phase = Phase.CLOSED);
    }

    /** Whether the attempt was abandoned or the link is closed. */
    private boolean isOver(int ofAttempt) {
        return ofAttempt != attempt || phase == Phase.CLOSED;
    }

    /**
     * @param afterIndex the response starts after this log index; -1 requests all metadata
     * @param waitMs how long the controller waits for new entries
     */
    private CompletableFuture<FollowMetadataResponse> askMetadata(
            int lane, long afterIndex, int waitMs) {
        return client.send(
                rota.current(),
                lane,
                new FollowMetadataRequest(config.nodeId(), nodeEpoch, afterIndex, waitMs),
                waitMs == 0 ? config.heartbeatMs() * 10 : waitMs * 3L,
                FollowMetadataResponse.class);
    }

    private void register() {
        if (phase == Phase.CLOSED) {
            return;
        }
        int thisAttempt = ++attempt;
        phase = Phase.UNREGISTERED;
        rota.begin();
        var request = Registration.request(config, image().clusterId(), logDirectories, nodeEpoch);
        hasDeclared = mustDeclare();
        if (!settings.isEmpty()) {
            // Sent even below the required rules level, which may have risen since. Older
            // controllers ignore it.
            DeclaredSettings.write(request, settings);
        }
        client.send(
                        rota.current(),
                        Lanes.CONTROL,
                        request,
                        config.heartbeatMs() * rota.heartbeatsToRegister(isServing),
                        BrokerRegistrationResponseData.class)
                .whenComplete((response, failure) ->
                        loop.execute(() -> onRegistered(thisAttempt, response, failure)));
    }

    private void onRegistered(
            int ofAttempt,
            @Nullable BrokerRegistrationResponseData response,
            @Nullable Throwable failure) {
        if (isOver(ofAttempt)) {
            return;
        }
        rota.note(response != null);
        if (response == null) {
            retry("cannot be reached: " + (failure == null ? "" : failure.getMessage()));
        } else if (response.errorCode() == Errors.POLICY_VIOLATION.code()) {
            end(Registration.decommissioned(config.nodeId()));
        } else if (!logDirectories.isEmpty() && duplicate.isFinal(response.errorCode(), image())) {
            end(Registration.duplicate(config.nodeId(), image()));
        } else if (response.errorCode() != Errors.NONE.code()) {
            retry(
                    "rejected this node's registration: "
                            + Registration.refusal(response.errorCode()));
        } else if (nodeEpoch < 0) {
            onAdmitted(ofAttempt, response.brokerEpoch());
        } else {
            RollbackCheck.run(
                    image(),
                    askMetadata(Lanes.CONTROL, -1, 0),
                    loop,
                    () -> isOver(ofAttempt),
                    () -> onAdmitted(ofAttempt, response.brokerEpoch()),
                    this::retry,
                    this::end);
        }
    }

    private void onAdmitted(int ofAttempt, long epoch) {
        duplicate.reset();
        nodeEpoch = epoch;
        phase = Phase.REGISTERED;
        notices.reset();
        follow(ofAttempt);
        heartbeat(ofAttempt);
    }

    /** Removes this process from the cluster after a fatal error. */
    private void end(String why) {
        phase = Phase.CLOSED;
        LOG.error("{}", why);
        OwnProcess.end(why);
        left.complete(null);
        ready.completeExceptionally(new IllegalStateException(why));
    }

    private void retry(String why) {
        attempt++;
        phase = Phase.UNREGISTERED;
        if (isLeaving) {
            left.complete(null);
            return;
        }
        notices.onRetry(rota.current(), why, config.retryMs());
        rota.pass();
        loop.schedule(
                rota.retryDelayMs(config.retryMs(), config.heartbeatMs(image())), this::register);
    }

    private void heartbeat(int ofAttempt) {
        if (isOver(ofAttempt)) {
            return;
        }
        var request =
                Registration.heartbeat(
                        config, nodeEpoch, image(), wantsFence.getAsBoolean(), isLeaving);
        boolean mayWait = !isServing || isLeaving;
        client.send(
                        rota.current(),
                        Lanes.HEARTBEAT,
                        request,
                        config.heartbeatMs() * ControllerRotation.heartbeatsToAnswer(mayWait),
                        BrokerHeartbeatResponseData.class)
                .whenComplete((response, failure) ->
                        loop.execute(() -> onHeartbeat(ofAttempt, response, failure)));
    }

    private void onHeartbeat(
            int ofAttempt,
            @Nullable BrokerHeartbeatResponseData response,
            @Nullable Throwable failure) {
        if (isOver(ofAttempt)) {
            return;
        }
        rota.note(response != null);
        if (response == null) {
            retry("did not respond: " + (failure == null ? "" : failure.getMessage()));
            return;
        }
        if (response.errorCode() != Errors.NONE.code()) {
            retry("rejected a heartbeat: " + Errors.forCode(response.errorCode()));
            return;
        }
        rota.resetBackoff();
        isServing = !response.isFenced();
        // A fenced node has no leadership to move first.
        if (isLeaving && (response.shouldShutDown() || response.isFenced())) {
            refresh().thenAccept(_ -> left.complete(null));
            return;
        }
        if (!response.isFenced()) {
            onToldToServe.run();
            ready.complete(null);
        }
        if (mustDeclare() != hasDeclared && !isLeaving) {
            // The rules level has changed. A repeated registration keeps its epoch.
            register();
            return;
        }
        // A fenced node sends its next heartbeat sooner, because the cluster is waiting for it.
        long pauseMs =
                response.isFenced()
                        ? Math.min(20, config.heartbeatMs())
                        : config.heartbeatMs(image());
        loop.schedule(pauseMs, () -> heartbeat(ofAttempt));
    }

    private void follow(int ofAttempt) {
        if (isOver(ofAttempt)) {
            return;
        }
        askMetadata(Lanes.FOLLOW, followed.knownIndex(), FOLLOW_WAIT_MS)
                .whenComplete((response, failure) ->
                        loop.execute(() -> onFollowed(ofAttempt, response, failure)));
    }

    private void onFollowed(
            int ofAttempt, @Nullable FollowMetadataResponse response, @Nullable Throwable failure) {
        if (isOver(ofAttempt)) {
            return;
        }
        if (response == null) {
            retry("stopped serving metadata: " + (failure == null ? "" : failure.getMessage()));
        } else if (response.errorCode() != Errors.NONE.code()) {
            retry("rejected the metadata fetch: " + Errors.forCode(response.errorCode()));
        } else {
            followed.apply(response);
            follow(ofAttempt);
        }
    }
}
