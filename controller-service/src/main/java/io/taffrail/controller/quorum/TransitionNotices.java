package io.taffrail.controller.quorum;

import io.taffrail.protocol.security.QuorumKeys;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.util.Collection;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies the other controllers, over TLS, that this one is in a security transition. Ratis uses
 * either TLS or plaintext for all its peers, and those that require TLS would reject its plaintext.
 */
final class TransitionNotices implements AutoCloseable {

    /** The notice is this one byte. Ratis traffic is HTTP/2, whose preface begins with 'P'. */
    static final byte NOTICE = 'T';

    private static final Logger LOG = LoggerFactory.getLogger(TransitionNotices.class);
    private static final int INTERVAL_MS = 2_000;

    private final QuorumKeys keys;
    private final Supplier<Collection<QuorumConfig.Peer>> others;
    private final ScheduledExecutorService sender =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("controller-transition").factory());

    TransitionNotices(QuorumKeys keys, Supplier<Collection<QuorumConfig.Peer>> others) {
        this.keys = keys;
        this.others = others;
    }

    void start() {
        var _ =
                sender.scheduleWithFixedDelay(
                        () -> others.get().forEach(this::send),
                        0,
                        INTERVAL_MS,
                        TimeUnit.MILLISECONDS);
    }

    private void send(QuorumConfig.Peer peer) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {keys.own()}, new TrustManager[] {keys.trusted()}, null);
            try (Socket socket = context.getSocketFactory().createSocket()) {
                socket.setSoTimeout(INTERVAL_MS);
                socket.connect(new InetSocketAddress(peer.host(), peer.port()), INTERVAL_MS);
                socket.getOutputStream().write(NOTICE);
                // Closing first could reset the connection before the peer has read.
                var _ = socket.getInputStream().read();
            }
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            LOG.debug("controller {} is down, or does not use TLS", peer.id(), e);
        }
    }

    @Override
    public void close() {
        sender.shutdownNow();
    }
}
