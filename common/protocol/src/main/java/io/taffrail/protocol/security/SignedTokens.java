package io.taffrail.protocol.security;

import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.config.ListenerConfigs;
import io.taffrail.kernel.config.ListenerSettings;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.authenticator.SaslInternalConfigs;
import org.apache.kafka.common.security.oauthbearer.DefaultJwtValidator;
import org.apache.kafka.common.security.oauthbearer.JwtValidatorException;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerExtensionsValidatorCallback;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallback;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerSaslServer;
import org.jose4j.http.Get;
import org.jose4j.jwk.HttpsJwks;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.keys.resolvers.HttpsJwksVerificationKeyResolver;
import org.jose4j.keys.resolvers.JwksVerificationKeyResolver;
import org.jose4j.keys.resolvers.VerificationKeyResolver;
import org.jose4j.lang.JoseException;
import org.jose4j.lang.UnresolvableKeyException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the tokens of OAUTHBEARER with the keys of their issuer. The keys are read when a token
 * comes, so that a node starts without its issuer, and again when a token has an unknown one.
 */
final class SignedTokens implements AuthenticateCallbackHandler {

    static final String MECHANISM = "OAUTHBEARER";

    private static final Logger LOG = LoggerFactory.getLogger(SignedTokens.class);

    /** Others wait for the thread that asks. */
    private static final int ASK_MS_MAX = 3_000;

    private final DefaultJwtValidator validator;

    /**
     * @throws IllegalArgumentException when there are no keys to check tokens with
     */
    SignedTokens(ListenerSettings settings, String listener) {
        String address =
                settings.get(listener, MECHANISM, ListenerConfigs.JWKS_ENDPOINT_URL).strip();
        if (!address.matches("(https?|file):.+")) {
            throw new IllegalArgumentException(
                    ("listener %s accepts tokens (%s), but %s '%s' is not a valid location for the signing keys:"
                                    + " use an http, https or file URL")
                            .formatted(
                                    listener,
                                    MECHANISM,
                                    ListenerConfigs.JWKS_ENDPOINT_URL,
                                    address));
        }
        long refreshMs =
                Long.parseLong(
                        settings.get(listener, MECHANISM, ListenerConfigs.JWKS_ENDPOINT_REFRESH_MS)
                                .strip());
        VerificationKeyResolver keys =
                address.startsWith("file:") ? inFile(address) : at(address, refreshMs);
        this.validator = new DefaultJwtValidator(keys::resolveKey);
        var definitions = new ConfigDef();
        SaslConfigs.addClientSaslSupport(definitions);
        validator.configure(
                definitions.parse(settings.given(listener, MECHANISM, "sasl.oauthbearer.")),
                MECHANISM,
                List.of());
    }

    private static VerificationKeyResolver at(String address, long refreshMs) {
        var asking = new Get();
        asking.setConnectTimeout(ASK_MS_MAX);
        asking.setReadTimeout(ASK_MS_MAX);
        asking.setRetries(0);
        var keys = new HttpsJwks(address);
        keys.setSimpleHttpGet(asking);
        keys.setDefaultCacheDuration(TimeUnit.MILLISECONDS.toSeconds(refreshMs));
        keys.setRetainCacheOnErrorDuration(TimeUnit.MILLISECONDS.toSeconds(refreshMs));
        return new HttpsJwksVerificationKeyResolver(keys);
    }

    private static VerificationKeyResolver inFile(String address) {
        Path file = Path.of(URI.create(address));
        return (token, nesting) -> {
            try {
                return new JwksVerificationKeyResolver(
                                new JsonWebKeySet(Files.readString(file)).getJsonWebKeys())
                        .resolveKey(token, nesting);
            } catch (IOException | JoseException e) {
                LOG.error("cannot read the token signing keys from {}: {}", file, e.toString());
                throw new UnresolvableKeyException("the signing keys cannot be read", e);
            }
        };
    }

    SaslSession begin() {
        var server = new OAuthBearerSaslServer(this);
        return new SaslSession(MECHANISM, server, () -> signedIn(server));
    }

    private static SignedIn signedIn(SaslServer server) {
        Object untilMs =
                server.getNegotiatedProperty(
                        SaslInternalConfigs.CREDENTIAL_LIFETIME_MS_SASL_NEGOTIATED_PROPERTY_KEY);
        return new SignedIn(
                Principal.user(server.getAuthorizationID()),
                untilMs instanceof Long known ? known : SignedIn.NEVER,
                users -> true);
    }

    @Override
    public void configure(
            Map<String, ?> settings, String mechanism, List<AppConfigurationEntry> modules) {
        // All is known at the construction.
    }

    @Override
    public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
        for (Callback callback : callbacks) {
            switch (callback) {
                case OAuthBearerValidatorCallback token -> check(token);
                case OAuthBearerExtensionsValidatorCallback extensions ->
                        extensions.inputExtensions().map().keySet().forEach(extensions::valid);
                default -> throw new UnsupportedCallbackException(callback);
            }
        }
    }

    private void check(OAuthBearerValidatorCallback callback) {
        try {
            callback.token(validator.validate(callback.tokenValue()));
        } catch (JwtValidatorException e) {
            LOG.debug("a token was rejected", e);
            callback.error("invalid_token", null, null);
        }
    }

    @Override
    public void close() {}
}
