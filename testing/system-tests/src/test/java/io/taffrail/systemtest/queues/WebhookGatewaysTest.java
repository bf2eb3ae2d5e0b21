package io.taffrail.systemtest.queues;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.webhook.AllowList;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.clients.ServicesInProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Tag("system")
class WebhookGatewaysTest {

    @TempDir private Path directory;

    @Test
    void aGatewayThatDoesNotDeliverAWebhookReportsItsStateAndAttempts() throws Exception {
        try (var receiver = new WebhookReceiver();
                var services =
                        new ServicesInProcess(
                                directory,
                                "--taffrail.controller.broker-defaults[offsets.topic.replication.factor]=1",
                                "--taffrail.controller.broker-defaults[offsets.topic.num.partitions]=1")) {
            String targets = "--" + AllowList.SETTING + "=" + receiver.origin();
            services.broker().gateway(targets).gateway(targets).admin().close();
            List<String> gateways = services.httpAddresses().subList(2, 4);
            String hook = "/topics/orders/webhooks/billing";
            receiver.on("orders", WebhookReceiver.status(503));
            curl("-d 1 " + gateways.getFirst() + "/topics/orders/records");

            JsonNode created =
                    curl(
                            "-X PUT -d '{\"url\":\"%s/orders\",\"configs\":{\"share.retry.backoff.ms\":10}}' %s"
                                    .formatted(receiver.origin(), gateways.getFirst() + hook));

            assertThat(created.hasNonNull("gateway")).as("%s", created).isTrue();
            String other = gateways.get(1001 - created.get("gateway").asInt());
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> curl(other + hook).path("state").asString("").equals("probing"));
            assertThat(curl(other + "/topics/orders/webhooks").at("/webhooks/0/problem").asString())
                    .contains("503");
            String test = curl("-X POST " + other + hook + "/test").get("id").asString();
            for (String gateway : gateways) {
                assertThat(curl(gateway + hook + "/attempts").toString()).contains(test, "msg_");
            }
            try (var admin = services.admin()) {
                assertThatThrownBy(() ->
                                admin.deleteShareGroups(List.of("webhook:orders:billing"))
                                        .all()
                                        .get())
                        .hasCauseInstanceOf(GroupNotEmptyException.class);
            }
            assertThat(Program.shell("curl -s -w %{http_code} -X DELETE " + other + hook).output())
                    .isEqualTo("204");
            assertThat(curl(other + "/topics/orders/webhooks").get("webhooks")).isEmpty();
        }
    }

    @Test
    void aNewGatewayWaitsForTheSchemasBeforeItDelivers() throws Exception {
        try (var receiver = new WebhookReceiver();
                var services =
                        new ServicesInProcess(
                                directory,
                                "--taffrail.controller.broker-defaults[offsets.topic.replication.factor]=1",
                                "--taffrail.controller.broker-defaults[share.coordinator.state.topic.replication.factor]=1",
                                "--taffrail.controller.broker-defaults[offsets.topic.num.partitions]=1")) {
            String targets = "--" + AllowList.SETTING + "=" + receiver.origin();
            String json = "-H Content-Type:application/json -d ";
            String hook = "/topics/orders/webhooks/billing";
            String put = "-X PUT -d '{\"url\":\"%s/orders\",\"configs\":{\"share.paused\":%s}}' %s";
            try (var admin = services.broker().gateway(targets).admin()) {
                String first = services.httpAddresses().getLast();
                curl(
                        json
                                + "'{\"schema\":\"\\\"int\\\"\"}' "
                                + first
                                + "/subjects/orders-value/versions");
                curl(json + "7 " + first + "/topics/orders/records");
                curl(put.formatted(receiver.origin(), true, first + hook));
                services.broker().admin().close();
                admin.alterPartitionReassignments(
                                Map.of(
                                        new TopicPartition("_schemas", 0),
                                        Optional.of(new NewPartitionReassignment(List.of(2)))))
                        .all()
                        .get();
                await().atMost(Duration.ofSeconds(60))
                        .until(() ->
                                admin.listPartitionReassignments().reassignments().get().isEmpty());
            }
            services.stopLast();
            services.stopLast();
            String gateway = services.gateway(targets).httpAddresses().getLast();

            await().atMost(Duration.ofSeconds(60))
                    .until(() ->
                            curl(put.formatted(receiver.origin(), false, gateway + hook))
                                    .has("state"));
            await().atMost(Duration.ofSeconds(60))
                    .until(() ->
                            !receiver.requests("orders").isEmpty()
                                    || curl(gateway + hook)
                                            .path("problem")
                                            .asString("")
                                            .contains("_schemas"));
            services.restartLastBroker();

            await().atMost(Duration.ofSeconds(60))
                    .until(() -> !receiver.requests("orders").isEmpty());
            assertThat(receiver.requests("orders").getFirst().body()).contains("\"value\":7,");
        }
    }

    private static JsonNode curl(String arguments) {
        return JsonMapper.shared().readTree(Program.shell("curl -s " + arguments).output());
    }
}
