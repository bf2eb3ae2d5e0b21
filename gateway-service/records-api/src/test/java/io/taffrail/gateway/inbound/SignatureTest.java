package io.taffrail.gateway.inbound;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Each example is from the documentation of its sender, or from the RFC that is named. */
class SignatureTest {

    private static final String STANDARD_SIGNATURE =
            "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=";

    record Example(
            Map<String, String> settings,
            String secret,
            Map<String, String> headers,
            String body,
            long timeS) {
        void verify(Map<String, String> sent, String sentBody, long nowS, String... secrets)
                throws Exception {
            InboundConfig config = InboundConfig.parse(settings);
            config.signature()
                    .verify(
                            config.signature().claim(sent::get, nowS * 1_000),
                            sentBody.getBytes(UTF_8),
                            List.of(""),
                            Stream.of(secrets).map(config::secret).toList(),
                            nowS * 1_000);
        }
    }

    static Stream<Example> examples() {
        return Stream.of(
                new Example(
                        Map.of("sender", "github"),
                        "It's a Secret to Everybody",
                        Map.of(
                                "x-hub-signature-256",
                                "sha256=757107ea0eb2509fc211221cce984b8a37570b6d7586c22c46f4379c8b043e17"),
                        "Hello, World!",
                        0),
                new Example(
                        Map.of("sender", "slack"),
                        "8f742231b10e8888abcd99yyyzzz85a5",
                        Map.of(
                                "x-slack-request-timestamp",
                                "1531420618",
                                "x-slack-signature",
                                "v0=a2114d57b48eac39b9ad189dd8316235a7b4a8d21a10bd27519666489c69b503"),
                        "token=xyzz0WbapA4vBCDEFasx0q6G&team_id=T1DC2JH3J&team_domain=testteamnow&channel_id=G8PSS9T3V&channel_name=foobar&user_id=U2CERLKJA&user_name=roadrunner&command=%2Fwebhook-collect&text=&response_url=https%3A%2F%2Fhooks.slack.com%2Fcommands%2FT1DC2JH3J%2F397700885554%2F96rGlfmibIGlgcZRskXaIFfN&trigger_id=398738663015.47445629121.803a0bc887a14d10d2c447fce8b6703c",
                        1531420618),
                new Example(
                        Map.of("sender", "svix"),
                        "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw",
                        Map.of(
                                "svix-id",
                                "msg_p5jXN8AQM9LWM0D4loKWxJek",
                                "svix-timestamp",
                                "1614265330",
                                "svix-signature",
                                "v1,AAAA v1a,AAAA " + STANDARD_SIGNATURE),
                        "{\"test\": 2432232314}",
                        1614265330),
                // RFC 4231, test case 2.
                new Example(
                        Map.of("sender", "shopify"),
                        "Jefe",
                        Map.of(
                                "x-shopify-hmac-sha256",
                                "W9zBRr9gdU5qBCQmCJV1x1oAPwidJzmDnexYuWTsOEM="),
                        "what do ya want for nothing?",
                        0),
                // RFC 2202, test case 1.
                new Example(
                        Map.of(
                                "sender",
                                "hmac",
                                "signature_header",
                                "X-Sig",
                                "signature_algorithm",
                                "sha1",
                                "secret_encoding",
                                "hex",
                                "signature_prefix",
                                "h1="),
                        "0b".repeat(20),
                        Map.of("x-sig", "ts=1;h1=B617318655057264E28BC0B6FB378C8EF146BE00"),
                        "Hi There",
                        0));
    }

    @ParameterizedTest
    @MethodSource("examples")
    void anExampleIsVerifiedWithAnyOfTheActiveSecrets(Example example) {
        assertThatCode(() ->
                        example.verify(
                                example.headers,
                                example.body,
                                example.timeS,
                                "00".repeat(16),
                                example.secret))
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @MethodSource("examples")
    void anotherBodyOrSecretIsRejected(Example example) {
        assertThatThrownBy(() ->
                        example.verify(
                                example.headers, example.body + " ", example.timeS, example.secret))
                .hasMessageContaining("does not match");
        assertThatThrownBy(() ->
                        example.verify(
                                example.headers, example.body, example.timeS, "00".repeat(16)))
                .hasMessageContaining("does not match");
    }

    @ParameterizedTest
    @MethodSource("examples")
    void noMissingOrGarbledHeaderIsAccepted(Example example) {
        long seed = Long.getLong("seed", 1);
        var random = new Random(seed);
        List<String> pieces =
                List.of(
                        "",
                        " ",
                        ",",
                        ";",
                        "=",
                        "v0=",
                        "v1,",
                        "v1=",
                        "t=",
                        "sha256=",
                        "h1=",
                        "0",
                        "ff",
                        "AAAA",
                        "é",
                        "9".repeat(30));
        for (String name : example.headers.keySet()) {
            for (int round = 0; round < 200; round++) {
                var sent = new HashMap<>(example.headers);
                sent.put(
                        name,
                        round == 0
                                ? null
                                : random.ints(random.nextInt(5), 0, pieces.size())
                                        .mapToObj(pieces::get)
                                        .collect(Collectors.joining()));
                assertThatThrownBy(() ->
                                example.verify(sent, example.body, example.timeS, example.secret))
                        .as("seed %d: %s", seed, sent)
                        .isInstanceOf(Unverified.class);
            }
        }
    }

    @Test
    void aTimestampIsValidForFiveMinutesInBothDirections() throws Exception {
        Example slack = examples().toList().get(1);
        for (int direction : List.of(1, -1)) {
            slack.verify(slack.headers, slack.body, slack.timeS + direction * 300L, slack.secret);
            assertThatThrownBy(() ->
                            slack.verify(
                                    slack.headers,
                                    slack.body,
                                    slack.timeS + direction * 301L,
                                    slack.secret))
                    .hasMessageContaining("301 seconds");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "github | signature_header | X-Other | has no setting 'signature_header'",
                "github | key_from | repository.id | use header:NAME, or a JSON pointer",
                "github | keep_headers | Cookie | would store a credential",
                "github | keep_headers | event-type | sets itself",
                "github | rate_max | 0 | use 1 to 1000000",
                "hmac | signed_content | {timestamp} | use text with one {body}",
                "hmac | signed_content | {time}{body} | use text with one {body}",
                "hmac | signed_content | {id}{body} | set id_from",
                "hmac | timestamp_header | X-Time | only a signed timestamp",
                "hmac | signature_algorithm | md5 | use one of sha256",
                "gitea | key_from | /id | use one of standard"
            })
    void invalidSettingsNameTheRemedy(String sender, String name, String value, String remedy) {
        var settings = new HashMap<>(Map.of("sender", sender, name, value));
        if (sender.equals("hmac")) {
            settings.put("signature_header", "X-Sig");
        }
        assertThatThrownBy(() -> InboundConfig.parse(settings))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(remedy);
    }
}
