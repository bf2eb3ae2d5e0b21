package io.taffrail.gateway.rest;

import static io.taffrail.gateway.app.SecuredGateway.ROOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.app.SecuredGateway;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Who can manage an inbound endpoint, and how long its secrets and permissions last. */
@Tag("slow")
class InboundAccessTest {

    private static SecuredGateway secured;

    @BeforeAll
    static void start() {
        secured = SecuredGateway.start(Map.of());
    }

    @AfterAll
    static void stop() {
        secured.close();
    }

    private static InboundProbe createAs(String user, String settings) throws Exception {
        secured.gateway().cluster().addTopic(user, 1);
        secured.addUser(user);
        secured.allow(user, Operation.WRITE, ResourceKind.TOPIC, user);
        return InboundProbe.create(secured, user, user, settings);
    }

    @Test
    void itWritesOnlyWhileItsCreatorMayAndKeepsItsIdsForTheNext() throws Exception {
        var in = createAs("ann", "{'sender':'github'}");
        assertThat(in.github("d1", "one").statusCode()).isEqualTo(200);

        secured.withdraw("ann", Operation.WRITE, ResourceKind.TOPIC, "ann");
        var response = in.github("d2", "two");
        assertThat(response.statusCode()).isEqualTo(503);
        assertThat(response.body()).doesNotContain("User:ann");
        assertThat(in.manage(ROOT, "GET", "", "").body()).contains("\"blocked\"", "User:ann");

        assertThat(in.manage(ROOT, "PUT", "", "{}").body()).contains("\"active\"", "User:root");
        in.github("d1", "one");
        in.github("d2", "two");
        assertThat(in.records())
                .map(each -> each.get("value").asString())
                .containsExactly("one", "two");
    }

    @Test
    void theOverviewReportsAnEndpointWhoseCreatorCannotWriteUnlessItIsPaused() throws Exception {
        createAs("hal", "{'sender':'github'}");
        createAs("ida", "{'sender':'stripe'}");
        createAs("jon", "{'sender':'github','paused':true}");
        var in = createAs("kim", "{'sender':'github'}");
        String problem = "Inbound endpoint in of topic kim is blocked";

        secured.withdraw("jon", Operation.WRITE, ResourceKind.TOPIC, "jon");
        secured.withdraw("kim", Operation.WRITE, ResourceKind.TOPIC, "kim");
        await().untilAsserted(() -> assertThat(overview()).contains(problem));
        assertThat(overview()).doesNotContain("of topic hal", "of topic ida", "of topic jon");

        in.manage(ROOT, "PUT", "", "{}");
        await().untilAsserted(() -> assertThat(overview()).doesNotContain(problem));
    }

    private static String overview() throws Exception {
        return secured.getAs(ROOT, "/ui/v1/overview").body();
    }

    @Test
    void anotherWriterCanNeitherChangeItNorSeeItsEvents() throws Exception {
        var in = createAs("bob", "{'sender':'github'}");
        secured.addUser("eve");
        secured.allow("eve", Operation.WRITE, ResourceKind.TOPIC, "bob");

        assertThat(
                        List.of(
                                in.manage("eve", "PUT", "", "{}"),
                                in.manage("eve", "POST", "/rotate", ""),
                                in.manage("eve", "DELETE", "", ""),
                                in.manage("eve", "GET", "/results", "")))
                .map(HttpResponse::statusCode)
                .containsOnly(403);
        assertThat(in.manage("bob", "GET", "/results", "").statusCode()).isEqualTo(200);
        assertThat(in.manage("bob", "DELETE", "", "").statusCode()).isEqualTo(204);
        assertThat(in.github("d1", "late").statusCode()).isEqualTo(404);
    }

    @Test
    void anOldSecretIsValidOnlyDuringItsOverlap() throws Exception {
        var first = createAs("cal", "{'sender':'github'}");
        var second =
                first.withSecret(
                        InboundProbe.json(first.manage("cal", "POST", "/rotate", ""))
                                .get("secret")
                                .asString());
        assertThat(List.of(first.github("d1", "x"), second.github("d2", "x")))
                .map(HttpResponse::statusCode)
                .containsOnly(200);

        assertThat(
                        first.manage("cal", "POST", "/rotate", "{'secret':'third','overlap_ms':0}")
                                .body())
                .doesNotContain("third");

        assertThat(
                        List.of(
                                first.github("d3", "x"),
                                second.github("d3", "x"),
                                first.withSecret("third").github("d3", "x")))
                .map(HttpResponse::statusCode)
                .containsExactly(401, 401, 200);
    }

    @Test
    void anEndpointRejectsEverythingUntilItHasTheSendersSecret() throws Exception {
        var in = createAs("dan", "{'sender':'stripe'}");
        assertThat(in.manage("dan", "GET", "", "").body()).contains("no secret yet");
        assertThat(
                        secured.send(
                                        "POST",
                                        in.path(),
                                        "{}",
                                        "Stripe-Signature",
                                        "t=" + Instant.now().getEpochSecond() + ",v1=00")
                                .statusCode())
                .isEqualTo(401);
        assertThat(in.manage("dan", "POST", "/rotate", "").body()).contains("issues its own");

        assertThat(in.manage("dan", "PUT", "", "{'secret':'whsec_own'}").body())
                .contains("\"active\"")
                .doesNotContain("whsec_own");
        assertThat(in.manage("dan", "PUT", "", "{'sender':'url'}").statusCode()).isEqualTo(400);
    }

    @Test
    void theSecretOfAUrlOpensNothingElseAndIsShownOnce() throws Exception {
        var in = createAs("fay", "{'sender':'url'}");
        var other = createAs("gil", "{'sender':'url'}");
        String query = "?access_token=" + in.secret();

        assertThat(secured.send("POST", in.path() + query, "event").statusCode()).isEqualTo(200);
        assertThat(
                        List.of(
                                secured.send("POST", in.path(), "x"),
                                secured.send("POST", other.path() + query, "x"),
                                secured.get("/topics/fay/records" + query),
                                secured.send("POST", "/topics/fay/records" + query, "x"),
                                secured.send("POST", "/inbound/..;/topics/fay/records", "x")))
                .map(HttpResponse::statusCode)
                .containsOnly(401);
        assertThat(secured.send("POST", "/topics/fay/../../inbound/records", "x").statusCode())
                .isIn(404, 405);
        for (String page :
                List.of(
                        "/topics/*/inbound",
                        "/topics/fay/inbound/in",
                        "/topics/fay/inbound/in/results",
                        "/metrics")) {
            assertThat(secured.getAs(ROOT, page).body()).doesNotContain(in.secret());
        }
        assertThat(in.records()).hasSize(1);
    }
}
