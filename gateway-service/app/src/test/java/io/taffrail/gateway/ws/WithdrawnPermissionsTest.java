package io.taffrail.gateway.ws;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.app.SecuredGateway;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Sockets and streams close when the permission or password that they were opened with is revoked.
 */
@Tag("slow")
class WithdrawnPermissionsTest {

    private static final int FORBIDDEN = 4403;
    private static final int SIGN_IN_AGAIN = 4401;
    private static SecuredGateway secured;

    @BeforeAll
    static void start() {
        secured = SecuredGateway.start(Map.of());
        secured.gateway().cluster().addTopic("orders", 1);
        secured.gateway().cluster().addTopic("bills", 1);
        secured.allow("alice", Operation.READ, ResourceKind.TOPIC, "bills");
    }

    @BeforeEach
    void allow() {
        secured.addUser("alice");
        secured.allow("alice", Operation.READ, ResourceKind.TOPIC, "orders");
    }

    @AfterAll
    static void stop() {
        secured.close();
    }

    private static void withdraw() {
        secured.withdraw("alice", Operation.READ, ResourceKind.TOPIC, "orders");
    }

    private static SocketProbe open(String path) {
        return SocketProbe.openAs(secured.gateway(), path, SecuredGateway.basic("alice"));
    }

    @Test
    void aTopicSocketClosesWhenReadPermissionIsRevoked() {
        try (SocketProbe probe = open("/topics/orders/ws")) {
            withdraw();

            assertThat(probe.closeCode()).isEqualTo(FORBIDDEN);
        }
    }

    @Test
    void aSocketOfManyTopicsLosesOnlyTheSubscription() throws Exception {
        try (SocketProbe probe = open("/ws")) {
            probe.say("{\"type\":\"subscribe\",\"id\":\"a\",\"topics\":[\"orders\"]}");
            probe.say("{\"type\":\"subscribe\",\"id\":\"b\",\"topics\":[\"bills\"]}");
            probe.hear("subscribed");
            probe.hear("subscribed");

            withdraw();

            assertThat(probe.hear("error")).contains("\"id\":\"a\"", "40301");
            assertThat(probe.isClosed()).isFalse();
        }
    }

    @Test
    void subscribingRequiresReadPermission() throws Exception {
        withdraw();
        try (SocketProbe probe = open("/ws")) {
            probe.say("{\"type\":\"subscribe\",\"id\":\"a\",\"topics\":[\"orders\"]}");

            assertThat(probe.hear("error")).contains("\"id\":\"a\"", "40301");
        }
    }

    @Test
    void aNewPasswordClosesTheSocketsOfTheOldOne() {
        try (SocketProbe probe = open("/ws")) {
            secured.setPassword("alice", "new");

            assertThat(probe.closeCode()).isEqualTo(SIGN_IN_AGAIN);
        }
    }

    @Test
    void anEventStreamEndsWhenItsPermissionIsRevoked() throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            var request =
                    HttpRequest.newBuilder(secured.gateway().uri("/topics/orders/sse"))
                            .header("Authorization", SecuredGateway.basic("alice"))
                            .build();
            var response = client.send(request, BodyHandlers.ofInputStream());
            withdraw();

            try (var lines =
                    new BufferedReader(
                            new InputStreamReader(response.body(), StandardCharsets.UTF_8))) {
                assertThat(lines.lines().toList())
                        .as("the last event before the end of the stream")
                        .anyMatch(line -> line.contains("40301"));
            }
        }
    }
}
