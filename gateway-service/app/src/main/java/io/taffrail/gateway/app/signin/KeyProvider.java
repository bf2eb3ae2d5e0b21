package io.taffrail.gateway.app.signin;

import io.taffrail.gateway.access.Credential;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.ApiKey;
import io.taffrail.kernel.access.KeyText;
import io.taffrail.kernel.runtime.Clock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.AuthenticationProvider;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.core.Authentication;
import org.springframework.security.oauth2.server.resource.authentication.BearerTokenAuthenticationToken;

/** Recognizes programs by API keys, and leaves tokens of another form to the next provider. */
final class KeyProvider implements AuthenticationProvider {

    private final Supplier<AccessImage> users;
    private final Clock clock;

    KeyProvider(Supplier<AccessImage> users, Clock clock) {
        this.users = users;
        this.clock = clock;
    }

    @Override
    public @Nullable Authentication authenticate(Authentication shown) {
        KeyText text = KeyText.parse(((BearerTokenAuthenticationToken) shown).getToken());
        if (text == null) {
            return null;
        }
        ApiKey kept = users.get().apiKeys().get(text.id());
        if (kept == null || !text.opens(kept, clock.nowMs())) {
            throw new BadCredentialsException(
                    "API key " + text.id() + " is unknown, revoked or expired");
        }
        return new SignedIn(kept.user(), new Credential.Key(kept));
    }

    @Override
    public boolean supports(Class<?> shown) {
        return BearerTokenAuthenticationToken.class.isAssignableFrom(shown);
    }
}
