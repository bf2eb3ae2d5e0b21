package io.taffrail.gateway.ws;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.app.SecuredGateway;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests each command that names a topic or group without credentials, without the permission, and
 * with it.
 */
@Tag("slow")
class SocketPermissionsTest {

    private static SecuredGateway secured;

    @BeforeAll
    static void start() {
        secured = SecuredGateway.start(Map.of());
        secured.gateway().cluster().addTopic("hidden", 1);
        secured.addUser("nobody");
    }

    @AfterAll
    static void stop() {
        secured.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'type':'subscribe','topics':['hidden']",
                "'type':'subscribe','topics':['hidden'],'group':'readers','ack':'manual'",
                "'type':'produce','topic':'hidden','records':[{'value':1}]",
                "'type':'produce','topic':'created-by-use','records':[{'value':1}]",
                "'type':'lag','group':'readers'"
            })
    void everyCommandRequiresItsPermission(String command) throws Exception {
        String frame = "{'id':'a',%s}".formatted(command).replace('\'', '"');
        try (SocketProbe stranger = SocketProbe.open(secured.gateway(), "/ws");
                SocketProbe nobody = as("nobody");
                SocketProbe root = as(SecuredGateway.ROOT)) {
            stranger.say(frame);
            assertThat(stranger.hear()).contains("\"type\":\"error\"", "40101");

            nobody.say(frame);
            assertThat(nobody.hear()).contains("\"type\":\"error\"", "40301");

            root.say(frame);
            assertThat(root.hear()).doesNotContain("40101", "40301");
        }
    }

    private static SocketProbe as(String user) {
        return SocketProbe.openAs(secured.gateway(), "/ws", SecuredGateway.basic(user));
    }
}
