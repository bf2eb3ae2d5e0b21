package io.taffrail.gateway.app.signin;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.app.SecuredGateway;
import io.taffrail.gateway.ws.SocketProbe;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** A web page reads and writes its own records with a browser token. */
@Tag("slow")
class BrowserTokenProviderTest {

    private static final String RECORDS = "/topics/carts/records";
    private static SecuredGateway secured;

    @BeforeAll
    static void start() throws Exception {
        secured = SecuredGateway.start(Map.of());
        secured.gateway().cluster().addTopic("carts", 1);
        secured.gateway().cluster().addTopic("other", 1);
        secured.addUser("shop");
        for (Operation operation : new Operation[] {Operation.READ, Operation.WRITE}) {
            secured.allow("shop", operation, ResourceKind.TOPIC, "carts");
        }
        for (String customer : new String[] {"c1", "c2"}) {
            secured.send(
                    "POST",
                    RECORDS + "?key=" + customer,
                    "of " + customer,
                    "Authorization",
                    SecuredGateway.basic("shop"));
        }
    }

    @AfterAll
    static void stop() {
        secured.close();
    }

    private static HttpResponse<String> ask(String wanted) throws Exception {
        return secured.send(
                "POST",
                "/tokens",
                wanted,
                "Authorization",
                SecuredGateway.basic("shop"),
                "Content-Type",
                "application/json");
    }

    private static String token(String wanted) throws Exception {
        HttpResponse<String> response = ask(wanted);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
        return JsonMapper.shared().readTree(response.body()).get("token").asString();
    }

    private static String ofCustomer() throws Exception {
        return token("{\"topic\":\"carts\",\"operations\":[\"READ\",\"WRITE\"],\"key\":\"c1\"}");
    }

    private static HttpResponse<String> send(String token, String method, String path, String body)
            throws Exception {
        return secured.send(method, path, body, "Authorization", "Bearer " + token);
    }

    @Test
    void onlyATokenForTheGroupAcknowledgesItsStream() throws Exception {
        try (var own = SecuredGateway.start(Map.of());
                var client = HttpClient.newHttpClient()) {
            own.send(
                    "POST",
                    RECORDS,
                    "1",
                    "Authorization",
                    SecuredGateway.basic(SecuredGateway.ROOT));
            String token = ofGroup(own, "tabs");
            var stream =
                    HttpRequest.newBuilder(
                            own.gateway()
                                    .uri(
                                            "/topics/carts/sse?group=tabs&ack=manual&from=earliest&access_token="
                                                    + token));

            try (var lines =
                    client.send(stream.build(), HttpResponse.BodyHandlers.ofLines()).body()) {
                String body =
                        lines.filter(line -> line.contains("receipt"))
                                .findFirst()
                                .orElseThrow()
                                .replaceFirst(".*\"receipt\":(.*)}", "{\"receipts\":[$1]}");

                assertThat(
                                own.send(
                                                "POST",
                                                "/topics/carts/ack",
                                                body,
                                                "Authorization",
                                                "Bearer " + ofGroup(own, "other"))
                                        .statusCode())
                        .isEqualTo(403);
                assertThat(
                                own.send(
                                                "POST",
                                                "/topics/carts/ack",
                                                body,
                                                "Authorization",
                                                "Bearer " + token)
                                        .statusCode())
                        .isEqualTo(204);
            }
        }
    }

    private static String ofGroup(SecuredGateway at, String group) throws Exception {
        var response =
                at.send(
                        "POST",
                        "/tokens",
                        "{\"topic\":\"carts\",\"group\":\"" + group + "\"}",
                        "Authorization",
                        SecuredGateway.basic(SecuredGateway.ROOT),
                        "Content-Type",
                        "application/json");
        return JsonMapper.shared().readTree(response.body()).get("token").asString();
    }

    @Test
    void itJoinsOnlyItsOwnGroupAndOnlyAsASubscriber() throws Exception {
        String wanted = "{\"topic\":\"carts\",\"key\":\"c2\",\"group\":\"inbox\"}";
        assertThat(ask(wanted).statusCode()).isEqualTo(403);
        secured.allow("shop", Operation.READ, ResourceKind.GROUP, "*");
        String token = token(wanted);
        String stream = "/topics/carts/sse?from=earliest&limit=1&ack=auto&group=";

        assertThat(send(token, "GET", stream + "inbox", "").body()).contains("of c2");
        assertThat(send(token, "GET", stream + "other", "").statusCode()).isEqualTo(403);
        assertThat(send(token, "POST", "/consumers/inbox", "{}").statusCode()).isEqualTo(403);
        assertThat(send(token, "POST", "/topics/carts/queues/inbox/receive", "").statusCode())
                .isEqualTo(403);

        secured.withdraw("shop", Operation.READ, ResourceKind.GROUP, "*");
        assertThat(send(token, "GET", stream + "inbox", "").statusCode()).isEqualTo(403);
    }

    @Test
    void itShowsOnlyTheRecordsOfItsKey() throws Exception {
        String records = send(ofCustomer(), "GET", RECORDS + "?from=earliest", "").body();

        assertThat(records).contains("of c1").doesNotContain("of c2");
    }

    @Test
    void itWritesOnlyRecordsOfItsKey() throws Exception {
        String token = ofCustomer();

        assertThat(send(token, "POST", RECORDS + "?key=c1", "mine").statusCode()).isEqualTo(201);
        assertThat(send(token, "POST", RECORDS + "?key=c2", "theirs").statusCode()).isEqualTo(403);
        assertThat(send(token, "POST", RECORDS, "nobody's").statusCode()).isEqualTo(403);
    }

    @Test
    void itCannotDisguiseItsKeyWithASchemaIdHeader() throws Exception {
        String transaction =
                """
                {"records":[{"topic":"carts","key":"c1","value":1,"headers":{"__key_schema_id":{"base64":"AAAAAAE="}}}]}\
                """;

        assertThat(send(ofCustomer(), "POST", "/transactions", transaction).statusCode())
                .isEqualTo(403);
    }

    @Test
    void itsTransactionsAndRetriedRequestsAreLimitedToItsKey() throws Exception {
        String token = ofCustomer();
        String mine = "{\"records\":[{\"topic\":\"carts\",\"key\":\"c1\",\"value\":1}]}";

        assertThat(send(token, "POST", "/transactions", mine).statusCode()).isEqualTo(200);
        for (String theirs : new String[] {mine.replace("c1", "c2"), mine.replace("carts", "x")}) {
            assertThat(send(token, "POST", "/transactions", theirs).statusCode()).isEqualTo(403);
        }
        HttpResponse<String> repeatable =
                secured.send(
                        "POST",
                        RECORDS + "?key=c2",
                        "theirs",
                        "Authorization",
                        "Bearer " + token,
                        "Idempotency-Key",
                        "k");
        assertThat(repeatable.statusCode()).isEqualTo(403);
    }

    @Test
    void tokensForOtherRecordsHaveOtherIdempotencyKeys() throws Exception {
        // The legacy hash of a token's key is that of its user's key.
        String stored = sendOnce(SecuredGateway.basic("shop"), "c3", "before").body();

        HttpResponse<String> first = sendOnce("c4", "after");

        assertThat(first.statusCode()).isEqualTo(201);
        assertThat(sendOnce("c5", "after").statusCode()).isEqualTo(201);
        assertThat(sendOnce("c4", "after").body()).isEqualTo(first.body());
        assertThat(sendOnce("c4", "changed").statusCode()).isEqualTo(422);
        assertThat(sendOnce("c3", "before").body()).isEqualTo(stored);
    }

    /** Uses a new token each time, and always the same Idempotency-Key. */
    private static HttpResponse<String> sendOnce(String key, String value) throws Exception {
        String token =
                token("{\"topic\":\"carts\",\"operations\":[\"WRITE\"],\"key\":\"" + key + "\"}");
        return sendOnce("Bearer " + token, key, value);
    }

    private static HttpResponse<String> sendOnce(String authorization, String key, String value)
            throws Exception {
        return secured.send(
                "POST",
                RECORDS + "?key=" + key,
                value,
                "Authorization",
                authorization,
                "Idempotency-Key",
                "checkout");
    }

    @Test
    void aTableShowsItOnlyItsKey() throws Exception {
        var cluster = secured.gateway().cluster();
        cluster.addTopic("baskets", 1);
        cluster.apply(
                new ConfigChanged(ConfigResource.topic("baskets"), "cleanup.policy", "compact"));
        for (Operation operation : new Operation[] {Operation.READ, Operation.WRITE}) {
            secured.allow("shop", operation, ResourceKind.TOPIC, "baskets");
        }
        String path = "/topics/baskets/table";
        String shop = token("{\"topic\":\"baskets\",\"operations\":[\"READ\",\"WRITE\"]}");
        assertThat(send(shop, "PUT", path + "/c2", "of c2").statusCode()).isEqualTo(201);
        String token =
                token("{\"topic\":\"baskets\",\"operations\":[\"READ\",\"WRITE\"],\"key\":\"c1\"}");

        assertThat(send(token, "PUT", path + "/c1", "of c1").statusCode()).isEqualTo(201);
        assertThat(send(token, "PUT", path + "/c2", "theirs").statusCode()).isEqualTo(403);
        for (String key : new String[] {"/c2", "/unused"}) {
            assertThat(send(token, "DELETE", path + key, "").statusCode()).isEqualTo(403);
            for (String condition : new String[] {"If-Match", "If-None-Match"}) {
                var response =
                        secured.send(
                                "PUT",
                                path + key,
                                "x",
                                "Authorization",
                                "Bearer " + token,
                                condition,
                                "*");
                assertThat(response.statusCode()).isEqualTo(403);
                assertThat(response.headers().firstValue("ETag")).isEmpty();
            }
        }
        assertThat(send(token, "GET", path + "/c2", "").statusCode()).isEqualTo(403);
        assertThat(send(token, "GET", path, "").body()).contains("of c1").doesNotContain("of c2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/topics/other/records",
                "/topics/carts/partitions/0/records/1",
                "/v3/clusters",
                "/ui/v1/topics/carts/keys",
                "/ui/v1/topics/carts",
                "/metrics"
            })
    void itGrantsNoOtherPermission(String path) throws Exception {
        assertThat(send(ofCustomer(), "GET", path, "").statusCode()).isEqualTo(403);
    }

    @Test
    void itsWriteRateIsLimited() throws Exception {
        String token =
                token("{\"topic\":\"carts\",\"operations\":[\"WRITE\"],\"records_per_s\":1}");
        HttpResponse<String> response = send(token, "POST", RECORDS, "first");
        for (int i = 0; i < 5 && response.statusCode() != 429; i++) {
            response = send(token, "POST", RECORDS, "more");
        }

        assertThat(response.statusCode()).isEqualTo(429);
        assertThat(response.headers().firstValue("Retry-After")).isPresent();
        assertThat(response.body()).contains("\"error_code\":42901");
    }

    @Test
    void aTokenCannotExceedThePermissionsOfItsCreator() throws Exception {
        assertThat(ask("{\"topic\":\"other\"}").statusCode()).isEqualTo(403);
    }

    @Test
    void aMisspeltFieldIsRejected() throws Exception {
        assertThat(ask("{\"topic\":\"carts\",\"keyprefix\":\"c\"}").statusCode()).isEqualTo(422);
    }

    @Test
    void aSocketAcceptsItAsASubprotocol() throws Exception {
        String encoded =
                Base64.getUrlEncoder()
                        .withoutPadding()
                        .encodeToString(ofCustomer().getBytes(StandardCharsets.UTF_8));
        try (SocketProbe probe =
                SocketProbe.open(
                        secured.gateway(),
                        "/topics/carts/ws?from=earliest",
                        "json.v1.taffrail.io",
                        "base64url.bearer.authorization.taffrail.io." + encoded)) {
            assertThat(probe.hear("record")).contains("of c1");
        }
    }

    @Test
    void aSocketAcceptsItInItsFirstFrame() throws Exception {
        try (SocketProbe probe = SocketProbe.open(secured.gateway(), "/ws")) {
            String subscribe =
                    "{\"type\":\"subscribe\",\"id\":\"a\",\"topics\":[\"carts\"],\"from\":\"earliest\"}";
            probe.say(subscribe);
            assertThat(probe.hear("error")).contains("40101");

            probe.say("{\"type\":\"auth\",\"token\":\"" + ofCustomer() + "\"}");
            assertThat(probe.hear()).contains("authenticated");
            probe.say(subscribe);

            assertThat(probe.hear("records")).contains("of c1").doesNotContain("of c2");
        }
    }
}
