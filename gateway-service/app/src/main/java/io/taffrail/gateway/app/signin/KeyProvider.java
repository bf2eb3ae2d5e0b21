package io.taffrail.gateway.app.signin;

import io.taffrail.gateway.link.Accounts;
import io.taffrail.kernel.access.AccessChange;
import io.taffrail.kernel.access.ApiKey;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.KeyText;
import io.taffrail.kernel.access.Origin;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.runtime.Clock;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.AuthenticationProvider;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.core.Authentication;
import org.springframework.security.oauth2.server.resource.authentication.BearerTokenAuthenticationToken;

/** Recognizes programs by API keys, and leaves tokens of another form to the next provider. */
final class KeyProvider implements AuthenticationProvider {

    private static final long USE_RECORDED_EVERY_MS = 3_600_000;
    private static final long RETRY_MS = 60_000;

    private final Accounts accounts;
    private final Set<String> beingRecorded = ConcurrentHashMap.newKeySet();
    private final Clock clock;

    KeyProvider(Accounts accounts, Clock clock) {
        this.accounts = accounts;
        this.clock = clock;
    }

    @Override
    public @Nullable Authentication authenticate(Authentication shown) {
        KeyText text = KeyText.parse(((BearerTokenAuthenticationToken) shown).getToken());
        if (text == null) {
            return null;
        }
        ApiKey kept = accounts.users().apiKeys().get(text.id());
        if (kept == null || !text.opens(kept, clock.nowMs())) {
            throw new BadCredentialsException(
                    "API key " + text.id() + " is unknown, revoked or expired");
        }
        recordUse(kept);
        return new SignedIn(kept.user(), Origin.apiKey(kept), kept.expiresMs());
    }

    /** No request waits for it, and one attempt a minute is enough. */
    private void recordUse(ApiKey key) {
        boolean isDue =
                clock.nowMs() - key.lastUsedMs() >= USE_RECORDED_EVERY_MS && accounts.isSupported();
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
    public boolean supports(Class<?> shown) {
        return BearerTokenAuthenticationToken.class.isAssignableFrom(shown);
    }
}
