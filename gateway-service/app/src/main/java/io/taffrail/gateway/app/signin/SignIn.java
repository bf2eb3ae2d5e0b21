package io.taffrail.gateway.app.signin;

import io.micrometer.core.instrument.Counter;
import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.access.CallerProofs;
import io.taffrail.gateway.access.CallerRights;
import io.taffrail.gateway.access.Credential;
import io.taffrail.gateway.access.TokenSignIn;
import io.taffrail.gateway.link.Accounts;
import io.taffrail.gateway.link.Answer;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Creator.Unauthenticated;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.config.ListenerConfigs;
import io.taffrail.kernel.config.ListenerSettings;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.security.CertificateNames;
import io.taffrail.protocol.security.JwtValidator;
import io.taffrail.protocol.security.Passwords;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.AuthenticationManager;
import org.springframework.security.authentication.AuthenticationProvider;
import org.springframework.security.authentication.CredentialsExpiredException;
import org.springframework.security.authentication.ProviderManager;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.oauth2.server.resource.authentication.BearerTokenAuthenticationToken;

/** Authenticates a gateway's HTTP clients according to its settings. */
public final class SignIn {

    private final SignInSettings settings;
    private final CallerRights rights;
    private final Accounts accounts;
    private final ClusterSecret secret;
    private final Passwords passwords;
    private final Clock clock;
    private final Counter refused;
    private final SignedTokens callers;
    private final Object lock = new Object();
    private @Nullable Filter security;
    private @Nullable AuthenticationManager recognizing;
    private @Nullable PageTokens pageTokens;

    /**
     * @param accounts the cluster's users
     * @param refused counts invalid credentials
     */
    public SignIn(
            SignInSettings settings,
            CallerRights rights,
            Accounts accounts,
            ClusterSecret secret,
            Passwords passwords,
            Clock clock,
            Counter refused) {
        this.settings = settings;
        this.rights = rights;
        this.accounts = accounts;
        this.secret = secret;
        this.passwords = passwords;
        this.clock = clock;
        this.refused = refused;
        this.callers = new SignedTokens(secret, "callers", accounts, clock);
    }

    /** Whether the current rules enable authentication. */
    public boolean isAsked() {
        return settings.mode() != SignInMode.AUTO || rights.rules().settings().areAclsOn();
    }

    /** How this gateway runs work that was configured without credentials. */
    public Unauthenticated unauthenticated() {
        return settings.isTransition()
                ? Unauthenticated.UNRESTRICTED
                : isAsked() && settings.mode() != SignInMode.OPTIONAL
                        ? Unauthenticated.REJECTED
                        : Unauthenticated.ANONYMOUS;
    }

    /** Whether users can sign in through an OpenID Connect provider. */
    public boolean hasOpenId() {
        return settings.openId() != null;
    }

    /** Identifies the caller in requests that this gateway forwards to other gateways. */
    public CallerProofs proofs() {
        return caller -> isAsked() && secret.isShared() ? passedOn().of(caller) : null;
    }

    private PassedOnCallers passedOn() {
        return new PassedOnCallers(callers, clock);
    }

    private SignedTokens signed(String use) {
        return new SignedTokens(secret, use, accounts, clock);
    }

    /**
     * @param isOpen whether a request may proceed without authentication
     */
    public SignInFilter filter(Predicate<HttpServletRequest> isOpen, HandshakeRejection sockets) {
        return new SignInFilter(
                this::isAsked,
                rights,
                () -> security(isOpen, sockets),
                request -> accounts.users() == AccessImage.UNKNOWN && needsUsers(request, isOpen));
    }

    /** Health checks and static files are served before the users are loaded. */
    private static boolean needsUsers(
            HttpServletRequest request, Predicate<HttpServletRequest> isOpen) {
        return !isOpen.test(request)
                || request.getHeader("Upgrade") != null
                || request.getHeader("Authorization") != null
                || request.getHeader("X-API-Key") != null
                || request.getServletPath().startsWith(SecurityChain.SESSION);
    }

    // This and the following components are created lazily, so never while authentication is
    // disabled.

    PageTokens pageTokens() {
        synchronized (lock) {
            PageTokens known = pageTokens;
            if (known == null) {
                known = new PageTokens(signed("pages"));
                pageTokens = known;
            }
            return known;
        }
    }

    private AuthenticationManager recognizing() {
        synchronized (lock) {
            AuthenticationManager known = recognizing;
            if (known == null) {
                known = new ProviderManager(providers());
                recognizing = known;
            }
            return known;
        }
    }

    private Filter security(Predicate<HttpServletRequest> isOpen, HandshakeRejection sockets) {
        synchronized (lock) {
            Filter known = security;
            if (known == null) {
                known = assemble(isOpen, sockets);
                security = known;
            }
            return known;
        }
    }

    /** Authenticates clients that send a token or an API key in a WebSocket frame. */
    public TokenSignIn tokens() {
        return (token, host) -> {
            try {
                Authentication found =
                        recognizing().authenticate(new BearerTokenAuthenticationToken(token));
                return Answer.of(((SignedIn) found).access(rights, host));
            } catch (CannotCheckYet e) {
                return Answer.refused(ErrorCode.NETWORK_EXCEPTION, e.problem().detail());
            } catch (AuthenticationException | IllegalArgumentException e) {
                refused.increment();
                return Answer.refused(
                        ErrorCode.SASL_AUTHENTICATION_FAILED,
                        e instanceof CredentialsExpiredException
                                ? String.valueOf(e.getMessage())
                                : "the token is invalid or expired");
            }
        };
    }

    private Filter assemble(Predicate<HttpServletRequest> isOpen, HandshakeRejection sockets) {
        var sessions =
                new SessionCookies(
                        signed("sessions"),
                        accounts,
                        new ListenerSettings(settings.kafkas()).get(ListenerConfigs.GROUPS_CLAIM),
                        clock,
                        settings.sessionMax());
        var refusals = new SignInRefusals(refused, clock, sockets);
        var chain = new SecurityChain(sessions, refusals, CertificateNames.of(settings.kafkas()));
        List<Filter> openId =
                settings.openId() == null
                        ? List.of()
                        : new OpenIdSignIn(settings.openId())
                                .filters(sessions, new OpenIdRequests(signed("openid"), clock));
        var last = new CallerFilter(rights, refusals, strangers(), isOpen);
        return chain.of(recognizing(), openId, last);
    }

    private @Nullable Function<String, CallerAccess> strangers() {
        if (settings.isTransition()) {
            return host ->
                    rights.of(new Caller(Principal.UNSIGNED, host), Credential.LASTING, null);
        }
        return settings.mode() == SignInMode.OPTIONAL ? rights::anonymous : null;
    }

    private List<AuthenticationProvider> providers() {
        var providers = new ArrayList<AuthenticationProvider>();
        providers.add(new ClusterProvider(accounts, passwords, clock));
        providers.add(passedOn());
        providers.add(new CertificateProvider(clock));
        providers.add(pageTokens());
        JwtValidator issued = JwtValidator.ofNode(settings.kafkas());
        if (issued != null) {
            providers.add(new IssuedTokens(issued, accounts, clock));
        }
        return providers;
    }
}
