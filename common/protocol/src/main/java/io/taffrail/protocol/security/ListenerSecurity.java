package io.taffrail.protocol.security;

import io.netty.handler.ssl.SslHandler;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.access.AccessSettings;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.config.ListenerConfigs;
import io.taffrail.kernel.config.ListenerProtocol;
import io.taffrail.kernel.config.ListenerSettings;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;
import org.jspecify.annotations.Nullable;

/** The encryption and authentication that one listener requires of its clients. Thread-safe. */
public final class ListenerSecurity {

    /** Plaintext without authentication. */
    public static final ListenerSecurity NONE =
            new ListenerSecurity(
                    "KAFKA",
                    ListenerSettings.NONE,
                    ListenerProtocol.PLAINTEXT,
                    null,
                    NodeTrust.NONE,
                    null,
                    UserRestrictions.NONE,
                    () -> AccessImage.EMPTY,
                    Runnable::run,
                    Map.of());

    private final String name;
    private final ListenerSettings settings;
    private final ListenerProtocol protocol;
    private final @Nullable TlsKeys keys;
    private final boolean isTransition;
    private final @Nullable NodeSecret nodes;
    private final UserRestrictions limits;
    private final Supplier<AccessImage> users;
    private final Executor work;
    private final Map<String, Mechanism> mechanisms;
    private final @Nullable SslPrincipalMapper certificateNames;

    /** A SASL mechanism. */
    interface Mechanism {
        SaslSession begin() throws SaslException;
    }

    /**
     * @param name the listener's name in the settings
     * @param nodes authenticates nodes; null if they do not authenticate here
     * @param work runs steps that take milliseconds, so that they do not delay other clients
     * @param mechanisms the mechanisms for users, by name; empty if users do not authenticate with
     *     SASL
     */
    ListenerSecurity(
            String name,
            ListenerSettings settings,
            ListenerProtocol protocol,
            @Nullable TlsKeys keys,
            NodeTrust trust,
            @Nullable NodeSecret nodes,
            UserRestrictions limits,
            Supplier<AccessImage> users,
            Executor work,
            Map<String, Mechanism> mechanisms) {
        this.name = name;
        this.settings = settings;
        this.protocol = protocol;
        this.keys = keys;
        this.isTransition = trust.isTransition();
        this.nodes = nodes;
        this.limits = limits;
        this.users = users;
        this.work = work;
        this.mechanisms = new TreeMap<>(mechanisms);
        this.certificateNames =
                protocol == ListenerProtocol.SSL
                        ? SslPrincipalMapper.fromRules(
                                settings.get(name, ListenerConfigs.SSL_PRINCIPAL_MAPPING_RULES))
                        : null;
    }

    public String name() {
        return name;
    }

    public ListenerProtocol protocol() {
        return protocol;
    }

    /** Creates the TLS handler for one connection of an encrypted listener. */
    public SslHandler newSslHandler() {
        return Objects.requireNonNull(keys, "a plaintext listener").ofServer(work);
    }

    /** Whether clients may still connect as they did before the listener was secured. */
    public boolean isTransition() {
        return isTransition;
    }

    /** Whether a client must authenticate before its requests are handled. */
    public boolean requiresAuthentication() {
        return protocol.usesSasl() && !isTransition;
    }

    /** Whether the listener supports SASL authentication at all. */
    public boolean supportsAuthentication() {
        return protocol.usesSasl() || nodes != null;
    }

    /** Whether every client is authenticated, by password or by certificate. */
    public boolean authenticatesClients() {
        return !isTransition && settings.authenticatesClients(name);
    }

    /**
     * Whether an unauthenticated client is admitted.
     *
     * @param rules the current access rules
     */
    public boolean isOpen(AccessRules rules) {
        return isTransition || !authenticatesClients() && rules.areOpenToAnonymous();
    }

    /** The identity of a client that has not authenticated. */
    public Caller unauthenticatedCaller(String host) {
        return isTransition ? new Caller(Principal.UNSIGNED, host) : Caller.anonymous(host);
    }

    /**
     * Restricts a caller's permissions for this listener.
     *
     * @param rules the caller's permissions under the cluster's rules
     */
    public Access limit(Access rules, AccessSettings settings) {
        return limits.of(rules, settings);
    }

    /** The SASL mechanisms that are enabled for users. */
    public List<String> mechanisms() {
        return List.copyOf(mechanisms.keySet());
    }

    /** Starts an authentication. Returns null if the mechanism is not enabled here. */
    public @Nullable SaslSession begin(String mechanism) throws SaslException {
        if (mechanism.equals(NodeSecret.MECHANISM)) {
            return nodes == null ? null : nodes.begin();
        }
        Mechanism wanted = mechanisms.get(mechanism);
        return wanted == null ? null : wanted.begin();
    }

    /**
     * The principal of the client's certificate; null if there is no certificate.
     *
     * @throws IOException if no mapping rule matches it
     */
    public @Nullable Principal certificatePrincipal(SSLSession session) throws IOException {
        if (certificateNames == null) {
            return null;
        }
        try {
            String subject = session.getPeerPrincipal().getName();
            return Principal.user(certificateNames.getName(subject));
        } catch (SSLPeerUnverifiedException e) {
            return null;
        }
    }

    /**
     * The executor for checking credentials. A token check may wait for its issuer, so it gets its
     * own thread.
     */
    public Executor work(String mechanism) {
        return mechanism.equals(JwtValidator.MECHANISM) ? Thread::startVirtualThread : work;
    }

    /** The current users. Their passwords may change while they are connected. */
    public AccessImage users() {
        return users.get();
    }

    /** The maximum session lifetime for the mechanism; 0 for the lifetime of the connection. */
    public long sessionMsMax(String mechanism) {
        return mechanism.equals(NodeSecret.MECHANISM)
                ? 0
                : number(settings.get(name, mechanism, ListenerConfigs.CONNECTIONS_MAX_REAUTH_MS));
    }

    /** The delay before a failed authentication is reported, which slows down password guessing. */
    public long failureDelayMs() {
        return number(settings.get(name, ListenerConfigs.FAILED_AUTHENTICATION_DELAY_MS));
    }

    /** The maximum request size of an unauthenticated client. */
    public int unauthenticatedBytesMax() {
        return (int) number(settings.get(name, ListenerConfigs.SASL_SERVER_MAX_RECEIVE_SIZE));
    }

    private static long number(String text) {
        return Long.parseLong(text.strip());
    }

    static List<String> words(String list) {
        return Arrays.stream(list.split(","))
                .map(word -> word.strip().toUpperCase(Locale.ROOT))
                .filter(word -> !word.isEmpty())
                .toList();
    }
}
