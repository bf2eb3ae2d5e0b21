package io.taffrail.gateway.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.app.SecuredGateway;
import io.taffrail.gateway.ws.RawSocket;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.QuotaEntity;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.metadata.MetadataEvent.QuotaChanged;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kafka's quotas also apply to HTTP clients, by user and by client id. */
@Tag("slow")
class QuotasTest {

    private static final String RECORDS = "/topics/orders/records";
    private static final String RECORD = "x".repeat(10_000);
    private static SecuredGateway secured;

    @BeforeAll
    static void start() {
        secured = SecuredGateway.start(Map.of());
        secured.gateway().cluster().addTopic("orders", 1);
        for (String user : new String[] {"slow", "free"}) {
            secured.addUser(user);
            secured.allow(user, Operation.READ, ResourceKind.TOPIC, "orders");
            secured.allow(user, Operation.WRITE, ResourceKind.TOPIC, "orders");
        }
    }

    @AfterAll
    static void stop() {
        secured.close();
    }

    private static void limit(QuotaEntity entity, String key, double perS) {
        secured.gateway().cluster().apply(new QuotaChanged(entity, key, perS));
    }

    private static HttpResponse<String> post(String user, String clientId) throws Exception {
        return secured.send(
                "POST",
                RECORDS,
                RECORD,
                "Authorization",
                SecuredGateway.basic(user),
                "Kafka-Client-Id",
                clientId);
    }

    private static void isToldToWait(HttpResponse<String> response, String quota) {
        assertThat(response.statusCode()).isEqualTo(429);
        assertThat(Long.parseLong(response.headers().firstValue("Retry-After").orElseThrow()))
                .isPositive();
        assertThat(response.body()).contains("\"error_code\":42901", quota);
    }

    @Test
    void aUserOverTheProduceQuotaGetsRetryAfter() throws Exception {
        limit(new QuotaEntity("slow", null, null), "producer_byte_rate", 100);

        assertThat(post("slow", "any").statusCode()).isEqualTo(201);

        isToldToWait(post("slow", "other"), "producer_byte_rate");
        assertThat(post("free", "any").statusCode()).isEqualTo(201);
    }

    @Test
    void aClientIdHasItsOwnQuota() throws Exception {
        limit(new QuotaEntity(null, "importer", null), "producer_byte_rate", 100);

        assertThat(post("free", "importer").statusCode()).isEqualTo(201);

        isToldToWait(post("free", "importer"), "producer_byte_rate");
        assertThat(post("free", "").statusCode()).isEqualTo(201);
    }

    @Test
    void aSocketOverTheProduceQuotaWaitsUntilItIsWithinIt() throws Exception {
        var client = new QuotaEntity(null, "socket", null);
        limit(client, "producer_byte_rate", 100);
        try (var raw =
                RawSocket.open(
                        secured.gateway(),
                        "/topics/orders/produce",
                        "Authorization: " + SecuredGateway.basic("free"),
                        "Kafka-Client-Id: socket")) {
            raw.send(RawSocket.text(RECORD));
            raw.send(RawSocket.text("second"));
            assertThat(raw.readSkippingPings(0x81)).asString().contains("\"offset\"");
            long otherOffset = offsetIn(post("free", "").body());

            limit(client, "producer_byte_rate", 1e9);

            assertThat(offsetIn(new String(raw.readSkippingPings(0x81), StandardCharsets.UTF_8)))
                    .isEqualTo(otherOffset + 1);
        }
    }

    private static long offsetIn(String response) {
        return Long.parseLong(response.strip().replaceAll(".*\"offset\":(\\d+).*", "$1"));
    }

    @Test
    void pagesOfRecordsCountTowardsTheQuota() throws Exception {
        limit(new QuotaEntity(null, "reader", null), "consumer_byte_rate", 10);
        String[] headers = {
            "Authorization", SecuredGateway.basic("free"), "Kafka-Client-Id", "reader"
        };
        post("free", "");

        assertThat(secured.get(RECORDS + "?from=earliest", headers).statusCode()).isEqualTo(200);

        isToldToWait(secured.get(RECORDS + "?from=earliest", headers), "consumer_byte_rate");
    }

    @Test
    void aClientOverTheRequestTimeQuotaGetsRetryAfter() throws Exception {
        limit(new QuotaEntity(null, "busy", null), "request_percentage", 0.01);

        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(1))
                .until(() -> post("free", "busy").statusCode() == 429);

        isToldToWait(post("free", "busy"), "request_percentage");
        assertThat(post("free", "").statusCode()).isEqualTo(201);
        assertThat(secured.get("/healthz", "Kafka-Client-Id", "busy").statusCode()).isEqualTo(200);
    }
}
