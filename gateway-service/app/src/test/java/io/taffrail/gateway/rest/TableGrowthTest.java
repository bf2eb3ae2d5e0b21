package io.taffrail.gateway.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.app.MemoryGateway;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TableGrowthTest {

    @Test
    void onlyThePreviewsOfACompactedTopicWarnOfReturningKeys() throws Exception {
        try (var gateway = MemoryGateway.start(Map.of())) {
            for (String policy : List.of("compact", "delete")) {
                gateway.cluster().addTopic(policy, 1);
                gateway.cluster().configure(policy, "cleanup.policy", policy);

                assertThat(
                                List.of(
                                        preview(
                                                gateway,
                                                "PATCH",
                                                "topics/" + policy,
                                                "{\"partitions_count\":2}"),
                                        preview(
                                                gateway,
                                                "PUT",
                                                "topic-definitions",
                                                "{\"topics\":[{\"name\":\"%s\",\"partitions\":2}]}"
                                                        .formatted(policy))))
                        .allMatch(body ->
                                body.contains("a deleted key can reappear")
                                        == policy.equals("compact"));
            }
        }
    }

    private static String preview(MemoryGateway gateway, String method, String path, String body)
            throws Exception {
        return new HttpProbe(gateway)
                .send(
                        method,
                        "/v3/clusters/local/" + path + "?dry_run=true",
                        BodyPublishers.ofString(body),
                        "Content-Type",
                        "application/json")
                .body();
    }
}
