package io.taffrail.gateway.app.signin;

import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.ApiKey;
import io.taffrail.kernel.access.Origin;
import io.taffrail.protocol.security.Passwords;
import java.util.function.Supplier;
import org.springframework.security.authentication.AuthenticationProvider;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;

/** Recognizes the users of the cluster by the passwords that Kafka clients have too. */
final class PasswordProvider implements AuthenticationProvider {

    private final Passwords passwords;
    private final Supplier<AccessImage> users;

    PasswordProvider(Passwords passwords, Supplier<AccessImage> users) {
        this.passwords = passwords;
        this.users = users;
    }

    @Override
    public Authentication authenticate(Authentication shown) {
        AccessImage present = users.get();
        String user = shown.getName();
        boolean isRight =
                shown.getCredentials() instanceof String password
                        && passwords.isRight(present, user, password);
        if (!isRight) {
            throw new BadCredentialsException("invalid user name or password");
        }
        return new SignedIn(user, Origin.password(present, user), ApiKey.NEVER);
    }

    @Override
    public boolean supports(Class<?> shown) {
        return UsernamePasswordAuthenticationToken.class.isAssignableFrom(shown);
    }
}
