package io.taffrail.gateway.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import io.taffrail.gateway.app.MemoryGateway;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** More concurrent uploads than fit in memory. */
@Tag("slow")
class ManyUploadsTest {

    private static final String NDJSON = "application/x-ndjson";

    /** More than may wait, even if some of them count as slow. */
    private static final int UPLOADS = 400;

    private static final int LINES = 200;

    private static MemoryGateway gateway;
    private static HttpProbe http;

    @BeforeAll
    static void start() {
        gateway = MemoryGateway.start(Map.of("taffrail.gateway.request-bytes-max", "1MB"));
        http = new HttpProbe(gateway);
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @Test
    void someUploadsWaitTheRestAreRejectedAndEveryResponseIsAccurate() throws Exception {
        gateway.cluster().addTopic("uploads", 1);
        http.post("/topics/uploads/records", "first");
        String body = ("x".repeat(99) + "\n").repeat(LINES);
        gateway.cluster().holdWrites();
        List<CompletableFuture<HttpResponse<String>>> uploads = new ArrayList<>();
        for (int i = 0; i < UPLOADS; i++) {
            var request =
                    http.request(
                            "POST",
                            "/topics/uploads/records",
                            BodyPublishers.ofString(body),
                            "Content-Type",
                            NDJSON);
            uploads.add(HttpProbe.CLIENT.sendAsync(request, BodyHandlers.ofString()));
        }
        await().until(() -> meter("waiting") + meter("refused") == UPLOADS - 1);
        assertThat(meter("waiting")).isBetween(128.0, UPLOADS - 2.0);
        assertThat(http.records("uploads")).as("a short page meanwhile").contains("first");

        gateway.cluster().releaseWrites();
        int served = 0;
        for (CompletableFuture<HttpResponse<String>> upload : uploads) {
            HttpResponse<String> response = upload.join();
            if (response.statusCode() == 503) {
                assertThat(response.headers().firstValue("Retry-After")).hasValue("1");
                assertThat(response.body()).contains("taffrail.gateway.request-bytes-max");
            } else {
                assertThat(response.statusCode()).isEqualTo(200);
                assertThat(response.body()).endsWith("],\"ok\":" + LINES + ",\"failed\":0}\n");
                served++;
            }
        }
        assertThat(served).isEqualTo(UPLOADS - (int) meter("refused")).isLessThan(UPLOADS);
        assertThat(gateway.cluster().batches(HttpProbe.partition("uploads")).getLast().lastOffset())
                .as("the first record, and all lines of those that were served")
                .isEqualTo((long) served * LINES);
        assertThat(meter("held")).isZero();
    }

    private static double meter(String name) {
        MeterRegistry meters = gateway.meters();
        return meters.get("taffrail.http.memory." + name)
                .meter()
                .measure()
                .iterator()
                .next()
                .getValue();
    }
}
