package io.taffrail.protocol.server;

import io.netty.buffer.ByteBuf;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.memory.WriteSource;
import io.taffrail.kernel.runtime.TimedExecutor;
import io.taffrail.protocol.errors.KafkaErrorResponse;
import io.taffrail.protocol.wire.Api;
import io.taffrail.protocol.wire.Requester;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One request and its pending response. The request's record bytes are slices of {@link #frame()},
 * so code that needs them after the response must retain the frame.
 */
public final class Exchange {

    private static final Set<String> OWN_TOOLS =
            Set.of("taffrail-mirror", "taffrail-backup", "taffrail-cli");

    private static final Logger LOG = LoggerFactory.getLogger(Exchange.class);

    private static final long LONG_HOLD_NS = 1_000_000_000;

    private final RequestSource connection;
    private final Api api;
    private final short version;
    private final int correlationId;
    private final @Nullable String clientId;
    private final ApiMessage request;
    private final ByteBuf frame;
    private final int frameBytes;
    private final long receivedNs;
    private final long sentAfterNs;
    private final @Nullable Consumer<@Nullable ApiMessage> responseHandler;

    /**
     * The client's permissions if a node forwarded the request; null for the connection's own
     * request.
     */
    private final @Nullable Access forwardedAccess;

    private final AtomicBoolean responded = new AtomicBoolean();

    private final Shared shared;
    private volatile @Nullable Consumer<ApiMessage> observer;

    // Set by the thread that responds, so that all responses that are ready leave in one write.
    private volatile boolean done;
    private @Nullable ApiMessage response;

    /** State shared by an exchange and all its translations. */
    private static final class Shared {
        /** Null for a request that did not arrive on a socket. */
        final Intake.@Nullable Leases leases;

        volatile boolean isLast;
        volatile boolean isWrite;
        volatile boolean isStalled;
        volatile RequestQuota quota = RequestQuota.UNLIMITED;
        final AtomicBoolean holdsFrame = new AtomicBoolean(true);
        @Nullable Runnable onInterrupt;

        Shared(Intake.@Nullable Leases leases) {
            this.leases = leases;
        }
    }

    Exchange(
            RequestSource connection,
            Api api,
            short version,
            int correlationId,
            @Nullable String clientId,
            ApiMessage request,
            ByteBuf frame,
            Intake.@Nullable Leases leases,
            long receivedNs) {
        this(
                connection,
                api,
                version,
                correlationId,
                clientId,
                request,
                frame,
                receivedNs,
                null,
                null,
                new Shared(leases));
    }

    private Exchange(
            RequestSource connection,
            Api api,
            short version,
            int correlationId,
            @Nullable String clientId,
            ApiMessage request,
            ByteBuf frame,
            long receivedNs,
            @Nullable Consumer<@Nullable ApiMessage> responseHandler,
            @Nullable Access forwardedAccess,
            Shared shared) {
        this.connection = connection;
        this.api = api;
        this.version = version;
        this.correlationId = correlationId;
        this.clientId = clientId;
        this.request = request;
        this.frame = frame;
        this.frameBytes = frame.readableBytes();
        this.receivedNs = receivedNs;
        this.sentAfterNs = connection.sentAfterNs();
        this.responseHandler = responseHandler;
        this.forwardedAccess = forwardedAccess;
        this.shared = shared;
    }

    /**
     * A view of this exchange in another version. It may be created repeatedly until this exchange
     * is complete.
     *
     * @param responseHandler receives the response on the event loop, or null for {@link
     *     #respondNothing}, and uses it to complete this exchange
     */
    public Exchange translated(
            short toVersion, ApiMessage toRequest, Consumer<@Nullable ApiMessage> responseHandler) {
        return new Exchange(
                connection,
                api,
                toVersion,
                correlationId,
                clientId,
                toRequest,
                frame,
                receivedNs,
                responseHandler,
                forwardedAccess,
                shared);
    }

    /**
     * The exchange for the request inside this envelope.
     *
     * @param caller gets all permissions, because the forwarding node has authorized the request
     * @param responseHandler receives the response, as in {@link #translated}
     */
    Exchange unwrapped(
            RequestParser.Parsed inside,
            Caller caller,
            Consumer<@Nullable ApiMessage> responseHandler) {
        return new Exchange(
                connection,
                inside.api(),
                inside.version(),
                inside.correlationId(),
                inside.clientId(),
                inside.request(),
                frame,
                receivedNs,
                responseHandler,
                Access.unrestricted(caller),
                shared);
    }

    /** The request, cast to the class of the handler's API. */
    public <T extends ApiMessage> T request(Class<T> type) {
        return type.cast(request);
    }

    public Api api() {
        return api;
    }

    public short version() {
        return version;
    }

    public String clientId() {
        return clientId == null ? "" : clientId;
    }

    /**
     * The caller's current permissions. A request that waits must call this again, because
     * permissions may be revoked in the meantime.
     */
    public Access access() {
        return forwardedAccess == null ? connection.currentAccess() : forwardedAccess;
    }

    /** The identity to forward when this request causes a request to another node. */
    public Requester requester() {
        return new Requester(access().caller(), clientId());
    }

    public ConnectionHandle connection() {
        return connection;
    }

    RequestSource source() {
        return connection;
    }

    public InetSocketAddress peer() {
        return connection.peer();
    }

    /** The name of the listener that the client connected to (KIP-103). */
    public String listener() {
        return connection.listener();
    }

    public ByteBuf frame() {
        return frame;
    }

    /**
     * For a handler that retains the frame for each write, and does not use it after it returns.
     */
    public WriteSource asWriteSource() {
        shared.isWrite = true;
        return new WriteSource() {
            @Override
            public boolean stall() {
                return Exchange.this.stall();
            }

            @Override
            public boolean blocksOthers() {
                return Exchange.this.blocksOthers();
            }
        };
    }

    boolean stall() {
        if (shared.isStalled) {
            return false;
        }
        shared.isStalled = true;
        // The handler may still be running on the event loop.
        connection.schedule(this::releaseFrame, 0);
        return true;
    }

    boolean isStalled() {
        return shared.isStalled;
    }

    boolean isPooledWrite() {
        return shared.isWrite && leases().frame().isPooled();
    }

    boolean blocksOthers() {
        return shared.isWrite
                && connection.nanoTime() - receivedNs >= LONG_HOLD_NS
                && shared.leases != null
                && shared.leases.frame().keepsOthersWaiting();
    }

    void releaseFrame() {
        if (shared.holdsFrame.getAndSet(false)) {
            frame.release();
        }
    }

    /** The connection's event loop, for work that belongs to the connection. */
    public TimedExecutor executor() {
        return connection.executor();
    }

    public long receivedNs() {
        return receivedNs;
    }

    /**
     * The earliest time, on the monotonic clock, at which the request can have been sent, however
     * long it was delayed: when the client connected, or when this node first responded to it.
     */
    public long sentAfterNs() {
        return sentAfterNs;
    }

    /** Whether the client is still connected. */
    public boolean isConnected() {
        return connection.isActive();
    }

    /** Calls back once when the connection has closed. */
    public void onDisconnect(Runnable action) {
        connection.onClose(action);
    }

    /**
     * Sets an observer that receives the response on the responding thread, even if the client has
     * disconnected.
     */
    public void onResponse(Consumer<ApiMessage> responseObserver) {
        observer = responseObserver;
    }

    /** For a request that waits: how to respond early. On the event loop. */
    public void onInterrupt(Runnable respondNow) {
        shared.onInterrupt = respondNow;
    }

    /** Ends the wait of the earlier requests of this connection. On the event loop. */
    public void interruptEarlier() {
        connection.inFlight().forEach(Exchange::interrupt);
    }

    void interrupt() {
        if (shared.onInterrupt != null) {
            attempt(shared.onInterrupt);
        }
    }

    Intake.Leases leases() {
        return Objects.requireNonNull(shared.leases);
    }

    /** Whether the client is known not to consume internal topics that match a pattern. */
    public boolean skipsInternalTopics() {
        // Mirrors and backups do not name their software on every connection.
        return connection.skipsInternalTopics() || OWN_TOOLS.contains(clientId());
    }

    /** Whether a node sends this request for itself. */
    public boolean isFromNode() {
        return forwardedAccess == null
                ? connection.isInternal()
                : forwardedAccess.caller().isNode();
    }

    public RequestQuota quota() {
        return shared.quota;
    }

    public void limitBy(RequestQuota quota) {
        shared.quota = quota;
    }

    /** Whether slow clients hold all memory for responses, so that this one should be short. */
    public boolean isShortOfMemory() {
        return connection.isShortOfResponseMemory();
    }

    /** Sets the response. It is sent after those of all earlier requests on the connection. */
    public void respond(ApiMessage response) {
        finish(response);
    }

    /** Completes the request without a response, as for acks=0. */
    public void respondNothing() {
        finish(null);
    }

    /**
     * Responds, and closes the connection once the response is sent. Later requests are not read.
     */
    public void respondLast(ApiMessage response) {
        shared.isLast = true;
        finish(response);
    }

    /** Closes the connection in place of a response, for a reason that is already in the log. */
    public void closeQuietly() {
        shared.isLast = true;
        finish(null);
    }

    /** Records that the request was denied in whole or in part. Any thread. */
    public void recordDenial() {
        connection.onDenied(api);
    }

    /** Mutes the connection for that time, unless the request was forwarded by a node. */
    public void pauseReading(long ms) {
        if (ms > 0 && forwardedAccess == null) {
            connection.onLoop(() -> connection.pauseReading(ms));
        }
    }

    /**
     * Runs work for this request on the event loop. A failure closes the connection, because the
     * client would otherwise wait for its whole timeout.
     */
    public void attempt(Runnable work) {
        RequestQuota quota = shared.quota;
        long startNs = quota.start();
        try {
            work.run();
        } catch (RuntimeException failure) {
            LOG.error("{} v{} failed", api.name(), version, failure);
            closeConnection("the request could not be processed");
        }
        quota.stop(startNs);
    }

    /**
     * A response that reports the error for everything in the request. It is logged too, because
     * many responses have no field for a message.
     */
    public ApiMessage rejection(ApiException error) {
        LOG.info("rejecting {} from {}: {}", api.name(), peer(), error.getMessage());
        ApiMessage rejection =
                ApiKeys.hasId(api.key())
                        ? KafkaErrorResponse.of(ApiKeys.forId(api.key()), version, request, error)
                        : null;
        if (rejection == null) {
            throw error;
        }
        return rejection;
    }

    /**
     * Closes the connection, for a request that has no error response that the client would
     * understand.
     */
    public void closeConnection(String why) {
        connection.reject(why);
    }

    private void finish(@Nullable ApiMessage result) {
        if (!responded.compareAndSet(false, true)) {
            // A timeout and a completion may race; the first one wins.
            return;
        }
        Consumer<ApiMessage> currentObserver = observer;
        if (currentObserver != null && result != null) {
            currentObserver.accept(result);
        }
        Consumer<@Nullable ApiMessage> translator = responseHandler;
        if (translator != null) {
            connection.onLoop(() -> handOver(result, translator));
            return;
        }
        response = result;
        done = true;
        connection.onLoop(connection::onResponseReady);
    }

    private void handOver(@Nullable ApiMessage response, Consumer<@Nullable ApiMessage> to) {
        if (!isConnected()) {
            return;
        }
        try {
            to.accept(response);
        } catch (RuntimeException failure) {
            LOG.error("cannot convert the response to {}", api.name(), failure);
            closeConnection("a response could not be converted");
        }
    }

    boolean isDone() {
        return done;
    }

    boolean isLast() {
        return shared.isLast;
    }

    @Nullable ApiMessage response() {
        return response;
    }

    int correlationId() {
        return correlationId;
    }

    public int frameBytes() {
        return frameBytes;
    }
}
