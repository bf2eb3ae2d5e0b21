package io.taffrail.gateway.app.routes;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.app.SecuredGateway;
import io.taffrail.gateway.http.route.Route;
import io.taffrail.gateway.http.route.RouteRequirement;
import io.taffrail.gateway.http.route.RouteTable;
import io.taffrail.kernel.access.ApiKey;
import io.taffrail.kernel.access.KeyText;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.metadata.MetadataEvent.ApiKeyChanged;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests each route without credentials, with wrong credentials, without the permission and with it.
 */
class RoutePermissionsTest {

    private static final String CLUSTER = "memory-cluster-id";
    private static final String HIDDEN = "hidden";
    private static final String SHOWN = "shown";

    /** The request bodies for routes whose body names a resource. */
    private static final Map<String, String> BODIES =
            Map.of(
                    "/v3/clusters/{cluster}/erasures",
                    "{\"keys\":[\"k\"],\"topic_names\":[\"hidden\"]}",
                    "/tokens",
                    "{\"topic\":\"hidden\"}",
                    "/transactions",
                    "{\"records\":[{\"topic\":\"hidden\",\"value\":1}]}",
                    "/ui/v1/sql",
                    "{\"sql\":\"SELECT * FROM hidden\"}",
                    "/v3/clusters/{cluster}/topics",
                    "{\"topic_name\":\"hidden\"}",
                    "/v3/clusters/{cluster}/topics/-/configs:alter",
                    "{\"data\":[{\"topic_name\":\"hidden\",\"configs\":[{\"name\":\"retention.ms\",\"value\":\"1\"}]}]}",
                    "/v3/clusters/{cluster}/topic-definitions",
                    "{\"topics\":[{\"name\":\"hidden-too\",\"partitions\":1}]}",
                    "/v3/clusters/{cluster}/topic-definitions/{topic}",
                    "{\"name\":\"hidden\",\"partitions\":1}");

    /** Every user may delete their own API keys. */
    private static final KeyText OWN_KEY = KeyText.generate(new Random(1));

    private static SecuredGateway secured;
    private static HttpClient client;

    @BeforeAll
    static void start() throws Exception {
        client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        secured = SecuredGateway.start(Map.of());
        for (String name : List.of(HIDDEN, SHOWN)) {
            secured.gateway().cluster().addTopic(name, 1);
            String consumer =
                    secured.send(
                                    "POST",
                                    "/consumers/" + name,
                                    "{\"name\":\"one\"}",
                                    "Authorization",
                                    SecuredGateway.basic(SecuredGateway.ROOT),
                                    "Content-Type",
                                    "application/vnd.kafka.v2+json")
                            .body();
            assertThat(consumer).contains("one");
        }
        secured.addUser("nobody");
        secured.gateway()
                .cluster()
                .apply(
                        new ApiKeyChanged(
                                OWN_KEY.id(), OWN_KEY.toStored("nobody", 0, ApiKey.NEVER)));
        secured.addUser("reader");
        for (Operation operation : List.of(Operation.READ, Operation.DESCRIBE_CONFIGS)) {
            secured.allow("reader", operation, ResourceKind.TOPIC, SHOWN);
        }
        secured.allow("reader", Operation.READ, ResourceKind.GROUP, SHOWN);
    }

    @AfterAll
    static void stop() {
        secured.close();
        client.close();
    }

    /**
     * Routes that delete something come last. The session routes are for unauthenticated users, and
     * the controller's routes exist only where a controller runs. Inbound deliveries have no user:
     * see InboundAccessTest.
     */
    static Stream<Route> rows() {
        return RouteTable.all().stream()
                .filter(row -> !row.pattern().startsWith("/controller/"))
                .filter(row -> !row.pattern().equals("/ui/v1/session"))
                .filter(row -> !row.pattern().startsWith(RouteTable.INBOUND))
                .filter(row -> !row.method().equals("*"))
                .filter(row -> !row.pattern().contains("*"))
                .sorted(
                        Comparator.comparing((Route row) -> row.method().equals("DELETE"))
                                .thenComparing(row -> row.toString()));
    }

    private static String path(Route route, String name) {
        return route.pattern()
                .replace("{cluster}", CLUSTER)
                .replace("{topic}", name)
                .replace("{group}", name)
                .replace("{instance}", "one")
                .replace("{partition}", "0")
                .replace("{offset}", "0")
                .replace("{broker}", "1")
                .replace("api-keys/{id}", "api-keys/" + OWN_KEY.id())
                .replace("{name}", "retention.ms")
                .replaceAll("\\{\\w+}", "1");
    }

    /** The status, and the body of a short response. */
    private record Said(int status, String text) {}

    private static Said ask(Route route, String name, String... headers) throws Exception {
        String body = BODIES.getOrDefault(route.pattern(), "");
        HttpRequest.Builder request =
                HttpRequest.newBuilder(secured.gateway().uri(path(route, name)))
                        .timeout(Duration.ofSeconds(30))
                        .header("Content-Type", "application/json")
                        .method(
                                route.method(),
                                route.method().equals("GET")
                                        ? BodyPublishers.noBody()
                                        : BodyPublishers.ofString(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        HttpResponse<InputStream> response =
                client.send(request.build(), BodyHandlers.ofInputStream());
        boolean isStream =
                response.headers().firstValueAsLong("Content-Length").isEmpty()
                        && response.headers()
                                .firstValue("Content-Type")
                                .orElse("")
                                .startsWith("text/event-stream");
        try (InputStream text = response.body()) {
            return new Said(
                    response.statusCode(),
                    isStream ? "" : new String(text.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    @ParameterizedTest
    @MethodSource("rows")
    @Tag("slow")
    void everyRouteRequiresItsPermission(Route route) throws Exception {

        boolean isOpen = route.requirement() instanceof RouteRequirement.Public;
        boolean isForSome =
                route.requirement() instanceof RouteRequirement.Permission
                        || route.requirement() instanceof RouteRequirement.InBody;

        Said stranger = ask(route, HIDDEN);
        Said guesser = ask(route, HIDDEN, "Authorization", SecuredGateway.basic("root", "x"));
        Said nobody = ask(route, HIDDEN, "Authorization", SecuredGateway.basic("nobody"));
        Said root = ask(route, HIDDEN, "Authorization", SecuredGateway.basic("root"));

        assertThat(stranger.status() == 401)
                .as("without credentials: %s", stranger)
                .isEqualTo(!isOpen);
        assertThat(guesser.status()).as("with wrong ones: %s", guesser).isEqualTo(401);
        // Each item in a body with several is rejected separately.
        boolean isRejected = nobody.status() == 403 || nobody.text().contains("\"error_code\":403");
        assertThat(isRejected).as("not allowed: %s", nobody).isEqualTo(isForSome);
        assertThat(root.status()).as("allowed: %s", root).isNotIn(401, 403, 500);
    }

    @Test
    void unauthorizedResourcesAppearInNoResponse() throws Exception {
        var leaks = new ArrayList<String>();
        for (Route route : rows().toList()) {
            if (route.method().equals("GET")) {
                Said said = ask(route, SHOWN, "Authorization", SecuredGateway.basic("reader"));
                if (said.text().contains(HIDDEN)) {
                    leaks.add(route + " says " + said.text());
                }
            }
        }
        assertThat(leaks).isEmpty();
    }
}
