package io.taffrail.protocol.link;

import io.taffrail.kernel.config.AlertConfigs;
import io.taffrail.kernel.config.ClusterSettings;
import io.taffrail.kernel.config.LetterCase;
import io.taffrail.kernel.config.PassiveMode;
import io.taffrail.kernel.config.Protections;
import io.taffrail.kernel.config.TierConfigs;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.kernel.runtime.OwnProcess;
import io.taffrail.kernel.runtime.TimedExecutor;
import io.taffrail.protocol.client.Lane;
import io.taffrail.protocol.client.LanePurpose;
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
import org.apache.kafka.common.protocol.ApiKeys;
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

    /** The controller responds within two minutes, whatever timeout the request has. */
    private static final long LARGE_TIMEOUT_MS = 125_000;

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

    private final ControllerRotation rotation;
    private final DuplicateWait duplicate;
    private volatile long nodeEpoch = -1;

    // Owned by the loop.
    private List<UUID> logDirectories = List.of();
    private BooleanSupplier wantsFence = () -> false;
    private Runnable onUnfenced = () -> {};
    private final Map<String, String> settings = new TreeMap<>();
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
        this.followed = new FollowedImage(loop, client::follow);
        this.duplicate = new DuplicateWait(loop, config.heartbeatMs());
        this.rotation = new ControllerRotation(config.controllers(), client::disconnect);
    }

    /**
     * Discovers the cluster without joining it, and waits until it has a supported level.
     *
     * @return completes on the link's loop with the cluster id
     */
    public CompletableFuture<String> discover() {
        return new ClusterDiscovery(
                        loop,
                        rotation,
                        followed,
                        config.retryMs(),
                        () -> requestMetadata(LanePurpose.METADATA.lane(), -1, 0),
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
            failFatally(why);
            throw new IllegalStateException(why);
        }
        if (!enabled.isEmpty()) {
            settings.put(Protections.SETTING, String.join(",", enabled));
        }
    }

    /**
     * Joins the cluster, and stays registered until the link is closed.
     *
     * @param directoryIds ids of the node's log directories; empty for a gateway
     */
    public void register(List<UUID> directoryIds) {
        loop.execute(() -> {
            logDirectories = List.copyOf(directoryIds);
            register();
        });
    }

    /** Makes a broker's static settings part of its registration. Call before {@link #register}. */
    public void declare(Map<String, String> properties) {
        if (PassiveMode.isIn(properties)) {
            loop.execute(() -> settings.put(PassiveMode.SETTING, "true"));
        }
        loop.execute(() -> settings.putAll(ClusterSettings.declaredIn(properties)));
    }

    /** Declares where this gateway publishes alerts. Call before {@link #register}. */
    public void declareAlerts(String topic) {
        loop.execute(() -> settings.put(AlertConfigs.DECLARED_TOPIC, topic));
    }

    /** Declares the address of this broker's object store. Call before {@link #register}. */
    public void declareStore(String address) {
        loop.execute(() ->
                settings.putAll(Map.of(TierConfigs.DECLARED, "true", TierConfigs.URL, address)));
    }

    /** Declares that a log directory ignores letter case. Call before {@link #register}. */
    public void declareIgnoredCase() {
        loop.execute(() -> settings.put(LetterCase.IGNORED, "true"));
    }

    /**
     * Requests fencing while the condition holds. It is checked for each heartbeat.
     *
     * @param wanted called on the link's loop
     */
    public void fenceWhile(BooleanSupplier wanted) {
        loop.execute(() -> wantsFence = wanted);
    }

    /**
     * Sets the callback for every heartbeat response in which the node is unfenced.
     *
     * @param callback called on the link's loop
     */
    public void whenUnfenced(Runnable callback) {
        loop.execute(() -> onUnfenced = callback);
    }

    /** The cluster's metadata; empty before the first response. */
    public MetadataImage image() {
        return followed.current();
    }

    /** The loop of the link, for short tasks that use it. */
    public TimedExecutor executor() {
        return loop;
    }

    /**
     * Calls the listener on the link's loop with the current image, and then with every new one.
     */
    public void listen(Consumer<MetadataImage> listener) {
        followed.listen(listener);
    }

    /**
     * Waits until the image satisfies the predicate.
     *
     * @return completes on the link's loop with true, or with false on timeout
     */
    public CompletableFuture<Boolean> await(Predicate<MetadataImage> wanted, long timeoutMs) {
        return followed.await(wanted, timeoutMs);
    }

    /**
     * Fetches the latest metadata from the controller.
     *
     * @return completes on the link's loop with true once the image is updated and all listeners
     *     are notified, or with false if the request failed
     */
    public CompletableFuture<Boolean> refresh() {
        var refreshing = new CompletableFuture<Boolean>();
        loop.execute(() -> {
            int thisAttempt = attempt;
            requestMetadata(LanePurpose.CONTROL.lane(), followed.knownIndex(), 0)
                    .whenComplete((response, failure) ->
                            loop.execute(() -> {
                                boolean isRefreshed =
                                        response != null
                                                && response.errorCode() == Errors.NONE.code()
                                                && thisAttempt == attempt
                                                && phase == Phase.REGISTERED;
                                if (isRefreshed) {
                                    followed.apply(response, () -> refreshing.complete(true));
                                } else {
                                    refreshing.complete(false);
                                }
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
        return client.send(
                rotation.current(), LanePurpose.CONTROL.lane(), request, timeoutMs, responseType);
    }

    /** Like {@link #send}, for requests that may take the controller a long time. */
    public <T extends ApiMessage> CompletableFuture<T> lookUp(
            ApiMessage request, long timeoutMs, Class<T> responseType) {
        return client.send(
                rotation.current(),
                LanePurpose.SLOW_CONTROL.lane(),
                request,
                timeoutMs,
                responseType);
    }

    /** Sends on behalf of a user, in the given version or {@link NodeClient#HIGHEST_COMMON}. */
    public <T extends ApiMessage> CompletableFuture<T> sendFor(
            Requester requester, ApiMessage request, int version, long timeoutMs, Class<T> type) {
        return client.sendFor(
                requester,
                rotation.current(),
                laneOfUser(request),
                request,
                version,
                timeoutMs,
                type);
    }

    private static Lane laneOfUser(ApiMessage request) {
        short key = request.apiKey();
        boolean changesVoters =
                key == ApiKeys.ADD_RAFT_VOTER.id || key == ApiKeys.REMOVE_RAFT_VOTER.id;
        return changesVoters ? LanePurpose.SLOW_CONTROL.lane() : LanePurpose.USER.lane();
    }

    /** Like {@link #sendFor}, for a request that may have thousands of changes. */
    public CompletableFuture<ApiMessage> sendLargeFor(
            Requester requester, ApiMessage request, int version) {
        return client.sendFor(
                requester,
                rotation.current(),
                LanePurpose.LARGE_USER.lane(),
                request,
                version,
                LARGE_TIMEOUT_MS,
                ApiMessage.class);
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
    private boolean isAbandoned(int attemptId) {
        return attemptId != attempt || phase == Phase.CLOSED;
    }

    /**
     * @param afterIndex the response starts after this log index; -1 requests all metadata
     * @param waitMs how long the controller waits for new entries
     */
    private CompletableFuture<FollowMetadataResponse> requestMetadata(
            Lane lane, long afterIndex, int waitMs) {
        return client.send(
                rotation.current(),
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
        rotation.begin();
        var request =
                RegistrationMessages.request(
                        config, image().clusterId(), logDirectories, nodeEpoch);
        if (!settings.isEmpty()) {
            DeclaredSettings.write(request, settings);
        }
        client.send(
                        rotation.current(),
                        LanePurpose.CONTROL.lane(),
                        request,
                        config.heartbeatMs() * rotation.heartbeatsToRegister(isServing),
                        BrokerRegistrationResponseData.class)
                .whenComplete((response, failure) ->
                        loop.execute(() -> onRegistered(thisAttempt, response, failure)));
    }

    private void onRegistered(
            int attemptId,
            @Nullable BrokerRegistrationResponseData response,
            @Nullable Throwable failure) {
        if (isAbandoned(attemptId)) {
            return;
        }
        rotation.recordOutcome(response != null);
        if (response == null) {
            retry("cannot be reached: " + (failure == null ? "" : failure.getMessage()));
        } else if (response.errorCode() == Errors.POLICY_VIOLATION.code()) {
            failFatally(RegistrationMessages.decommissioned(config.nodeId()));
        } else if (!logDirectories.isEmpty()
                && duplicate.isFinal(rotation.current(), response.errorCode(), image())) {
            failFatally(RegistrationMessages.duplicate(config.nodeId(), image()));
        } else if (response.errorCode() != Errors.NONE.code()) {
            retry(
                    "rejected this node's registration: "
                            + RegistrationMessages.describeRejection(response.errorCode()));
        } else if (nodeEpoch < 0) {
            onAdmitted(attemptId, response.brokerEpoch(), image());
        } else {
            RollbackCheck.run(
                    image(),
                    requestMetadata(LanePurpose.CONTROL.lane(), -1, 0),
                    loop,
                    () -> isAbandoned(attemptId),
                    current -> onAdmitted(attemptId, response.brokerEpoch(), current),
                    this::retry,
                    this::failFatally);
        }
    }

    private void onAdmitted(int attemptId, long epoch, MetadataImage current) {
        duplicate.reset();
        rotation.onAdmitted();
        nodeEpoch = epoch;
        phase = Phase.REGISTERED;
        notices.reset();
        heartbeat(attemptId);
        followed.advanceTo(current);
        follow(attemptId);
    }

    /** Removes this process from the cluster after a fatal error. */
    private void failFatally(String why) {
        phase = Phase.CLOSED;
        LOG.error("{}", why);
        OwnProcess.exit(why);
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
        notices.onRetry(rotation.current(), why, config.retryMs());
        rotation.advance();
        loop.schedule(
                rotation.retryDelayMs(config.retryMs(), config.heartbeatMs(image())),
                this::register);
    }

    private void heartbeat(int attemptId) {
        if (isAbandoned(attemptId)) {
            return;
        }
        var request =
                RegistrationMessages.heartbeat(
                        config, nodeEpoch, image(), wantsFence.getAsBoolean(), isLeaving);
        boolean mayWait = !isServing || isLeaving;
        client.send(
                        rotation.current(),
                        LanePurpose.HEARTBEAT.lane(),
                        request,
                        config.heartbeatMs() * rotation.heartbeatsToRespond(mayWait),
                        BrokerHeartbeatResponseData.class)
                .whenComplete((response, failure) ->
                        loop.execute(() -> onHeartbeat(attemptId, response, failure)));
    }

    private void onHeartbeat(
            int attemptId,
            @Nullable BrokerHeartbeatResponseData response,
            @Nullable Throwable failure) {
        if (isAbandoned(attemptId)) {
            return;
        }
        rotation.recordOutcome(response != null);
        if (response == null) {
            retry("did not respond: " + (failure == null ? "" : failure.getMessage()));
            return;
        }
        if (response.errorCode() != Errors.NONE.code()) {
            retry("rejected a heartbeat: " + Errors.forCode(response.errorCode()));
            return;
        }
        rotation.resetBackoff();
        isServing = !response.isFenced();
        // A fenced node has no leadership to move first.
        if (isLeaving && (response.shouldShutDown() || response.isFenced())) {
            refresh().thenAccept(_ -> left.complete(null));
            return;
        }
        if (!response.isFenced()) {
            onUnfenced.run();
            ready.complete(null);
        }
        if (image().rulesLevel() > 0
                && !RulesLevels.SUPPORTED.includes(image().rulesLevel())
                && !isLeaving) {
            // The level has changed under this node. The controller rejects it, and then fences it.
            register();
            return;
        }
        // A fenced node sends its next heartbeat sooner, because the cluster is waiting for it.
        long pauseMs =
                response.isFenced()
                        ? Math.min(20, config.heartbeatMs())
                        : config.heartbeatMs(image());
        loop.schedule(pauseMs, () -> heartbeat(attemptId));
    }

    private void follow(int attemptId) {
        if (isAbandoned(attemptId)) {
            return;
        }
        requestMetadata(LanePurpose.METADATA.lane(), followed.knownIndex(), FOLLOW_WAIT_MS)
                .whenComplete((response, failure) ->
                        loop.execute(() -> onFollowed(attemptId, response, failure)));
    }

    private void onFollowed(
            int attemptId, @Nullable FollowMetadataResponse response, @Nullable Throwable failure) {
        if (isAbandoned(attemptId)) {
            return;
        }
        if (response == null) {
            retry("stopped serving metadata: " + (failure == null ? "" : failure.getMessage()));
        } else if (response.errorCode() != Errors.NONE.code()) {
            retry("rejected the metadata fetch: " + Errors.forCode(response.errorCode()));
        } else {
            followed.apply(response, () -> follow(attemptId));
        }
    }
}
