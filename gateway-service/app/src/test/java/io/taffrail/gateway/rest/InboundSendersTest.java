package io.taffrail.gateway.rest;

import static io.taffrail.gateway.app.SecuredGateway.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.app.SecuredGateway;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.IdempotencyTopic;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** What an endpoint does for particular senders, and which settings it raises for them. */
@Tag("slow")
class InboundSendersTest {

    private static SecuredGateway secured;

    @BeforeAll
    static void start() {
        secured = SecuredGateway.start(Map.of());
    }

    @AfterAll
    static void stop() {
        secured.close();
    }

    private static InboundProbe create(String topic, String sender) throws Exception {
        return InboundProbe.create(secured, ROOT, topic, "{'sender':'" + sender + "'}");
    }

    private static List<JsonNode> deliver(InboundProbe in, String type, String body)
            throws Exception {
        var response =
                secured.send(
                        "POST",
                        in.path() + "?access_token=" + in.secret(),
                        body.replace('\'', '"'),
                        "Content-Type",
                        type);
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
        return in.records();
    }

    private static long retryHours(InboundProbe in) throws Exception {
        return Duration.ofMillis(
                        InboundProbe.json(in.manage(ROOT, "GET", "", ""))
                                .path("retry_window_ms")
                                .asLong())
                .toHours();
    }

    @Test
    void eachEventOfABatchIsStoredAsOneCloudEvent() throws Exception {
        assertThat(
                        deliver(
                                create("blobs", "event-grid"),
                                "application/cloudevents-batch+json; charset=utf-8",
                                "[{'id':'a'},{'id':'b'}]"))
                .map(each -> each.at("/headers/content-type").asString())
                .hasSize(2)
                .containsOnly("application/cloudevents+json");
    }

    @Test
    void eachNotificationOfGraphKeepsTheValidationTokens() throws Exception {
        assertThat(
                        deliver(
                                create("mail", "microsoft-graph"),
                                "application/json",
                                "{'value':[{'id':1},{'id':2}],'validationTokens':['a.b','c.d']}"))
                .map(each -> each.at("/headers/validation-tokens").asString())
                .hasSize(2)
                .containsOnly("[\"a.b\",\"c.d\"]");
    }

    @Test
    void hubSpotSignsAPartlyDecodedQuery() throws Exception {
        var in =
                InboundProbe.create(
                        secured,
                        ROOT,
                        "contacts",
                        "{'sender':'hubspot','secret':'own-secret','public_url':'https://example.com'}");
        String time = Long.toString(System.currentTimeMillis());
        byte[] signature =
                HexFormat.of()
                        .parseHex(
                                in.hmac(
                                        "POSThttps://example.com"
                                                + in.path()
                                                + "?to=a@b%20$[1]"
                                                + time));

        assertThat(
                        secured.send(
                                        "POST",
                                        in.path() + "?to=a%40b%20%24",
                                        "[1]",
                                        "X-HubSpot-Request-Timestamp",
                                        time,
                                        "X-HubSpot-Signature-v3",
                                        Base64.getEncoder().encodeToString(signature))
                                .statusCode())
                .isEqualTo(200);
    }

    @Test
    void onlySettingsThatNoOperatorHasChosenAreRaised() throws Exception {
        var cluster = secured.gateway().cluster();
        assertThat(retryHours(create("first", "event-grid"))).isGreaterThan(24);
        assertThat(retryHours(create("second", "meta"))).isEqualTo(180);

        cluster.configure(IdempotencyTopic.NAME, "retention.ms", "86400000");
        cluster.apply(new ConfigChanged(ConfigResource.ALL_BROKERS, "message.max.bytes", "500000"));

        assertThat(retryHours(create("third", "meta"))).isEqualTo(24);
        assertThat(cluster.image().configs(ConfigResource.topic("third")))
                .doesNotContainKey("max.message.bytes");
    }
}
