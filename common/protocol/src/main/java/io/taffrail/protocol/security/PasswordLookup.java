package io.taffrail.protocol.security;

import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.access.ScramCredential;
import java.util.Map;
import java.util.function.Supplier;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServerFactory;
import org.apache.kafka.common.security.plain.PlainAuthenticateCallback;
import org.apache.kafka.common.security.plain.internals.PlainSaslServer.PlainSaslServerFactory;
import org.apache.kafka.common.security.scram.ScramCredentialCallback;
import org.apache.kafka.common.security.scram.internals.ScramSaslServer.ScramSaslServerFactory;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the credentials of one authenticating client, for PLAIN and SCRAM. It remembers which
 * credential matched, so that the connection can be closed when that credential changes.
 */
final class PasswordLookup implements CallbackHandler {

    static final String PLAIN = "PLAIN";

    private final String mechanism;
    private final Supplier<AccessImage> users;
    private final Passwords passwords;
    private final Map<String, String> listenerPasswords;
    private String user = "";
    private @Nullable ScramCredential used;

    private PasswordLookup(
            String mechanism,
            Supplier<AccessImage> users,
            Passwords passwords,
            Map<String, String> listenerPasswords) {
        this.mechanism = mechanism;
        this.users = users;
        this.passwords = passwords;
        this.listenerPasswords = listenerPasswords;
    }

    /**
     * @param mechanism PLAIN or a SCRAM mechanism
     * @param listenerPasswords PLAIN passwords by user that only this listener accepts
     */
    static SaslSession begin(
            String mechanism,
            Supplier<AccessImage> users,
            Passwords passwords,
            Map<String, String> listenerPasswords)
            throws SaslException {
        var lookup = new PasswordLookup(mechanism, users, passwords, listenerPasswords);
        SaslServerFactory factory =
                mechanism.equals(PLAIN)
                        ? new PlainSaslServerFactory()
                        : new ScramSaslServerFactory();
        var server = factory.createSaslServer(mechanism, "kafka", "", Map.of(), lookup);
        return new SaslSession(mechanism, server, lookup::identity);
    }

    private SaslIdentity identity() {
        String name = user;
        ScramCredential by = used;
        return by == null
                ? SaslIdentity.withoutExpiry(Principal.user(name))
                : new SaslIdentity(
                        Principal.user(name),
                        SaslIdentity.NEVER,
                        now -> by.equals(now.credentials(name).get(by.mechanism())));
    }

    @Override
    public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
        for (Callback callback : callbacks) {
            switch (callback) {
                case NameCallback name -> user = name.getDefaultName();
                case ScramCredentialCallback request -> supplyCredential(request);
                case PlainAuthenticateCallback request ->
                        request.authenticated(isCorrect(new String(request.password())));
                default -> throw new UnsupportedCallbackException(callback);
            }
        }
    }

    private void supplyCredential(ScramCredentialCallback request) {
        ScramCredential known = users.get().credentials(user).get(mechanism);
        if (known != null) {
            used = known;
            request.scramCredential(Passwords.toKafka(known));
        }
    }

    private boolean isCorrect(String password) {
        if (Passwords.areSame(listenerPasswords.get(user), password)) {
            return true;
        }
        used = passwords.matching(users.get(), user, password).orElse(null);
        return used != null;
    }
}
