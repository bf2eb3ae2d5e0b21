package io.taffrail.protocol.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.ScramCredential;
import io.taffrail.kernel.runtime.Clock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PasswordsTest {

    private static final String MECHANISM = "SCRAM-SHA-256";

    private final Passwords passwords = new Passwords(Clock.system());

    @ParameterizedTest
    @ValueSource(strings = {MECHANISM, "SCRAM-SHA-512"})
    void aCredentialMatchesThePasswordThatItWasCreatedFrom(String mechanism) {
        AccessImage users = with("alice", Passwords.credential(mechanism, "čaj, prosím"));

        for (int time = 0; time < 2; time++) {
            assertThat(passwords.isCorrect(users, "alice", "čaj, prosím")).isTrue();
            assertThat(passwords.isCorrect(users, "alice", "caj, prosim")).isFalse();
            assertThat(passwords.isCorrect(users, "alice", "")).isFalse();
            assertThat(passwords.isCorrect(users, "bob", "čaj, prosím")).isFalse();
        }
    }

    @Test
    void anOldPasswordIsRejectedImmediately() {
        AccessImage before = with("alice", Passwords.credential(MECHANISM, "old"));
        assertThat(passwords.isCorrect(before, "alice", "old")).isTrue();

        AccessImage after = before.with("alice", MECHANISM, Passwords.credential(MECHANISM, "new"));

        assertThat(passwords.isCorrect(after, "alice", "old")).isFalse();
        assertThat(passwords.isCorrect(after, "alice", "new")).isTrue();
        assertThat(passwords.isCorrect(after.with("alice", MECHANISM, null), "alice", "new"))
                .isFalse();
    }

    @Test
    void eachMechanismCanHaveItsOwnPassword() {
        AccessImage users =
                with("alice", Passwords.credential(MECHANISM, "one"))
                        .with(
                                "alice",
                                "SCRAM-SHA-512",
                                Passwords.credential("SCRAM-SHA-512", "other"));

        assertThat(passwords.isCorrect(users, "alice", "one")).isTrue();
        assertThat(passwords.isCorrect(users, "alice", "other")).isTrue();
        assertThat(passwords.isCorrect(users, "alice", "third")).isFalse();
    }

    /** The example from RFC 7677, which Kafka's tools and clients follow. */
    @Test
    void anExternallyCreatedCredentialIsAccepted() {
        var credential =
                new ScramCredential(
                        MECHANISM,
                        "W22ZaJ0SNY7soEsUEjb6gQ==",
                        "WG5d8oPm3OtcPnkdi4Uo7BkeZkBFzpcXkuLmtbsT4qY=",
                        "wfPLwcE6nTWhTAmQ7tl2KeoiWGPlZqQxSrmfPwDl2dU=",
                        4_096);

        assertThat(passwords.isCorrect(with("user", credential), "user", "pencil")).isTrue();
    }

    @Test
    void twoCredentialsOfOnePasswordHaveNothingInCommon() {
        ScramCredential one = Passwords.credential(MECHANISM, "secret");
        ScramCredential other = Passwords.credential(MECHANISM, "secret");

        assertThat(one.storedKey()).isNotEqualTo(other.storedKey());
        assertThat(one.toString()).doesNotContain(one.storedKey(), one.salt());
    }

    @Test
    void invalidCredentialParametersAreRejected() {
        assertThatThrownBy(() -> Passwords.credential("PLAIN", "secret"))
                .hasMessageContaining("cannot be stored for mechanism PLAIN")
                .hasMessageContaining("SCRAM-SHA-512");
        assertThatThrownBy(() -> Passwords.credential(MECHANISM, ""))
                .hasMessageContaining("the password must not be empty");
    }

    private static AccessImage with(String user, ScramCredential credential) {
        return AccessImage.EMPTY.with(user, credential.mechanism(), credential);
    }
}
