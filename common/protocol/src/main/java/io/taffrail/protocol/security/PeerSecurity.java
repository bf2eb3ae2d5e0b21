package io.taffrail.protocol.security;

import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.ImmediateExecutor;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/** The encryption and authentication with which this node connects to other nodes. Thread-safe. */
public final class PeerSecurity {

    /** Plaintext without authentication. */
    public static final PeerSecurity NONE = new PeerSecurity(null, null, false);

    private final @Nullable TlsKeys keys;
    private final @Nullable NodeSecret secret;
    private final boolean isTransition;

    PeerSecurity(@Nullable TlsKeys keys, @Nullable NodeSecret secret, boolean isTransition) {
        this.keys = keys;
        this.secret = secret;
        this.isTransition = isTransition;
    }

    /** Creates the TLS handler for one connection; null for plaintext. */
    public @Nullable SslHandler newSslHandler(String host, int port) {
        // The handshake runs on the connection's event loop, because there are few connections to
        // nodes.
        return keys == null ? null : keys.ofClient(host, port, ImmediateExecutor.INSTANCE);
    }

    /**
     * The SASL client that authenticates this node; null if nodes do not authenticate.
     *
     * @param node this node's name at the peer
     */
    public @Nullable SaslClient saslClient(String node) throws SaslException {
        return secret == null ? null : secret.client(node);
    }

    /**
     * Whether the peer may be a node that has not been migrated yet and uses neither TLS nor
     * authentication.
     */
    public boolean isTransition() {
        return isTransition;
    }
}
