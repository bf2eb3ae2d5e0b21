package io.taffrail.gateway.rest;

import static io.taffrail.gateway.app.SecuredGateway.ROOT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.app.SecuredGateway;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** What senders get from an inbound endpoint, and what its topic stores. */
class InboundTest {

    private static SecuredGateway secured;

    @BeforeAll
    static void start() {
        secured = SecuredGateway.start(Map.of());
    }

    @AfterAll
    static void stop() {
        secured.close();
    }

    private static InboundProbe create(String topic, String settings) throws Exception {
        secured.gateway().cluster().addTopic(topic, 1);
        return InboundProbe.create(secured, ROOT, topic, settings);
    }

    @Test
    void theRecordIsWhatWasSentAndTheSendersOptionsHaveNoEffect() throws Exception {
        var in =
                create(
                        "exact",
                        "{'sender':'github','key_from':'/repository/id','keep_headers':['X-Hook']}");
        String body = " {\"repository\":{\"id\":7},\"é\":1.0}\n";

        var response =
                in.github(
                        "d1",
                        body,
                        "X-Hook",
                        "12",
                        "Content-Type",
                        "application/x-ndjson",
                        "Content-Encoding",
                        "gzip",
                        "Kafka-Key",
                        "other",
                        "Kafka-Partition",
                        "9",
                        "Kafka-Timestamp",
                        "1",
                        "Kafka-Tombstone",
                        "true",
                        "Kafka-Header-Event-Type",
                        "x",
                        "Idempotency-Key",
                        "k",
                        "If-Match",
                        "*",
                        "Authorization",
                        "Bearer of-the-sender",
                        "Prefer",
                        "respond-async",
                        "Origin",
                        "https://sender.example",
                        "Deliver-After",
                        "1h");

        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        assertThat(response.body()).isEmpty();
        JsonNode record = in.records().getFirst();
        assertThat(record.get("value").asString()).isEqualTo(body);
        assertThat(record.get("key").asString()).isEqualTo("7");
        assertThat(record.get("timestamp").asString()).doesNotStartWith("1970");
        assertThat(record.get("headers").toString().replace('"', '\''))
                .isEqualTo(
                        "{'event-type':'push','delivery-id':'d1','content-type':'application/x-ndjson','content-encoding':'gzip','x-hook':'12'}");
    }

    @Test
    void aRetryWithAnotherBodyTimestampAndSignatureIsStoredOnce() throws Exception {
        var in = create("stripe", "{'sender':'stripe','secret':'own-secret'}");
        long nowS = Instant.now().getEpochSecond();
        for (int attempt = 0; attempt < 3; attempt++) {
            String body =
                    "{\"id\":\"evt_%d\",\"type\":\"invoice.paid\",\"pending_webhooks\":%d}"
                            .formatted(attempt / 2, attempt);
            long timeS = nowS - attempt;
            var response =
                    secured.send(
                            "POST",
                            in.path(),
                            body,
                            "Stripe-Signature",
                            "t=%d,v1=%s,v0=00".formatted(timeS, in.hmac(timeS + "." + body)));
            assertThat(response.statusCode()).isEqualTo(200);
            assertThat(in.lastResult().get("outcome").asString())
                    .isEqualTo(attempt == 1 ? "duplicate" : "stored");
        }
        assertThat(in.records())
                .map(each -> each.at("/headers/delivery-id").asString())
                .containsExactly("evt_0", "evt_1");
    }

    @Test
    void aForgedRequestNeitherIsStoredNorUsesUpItsIdOrTheRate() throws Exception {
        var in = create("forged", "{'sender':'github','rate_max':1}");
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var each :
                    threads.invokeAll(
                            Collections.<Callable<Integer>>nCopies(
                                    15,
                                    () ->
                                            in.withSecret("guess")
                                                    .github("d1", "forged")
                                                    .statusCode()))) {
                assertThat(each.get()).isEqualTo(401);
            }
        }
        assertThat(in.lastResult().get("reason").asString()).contains("does not match");
        assertThat(in.github("d1", "real").statusCode()).isEqualTo(200);
        assertThat(in.records()).map(each -> each.get("value").asString()).containsExactly("real");
    }

    @Test
    void verifiedRequestsBeyondTheRateAreToldWhenToRetry() throws Exception {
        var in = create("rated", "{'sender':'github','rate_max':1}");
        HttpResponse<String> response = in.github("d", "x");
        for (int sent = 1; response.statusCode() == 200 && sent < 1_000; sent++) {
            response = in.github("d", "x");
        }
        assertThat(response.statusCode()).isEqualTo(429);
        assertThat(response.headers().firstValue("Retry-After")).isPresent();
    }

    @Test
    void bodiesUpToTheTopicsLimitAreStoredWithOrWithoutALength() throws Exception {
        var in = create("large", "{'sender':'url'}");
        String url = in.path() + "?dry_run=1&access_token=" + in.secret();
        var http = new HttpProbe(secured.gateway());
        for (int bytes : List.of(0, 10 << 20, (10 << 20) + 1)) {
            byte[] body = new byte[bytes];
            assertThat(
                            List.of(
                                    http.post(url, body).statusCode(),
                                    http.send(
                                                    "POST",
                                                    url,
                                                    BodyPublishers.ofInputStream(
                                                            () -> new ByteArrayInputStream(body)))
                                            .statusCode()))
                    .containsOnly(bytes > 10 << 20 ? 413 : 200);
        }
        assertThat(secured.getAs(ROOT, "/topics/large/partitions/0/offsets").body())
                .contains("\"end_offset\":4");
    }

    @Test
    void slacksChallengeGetsItsResponseOnlyIfItIsSigned() throws Exception {
        var in = create("slack", "{'sender':'slack','secret':'own-secret'}");
        String body = "{\"type\":\"url_verification\",\"challenge\":\"3eZ\"}";
        String time = Long.toString(Instant.now().getEpochSecond());
        for (InboundProbe signer : List.of(in, in.withSecret("guess"))) {
            var response =
                    secured.send(
                            "POST",
                            in.path(),
                            body,
                            "X-Slack-Request-Timestamp",
                            time,
                            "X-Slack-Signature",
                            "v0=" + signer.hmac("v0:" + time + ":" + body));
            assertThat(response.body().equals("3eZ")).isEqualTo(signer.equals(in));
        }
        assertThat(secured.send("HEAD", in.path(), "").statusCode()).isEqualTo(200);
        assertThat(in.records()).isEmpty();
    }

    @Test
    void slacksUnsignedCertificateCheckSucceedsAndItsInteractionsHaveAType() throws Exception {
        var in = create("commands", "{'sender':'slack','secret':'own-secret'}");
        String body = "payload=%7B%22type%22%3A%22block_actions%22%7D";
        String time = Long.toString(Instant.now().getEpochSecond());

        assertThat(secured.send("POST", in.path(), "ssl_check=1&token=x").statusCode())
                .isEqualTo(200);
        assertThat(secured.send("POST", in.path(), body).statusCode()).isEqualTo(401);
        secured.send(
                "POST",
                in.path(),
                body,
                "X-Slack-Request-Timestamp",
                time,
                "X-Slack-Signature",
                "v0=" + in.hmac("v0:" + time + ":" + body));

        assertThat(in.records())
                .map(each -> each.at("/headers/event-type").asString())
                .containsExactly("block_actions");
    }

    @Test
    void theIdOfACompressedBodyOrOneWithAByteOrderMarkIsFound() throws Exception {
        var in = create("packed", "{'sender':'url','id_from':'/id'}");
        String url = in.path() + "?access_token=" + in.secret();
        var http = new HttpProbe(secured.gateway());
        var packed = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(packed)) {
            gzip.write("{\"id\":1}".getBytes(UTF_8));
        }

        http.post(url, packed.toByteArray(), "Content-Encoding", "gzip");
        http.post(url, "\ufeff{\"id\":1}");

        assertThat(in.records())
                .map(each -> each.at("/headers/delivery-id").asString())
                .containsExactly("1");
    }

    @Test
    @Tag("slow")
    void silentClientsGiveWayToASender() throws Exception {
        var in = create("held", "{'sender':'github'}");
        List<Socket> silent = new ArrayList<>();
        try {
            // Together they announce more than the endpoint's memory, and begin to use it.
            for (int i = 0; i < 40; i++) {
                silent.add(new Socket("localhost", secured.gateway().port()));
                silent.getLast()
                        .getOutputStream()
                        .write(
                                "POST %s?a=%%zz HTTP/1.1\r\nHost: localhost\r\nX-Hub-Signature-256: sha256=00\r\nContent-Length: 1048576\r\n\r\n%s"
                                        .formatted(in.path(), "x".repeat(20_000))
                                        .getBytes(UTF_8));
            }
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> in.lastResult().path("status").asInt(0) == 408);

            assertThat(in.github("d1", "x".repeat(900_000)).statusCode()).isEqualTo(200);
        } finally {
            for (Socket each : silent) {
                each.close();
            }
        }
    }

    @Test
    void smallBodiesOfUnknownLengthDoNotDisplaceEachOther() throws Exception {
        var in = create("mixed", "{'sender':'url'}");
        secured.gateway()
                .cluster()
                .apply(
                        new ConfigChanged(
                                ConfigResource.topic("mixed"), "max.message.bytes", "10000000"));
        String url = in.path() + "?access_token=" + in.secret();
        String head =
                "POST %s HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n"
                        .formatted(url);
        List<Socket> arriving = new ArrayList<>();
        try {
            // Each would reserve the topic's limit if its length mattered before its bytes.
            for (int i = 0; i < 20; i++) {
                arriving.add(new Socket("localhost", secured.gateway().port()));
                arriving.getLast().getOutputStream().write((head + "1\r\nx\r\n").getBytes(UTF_8));
            }
            assertThat(secured.send("POST", url, "x".repeat(100_000)).statusCode()).isEqualTo(200);
            for (Socket each : arriving) {
                each.getOutputStream().write("0\r\n\r\n".getBytes(UTF_8));
                assertThat(new String(each.getInputStream().readNBytes(12), UTF_8))
                        .isEqualTo("HTTP/1.1 200");
            }
        } finally {
            for (Socket each : arriving) {
                each.close();
            }
        }
    }

    @Test
    void aFormHasAKeyAndAnEventWithoutOneIsStoredWithANote() throws Exception {
        var in = create("form", "{'sender':'github','key_from':'/name'}");
        in.github("d1", "payload=%7B%22name%22%3A%22%C3%A9+a%22%7D");
        in.github("d2", "{\"zen\":1}");

        assertThat(in.records())
                .map(each -> each.get("key").asString(""))
                .containsExactly("é a", "");
        assertThat(in.lastResult().get("reason").asString()).contains("no key was found at /name");
    }

    @Test
    void aDeletedTopicIsNotRecreatedAndItsSuccessorGetsTheRetry() throws Exception {
        var in = create("gone", "{'sender':'github'}");
        in.github("d1", "event");
        secured.send(
                "DELETE",
                "/v3/clusters/local/topics/gone",
                "",
                "Authorization",
                SecuredGateway.basic(ROOT));

        var response = in.github("d1", "event");
        assertThat(response.statusCode()).isEqualTo(503);
        assertThat(response.body()).doesNotContain("gone");
        assertThat(in.lastResult().get("reason").asString()).contains("topic gone does not exist");

        secured.gateway().cluster().addTopic("gone", 1);
        assertThat(in.github("d1", "event").statusCode()).isEqualTo(200);
        assertThat(in.records()).hasSize(1);
    }
}
