package io.taffrail.gateway.app.signin;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.app.MemoryGateway;
import io.taffrail.gateway.app.SecuredGateway;
import io.taffrail.kernel.access.ApiKey;
import io.taffrail.kernel.access.KeyText;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.metadata.MetadataEvent.ApiKeyChanged;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** HTTP authentication with passwords and API keys. */
class HttpAuthenticationTest {

    private static final String RECORDS = "/topics/orders/records?from=earliest";
    private static SecuredGateway secured;

    @BeforeAll
    static void start() {
        secured = SecuredGateway.start(Map.of());
        secured.gateway().cluster().addTopic("orders", 1);
        secured.addUser("alice");
        secured.allow("alice", Operation.READ, ResourceKind.TOPIC, "orders");
    }

    @AfterAll
    static void stop() {
        secured.close();
    }

    @Test
    void aClientWithoutCredentialsIsToldHowToAuthenticate() throws Exception {
        HttpResponse<String> response = secured.get(RECORDS);

        assertThat(response.statusCode()).isEqualTo(401);
        assertThat(response.headers().allValues("WWW-Authenticate"))
                .anyMatch(offer -> offer.startsWith("Basic"))
                .anyMatch(offer -> offer.startsWith("Bearer"));
        assertThat(response.headers().firstValue("Content-Type"))
                .hasValue("application/problem+json");
        assertThat(response.body()).contains("\"error_code\":40101", "X-API-Key");
    }

    @Test
    void restProxyRoutesRejectInTheProxysErrorFormat() throws Exception {
        HttpResponse<String> response = secured.get("/v3/clusters");

        assertThat(response.statusCode()).isEqualTo(401);
        assertThat(response.body()).startsWith("{\"error_code\":40101,\"message\":\"");
    }

    @Test
    void aUserCanQueryItsPermissionsOnTopicsAndTheCluster() throws Exception {
        secured.addUser("dan");
        secured.allow("dan", Operation.READ, ResourceKind.TOPIC, "orders");
        String clusters = "/v3/clusters";
        String requested = "?include_authorized_operations=true";
        String id =
                JsonMapper.shared()
                        .readTree(secured.getAs("dan", clusters).body())
                        .at("/data/0/cluster_id")
                        .asString();
        String orders = clusters + "/" + id + "/topics/orders";

        assertThat(secured.getAs("dan", orders + requested).body())
                .contains("\"authorized_operations\":[\"READ\",\"DESCRIBE\"]");
        assertThat(secured.getAs("dan", orders).body()).contains("\"authorized_operations\":[]");
        assertThat(secured.getAs("dan", clusters + requested).body())
                .contains("\"authorized_operations\":[]");
        assertThat(secured.getAs(SecuredGateway.ROOT, clusters + "/" + id + requested).body())
                .contains("\"CREATE\",\"ALTER\",\"DESCRIBE\",\"CLUSTER_ACTION\"");
    }

    @Test
    void aPasswordIsValidUntilItIsChanged() throws Exception {
        secured.addUser("carol");
        secured.allow("carol", Operation.READ, ResourceKind.TOPIC, "orders");
        assertThat(secured.getAs("carol", RECORDS).statusCode()).isEqualTo(200);

        secured.setPassword("carol", "new");

        assertThat(secured.getAs("carol", RECORDS).statusCode()).isEqualTo(401);
        assertThat(
                        secured.get(RECORDS, "Authorization", SecuredGateway.basic("carol", "new"))
                                .statusCode())
                .isEqualTo(200);
    }

    @Test
    void aWrongPasswordIsRejectedAndCounted() throws Exception {
        double before = rejected();

        HttpResponse<String> response =
                secured.get(RECORDS, "Authorization", SecuredGateway.basic("alice", "guess"));

        assertThat(response.statusCode()).isEqualTo(401);
        assertThat(response.body()).doesNotContain("guess");
        assertThat(rejected()).isEqualTo(before + 1);
    }

    private static double rejected() {
        return secured.gateway().meters().get("taffrail.http.sign.in.refused").counter().count();
    }

    @Test
    void anApiKeyWorksInBothHeadersUntilItIsRevoked() throws Exception {
        KeyText key = KeyText.generate(new Random(7));
        secured.gateway()
                .cluster()
                .apply(new ApiKeyChanged(key.id(), key.toStored("alice", 0, ApiKey.NEVER)));
        String[][] ways = {{"X-API-Key", key.text()}, {"Authorization", "Bearer " + key.text()}};
        for (String[] way : ways) {
            assertThat(secured.get(RECORDS, way).statusCode()).isEqualTo(200);
        }

        secured.gateway().cluster().apply(new ApiKeyChanged(key.id(), null));

        for (String[] way : ways) {
            assertThat(secured.get(RECORDS, way).statusCode()).isEqualTo(401);
        }
    }

    @Test
    void anExpiredKeyIsRejected() throws Exception {
        KeyText key = KeyText.generate(new Random(8));
        secured.gateway().cluster().apply(new ApiKeyChanged(key.id(), key.toStored("alice", 0, 1)));

        assertThat(secured.get(RECORDS, "X-API-Key", key.text()).statusCode()).isEqualTo(401);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/healthz", "/readyz", "/actuator/health", "/ui/", "/ui/v1/session"})
    void someRoutesNeedNoAuthentication(String path) throws Exception {
        assertThat(secured.get(path).statusCode()).isEqualTo(200);
    }

    @Test
    void metricsRequirePermissionToDescribeTheCluster() throws Exception {
        assertThat(secured.get("/metrics").statusCode()).isEqualTo(401);
        assertThat(secured.getAs("alice", "/metrics").statusCode()).isEqualTo(403);
        assertThat(secured.getAs(SecuredGateway.ROOT, "/metrics").statusCode()).isEqualTo(200);
    }

    @Test
    void aFormBodyIsStillARecord() throws Exception {
        secured.allow("alice", Operation.WRITE, ResourceKind.TOPIC, "orders");

        HttpResponse<String> response =
                secured.send(
                        "POST",
                        "/topics/orders/records",
                        "username=bob&password=x",
                        "Content-Type",
                        "application/x-www-form-urlencoded",
                        "Authorization",
                        SecuredGateway.basic("alice"));

        assertThat(response.statusCode()).isEqualTo(201);
        assertThat(secured.getAs("alice", RECORDS).body()).contains("username=bob&password=x");
    }

    @Test
    void transitionModeAcceptsClientsWithoutCredentials() throws Exception {
        try (SecuredGateway changing =
                SecuredGateway.start(Map.of("taffrail.security.transition", "true"))) {
            changing.gateway().cluster().addTopic("orders", 1);

            assertThat(changing.get(RECORDS).statusCode()).isEqualTo(200);
            assertThat(
                            changing.get(
                                            RECORDS,
                                            "Authorization",
                                            SecuredGateway.basic("root", "guess"))
                                    .statusCode())
                    .isEqualTo(401);
        }
    }

    @Test
    void clientsWithoutCredentialsCanBeTheAnonymousUser() throws Exception {
        try (SecuredGateway optional =
                SecuredGateway.start(Map.of("taffrail.gateway.sign-in.mode", "optional"))) {
            optional.gateway().cluster().addTopic("orders", 1);
            HttpResponse<String> rejected = optional.get(RECORDS);
            assertThat(rejected.statusCode()).isEqualTo(401);
            assertThat(rejected.headers().firstValue("WWW-Authenticate")).isPresent();

            optional.allow("ANONYMOUS", Operation.READ, ResourceKind.TOPIC, "orders");

            assertThat(optional.get(RECORDS).statusCode()).isEqualTo(200);
        }
    }

    @Test
    void withoutAnAuthorizerNoAuthenticationIsRequired() throws Exception {
        try (MemoryGateway open = MemoryGateway.start(Map.of());
                HttpClient client = HttpClient.newHttpClient()) {
            open.cluster().addTopic("orders", 1);
            var request =
                    HttpRequest.newBuilder(open.uri(RECORDS))
                            .header("Authorization", SecuredGateway.basic("alice", "any"))
                            .build();

            assertThat(client.send(request, BodyHandlers.discarding()).statusCode()).isEqualTo(200);
            var session = HttpRequest.newBuilder(open.uri("/ui/v1/session")).build();
            assertThat(client.send(session, BodyHandlers.ofString()).body())
                    .contains("\"isAsked\":false");
        }
    }
}
