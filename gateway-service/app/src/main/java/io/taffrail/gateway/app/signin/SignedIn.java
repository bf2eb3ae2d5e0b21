package io.taffrail.gateway.app.signin;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.access.CallerRights;
import io.taffrail.gateway.access.Credential;
import io.taffrail.gateway.access.TokenScope;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Origin;
import io.taffrail.kernel.access.Principal;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.AbstractAuthenticationToken;

/** A user whom a provider has recognized, and by what. */
final class SignedIn extends AbstractAuthenticationToken {
    private static final long serialVersionUID = 1L;

    private final String user;
    private final transient Credential credential;
    private final transient @Nullable TokenScope scope;
    private final transient @Nullable Caller passedOn;

    SignedIn(String user, Origin origin, long expiresMs) {
        this(user, new Credential(user, origin, expiresMs), null, null);
    }

    /** With a browser token. */
    SignedIn(String user, Credential credential, TokenScope scope) {
        this(user, credential, scope, null);
    }

    /** For a request that another gateway has forwarded. */
    SignedIn(Caller caller, Credential credential) {
        this(caller.principal().name(), credential, null, caller);
    }

    private SignedIn(
            String user,
            Credential credential,
            @Nullable TokenScope scope,
            @Nullable Caller passedOn) {
        super(List.of());
        this.user = user;
        this.credential = credential;
        this.scope = scope;
        this.passedOn = passedOn;
        setAuthenticated(true);
    }

    /**
     * What the user may do.
     *
     * @param host from where the request came to this gateway
     */
    CallerAccess access(CallerRights rights, String host) {
        Caller caller =
                passedOn == null
                        ? new Caller(Principal.user(user), host, credential.origin().groups())
                        : passedOn;
        return rights.of(caller, credential, scope);
    }

    boolean hasBrowserToken() {
        return scope != null;
    }

    Credential credential() {
        return credential;
    }

    /** Not kept: the request has it, and no one else needs it. */
    @Override
    public Object getCredentials() {
        return "";
    }

    @Override
    public Object getPrincipal() {
        return user;
    }
}
