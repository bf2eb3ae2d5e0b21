package io.taffrail.gateway.app.signin;

import io.taffrail.gateway.clusterclient.Accounts;
import io.taffrail.kernel.access.AccessChange;
import io.taffrail.kernel.access.ApiKey;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.security.Passwords;
import io.taffrail.service.ClusterCredentials;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.AuthenticationProvider;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.oauth2.server.resource.authentication.BearerTokenAuthenticationToken;

/**
 * Authenticates by passwords and API keys, and leaves tokens of another form to the next provider.
 */
final class ClusterProvider implements AuthenticationProvider {

    private static final long USE_RECORDED_EVERY_MS = 3_600_000;
    private static final long RETRY_MS = 60_000;

    private final Accounts accounts;
    private final Set<String> beingRecorded = ConcurrentHashMap.newKeySet();
    private final Clock clock;

    private final ClusterCredentials credentials;

    ClusterProvider(Accounts accounts, Passwords passwords, Clock clock) {
        this.credentials = new ClusterCredentials(accounts::users, passwords, clock);
        this.accounts = accounts;
        this.clock = clock;
    }

    @Override
    public @Nullable Authentication authenticate(Authentication presented) {
        ClusterCredentials.Identity found =
                presented instanceof BearerTokenAuthenticationToken bearer
                        ? credentials.ofKey(bearer.getToken())
                        : credentials.ofPassword(presented);
        if (found == null) {
            return null;
        }
        Optional.ofNullable(accounts.users().apiKeys().get(found.origin().reference()))
                .ifPresent(this::recordUse);
        return new UserAuthentication(found.user(), found.origin(), found.expiresMs());
    }

    /** Asynchronous, so that no request waits for it, and limited to one attempt a minute. */
    private void recordUse(ApiKey key) {
        boolean isDue = clock.nowMs() - key.lastUsedMs() >= USE_RECORDED_EVERY_MS;
        if (isDue && beingRecorded.add(key.id())) {
            var unused =
                    accounts.change(
                                    new Caller(Principal.user(key.user()), ""),
                                    new AccessChange.KeyUsed(key.id()))
                            .whenCompleteAsync(
                                    (_, _) -> beingRecorded.remove(key.id()),
                                    CompletableFuture.delayedExecutor(
                                            RETRY_MS, TimeUnit.MILLISECONDS));
        }
    }

    @Override
    public boolean supports(Class<?> presented) {
        return BearerTokenAuthenticationToken.class.isAssignableFrom(presented)
                || UsernamePasswordAuthenticationToken.class.isAssignableFrom(presented);
    }
}
