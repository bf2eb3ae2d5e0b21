package io.taffrail.gateway.inbound;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Each request of signed-requests.ndjson names the provider's code that has made or accepted its
 * signature.
 */
class SendersTest {

    static List<JsonNode> requests() throws IOException {
        try (var lines = SendersTest.class.getResourceAsStream("/signed-requests.ndjson")) {
            return new String(lines.readAllBytes(), UTF_8)
                    .lines()
                    .map(JsonMapper.shared()::readTree)
                    .toList();
        }
    }

    private static String verify(JsonNode request, String body, long laterS) throws Exception {
        InboundConfig config =
                InboundConfig.parse(Map.of("sender", request.get("sender").asString()));
        long nowMs = (request.get("time").asLong() + laterS) * 1_000;
        Signature.Claim claim =
                config.signature()
                        .claim(name -> request.get("headers").path(name).asString(null), nowMs);
        return config.signature()
                .verify(
                        claim,
                        body.getBytes(UTF_8),
                        List.of(request.get("url").asString()),
                        List.of(config.secret(request.get("secret").asString())),
                        nowMs)
                .text();
    }

    @ParameterizedTest
    @MethodSource("requests")
    void onlyTheUnchangedRequestIsVerified(JsonNode request) throws Exception {
        String body = request.get("body").asString();

        assertThat(verify(request, body, 0)).isEqualTo(request.get("secret").asString());
        for (String forged : List.of(body.replace("t1", "t2") + " ", "", "{}", "%")) {
            assertThatThrownBy(() -> verify(request, forged, 0)).isInstanceOf(Unverified.class);
        }
        if (!List.of("twilio", "meta", "sentry").contains(request.get("sender").asString())) {
            assertThatThrownBy(() -> verify(request, body, 2 * 86_400))
                    .hasMessageContaining("seconds old");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"sendgrid", "discord"})
    void aSecretThatIsNoPublicKeyIsRejected(String sender) {
        assertThatThrownBy(() -> InboundConfig.parse(Map.of("sender", sender)).secret("abcd1234"))
                .hasMessageContaining("not a public key");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    DISCORD         |                        | {"type":0} | 204 | ''
                    DISCORD         |                        | {"type":1} | 200 | {"type":1}
                    MICROSOFT_GRAPH | validationToken=a%3A+b | ''         | 200 | a: b
                    EVENT_GRID      |                        | [{"eventType":"Microsoft.EventGrid.SubscriptionValidationEvent","data":{"validationCode":"c"}}] | 200 | {"validationResponse":"c"}
                    # RFC 4231, test case 2
                    ZOOM            |                        | {"event":"endpoint.url_validation","payload":{"plainToken":"what do ya want for nothing?"}} | 200 | "encryptedToken":"5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843"
                    """)
    void aSetUpRequestGetsItsResponseAndAnEventNone(
            Sender sender, String query, String body, int status, String expected) {
        SenderResponse response =
                SenderResponse.toSetup(sender, query, body.getBytes(UTF_8), "Jefe");

        assertThat(response.status()).isEqualTo(status);
        assertThat(response.body()).contains(expected);
        assertThat(
                        SenderResponse.toSetup(
                                sender,
                                null,
                                "{\"type\":1,\"event\":{\"type\":\"X\"}}".getBytes(UTF_8),
                                "Jefe"))
                .isNull();
    }

    private static List<String> identities(Map<String, String> settings, String body) {
        return InboundEvent.allOf(
                        InboundConfig.parse(settings),
                        _ -> null,
                        body.replace('\'', '"').getBytes(UTF_8))
                .map(each -> new String(each.identity(), UTF_8))
                .toList();
    }

    @Test
    void hubSpotsEventsAreToldApartByAllButTheirAttempt() {
        List<String> found =
                identities(
                        Map.of("sender", "hubspot"),
                        " [{'eventId':1,'attemptNumber':0,'o':1} , {'eventId':1,'attemptNumber':10,'o':1},{'eventId':1,'attemptNumber':0,'o':2} ] ");

        assertThat(found.getFirst()).isEqualTo(found.get(1)).isNotEqualTo(found.get(2));
    }

    @Test
    void theIdOfOneElementDoesNotIdentifyALongerArray() {
        var settings = Map.of("sender", "url", "id_from", "/0/id");

        assertThat(identities(settings, "[{'id':1}]")).containsExactly("1");
        assertThat(identities(settings, "[{'id':1},{'id':2}]"))
                .doesNotContain("1")
                .isEqualTo(identities(settings, "[{'id':1,'attempt':2},{'id':2}]"))
                .isNotEqualTo(identities(settings, "[{'id':1},{'id':3}]"));
    }

    @Test
    void aRetryThatExtendsANestedArrayIsNew() {
        var settings = Map.of("sender", "url", "id_from", "/e/0/m/0/id");

        assertThat(identities(settings, "{'e':[{'m':[{'id':1}]}]}")).containsExactly("1");
        assertThat(identities(settings, "{'e':[{'m':[{'id':1},{'id':2}]}]}")).doesNotContain("1");
    }

    @Test
    void anEventThatTwilioSendsWithGetIsNotAcknowledged() {
        assertThat(SenderResponse.toCheck(Sender.TWILIO, "Body=Hi").status()).isEqualTo(405);
    }

    @Test
    void mailgunsSignatureIsNotStored() {
        Signature signature = InboundConfig.parse(Map.of("sender", "mailgun")).signature();

        assertThat(
                        signature.removeFrom(
                                "{\"signature\":{\"signature\":\"ab\",\"parent-signature\":\"cd\"}}"
                                        .getBytes(UTF_8)))
                .asString(UTF_8)
                .isEqualTo("{\"signature\":{\"signature\":null,\"parent-signature\":null}}");
    }
}
