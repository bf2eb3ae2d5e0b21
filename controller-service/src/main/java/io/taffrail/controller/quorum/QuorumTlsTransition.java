package io.taffrail.controller.quorum;

import io.taffrail.protocol.security.QuorumKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a controller with a certificate also accepts plaintext, which controllers send
 * during a security transition. It does so during its own transition, while it receives {@link
 * TransitionNotices}, and after its transition until no peer needs it. A marker file next to the
 * log records the last of these.
 */
final class QuorumTlsTransition implements GrpcServices.Customizer {

    private static final Logger LOG = LoggerFactory.getLogger(QuorumTlsTransition.class);

    /** Enough time for an operator to proceed from one controller to the next. */
    private static final Duration QUIET = Duration.ofMinutes(10);

    private static final Duration NOTICE_VALIDITY = Duration.ofMinutes(1);
    private static final long CHECK_S = 10;

    private final SslContext sslContext;
    private final Duration quiet;
    private final AtomicInteger plaintextConnections = new AtomicInteger();
    private volatile long lastPlaintextNs = System.nanoTime();
    private volatile boolean isOver;
    private volatile long noticeEndNs = System.nanoTime();

    /**
     * @param quiet the time without plaintext connections after which no more are expected
     */
    QuorumTlsTransition(QuorumKeys keys, Duration quiet) throws IOException {
        this.sslContext =
                GrpcUtil.buildSslContextForServer(
                        new GrpcTlsConfig(keys.own(), keys.trusted(), true));
        this.quiet = quiet;
    }

    /** The Ratis parameters, which supplement its properties, for a controller that is starting. */
    static Parameters parameters(QuorumConfig config) throws IOException {
        QuorumKeys keys = config.keys();
        Parameters parameters = RatisProperties.parameters(keys);
        if (keys == null) {
            return parameters;
        }
        Path marker = config.directory().resolve("changes-over");
        if (keys.isTransition()) {
            Files.writeString(marker, "");
        }
        var transition = new QuorumTlsTransition(keys, QUIET);
        transition.isOver = !Files.exists(marker);
        if (!transition.isOver && !keys.isTransition()) {
            LOG.info(
                    "controller {} still accepts plaintext connections from other controllers, until there has"
                            + " been none for {} minutes",
                    config.nodeId(),
                    QUIET.toMinutes());
            transition.endWhenQuiet(marker);
        }
        GrpcConfigKeys.Server.setServicesCustomizer(parameters, transition);
        return parameters;
    }

    /** Stops accepting plaintext and deletes the marker once no controller uses plaintext. */
    void endWhenQuiet(Path marker) {
        CompletableFuture.delayedExecutor(quiet.toMillis(), TimeUnit.MILLISECONDS)
                .execute(() -> {
                    long quietNs = System.nanoTime() - lastPlaintextNs;
                    if (plaintextConnections.get() > 0 || quietNs < quiet.toNanos()) {
                        endWhenQuiet(marker);
                        return;
                    }
                    isOver = true;
                    try {
                        Files.deleteIfExists(marker);
                        LOG.info("controllers now accept only encrypted connections");
                    } catch (IOException e) {
                        LOG.warn(
                                "{} cannot be deleted, so the next start will accept plaintext connections again",
                                marker,
                                e);
                    }
                });
    }

    boolean isOver() {
        return isOver;
    }

    @Override
    public NettyServerBuilder customize(
            NettyServerBuilder builder, EnumSet<GrpcServices.Type> types) {
        // gRPC sees only plaintext, because the listener decrypts TLS connections first.
        return builder.sslContext(null)
                .channelFactory(() ->
                        new OptionalTlsListener(
                                sslContext, this::acceptsPlaintext, this::onNotice));
    }

    private void onNotice() {
        noticeEndNs = System.nanoTime() + NOTICE_VALIDITY.toNanos();
    }

    private boolean allowsPlaintext() {
        return !isOver || System.nanoTime() - noticeEndNs < 0;
    }

    private boolean acceptsPlaintext(Channel channel) {
        if (!allowsPlaintext()) {
            return false;
        }
        plaintextConnections.incrementAndGet();
        // A connection must not outlast the transition that admitted it.
        var check =
                channel.eventLoop()
                        .scheduleWithFixedDelay(
                                () -> {
                                    if (!allowsPlaintext()) {
                                        var _ = channel.close();
                                    }
                                },
                                CHECK_S,
                                CHECK_S,
                                TimeUnit.SECONDS);
        channel.closeFuture()
                .addListener(closed -> {
                    check.cancel(false);
                    lastPlaintextNs = System.nanoTime();
                    plaintextConnections.decrementAndGet();
                });
        return true;
    }
}
