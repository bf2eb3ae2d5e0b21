package io.taffrail.gateway.dashboard.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.app.SecuredGateway;
import io.taffrail.gateway.ws.SocketProbe;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Subscribers share the dashboard's views, but each sees only what it is authorized for. */
@Tag("slow")
class LivePermissionsTest {

    private static final String TOPICS = "\"topics\",\"params\":{\"limit\":10}";
    private static SecuredGateway secured;

    @BeforeAll
    static void start() {
        secured = SecuredGateway.start(Map.of());
        secured.gateway().cluster().addTopic("hidden", 1);
        secured.gateway().cluster().addTopic("shown", 1);
        secured.addUser("alice");
        secured.addUser("nobody");
        secured.allow("alice", Operation.DESCRIBE, ResourceKind.TOPIC, "shown");
    }

    @AfterAll
    static void stop() {
        secured.close();
    }

    private static SocketProbe watch(String user, String channel) {
        SocketProbe probe =
                SocketProbe.openAs(secured.gateway(), "/ui/v1/live", SecuredGateway.basic(user));
        probe.say("{\"op\":\"subscribe\",\"id\":\"a\",\"channel\":" + channel + "}");
        return probe;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"overview\"",
                "\"nodes\"",
                "\"events\"",
                "\"series\"",
                "\"series\",\"params\":{\"names\":\"topic/hidden/bytes_in\"}",
                "\"topic\",\"params\":{\"name\":\"hidden\"}",
                "\"topic\",\"params\":{\"name\":\"there-is-none\"}",
                "\"group\",\"params\":{\"name\":\"hidden\"}"
            })
    void anUnauthorizedResourceIsRejectedWhetherItExistsOrNot(String channel) throws Exception {
        try (SocketProbe nobody = watch("nobody", channel)) {
            assertThat(nobody.hear("error")).contains("\"status\":403");
        }
    }

    @Test
    void aListHasOnlyWhatItsSubscriberMaySee() throws Exception {
        try (SocketProbe root = watch(SecuredGateway.ROOT, TOPICS);
                SocketProbe alice = watch("alice", TOPICS)) {
            assertThat(root.hear("snapshot")).contains("hidden", "shown");
            assertThat(alice.hear("snapshot")).contains("shown").doesNotContain("hidden");
        }
    }

    @Test
    void aGrantedOrRevokedPermissionAppliesImmediately() throws Exception {
        secured.addUser("bob");
        try (SocketProbe bob = watch("bob", TOPICS)) {
            assertThat(bob.hear("snapshot")).doesNotContain("shown");

            secured.allow("bob", Operation.DESCRIBE, ResourceKind.TOPIC, "shown");
            assertThat(bob.hear("delta")).contains("shown");

            secured.withdraw("bob", Operation.DESCRIBE, ResourceKind.TOPIC, "shown");
            assertThat(bob.hear("delta")).contains("\"items\":[]");
        }
    }
}
