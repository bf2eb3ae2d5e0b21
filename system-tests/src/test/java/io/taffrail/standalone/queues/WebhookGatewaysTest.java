package io.taffrail.standalone.queues;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.webhook.AllowList;
import io.taffrail.standalone.Program;
import io.taffrail.standalone.clients.ServicesInProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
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
            assertThat(Program.shell("curl -s -w %{http_code} -X DELETE " + other + hook).output())
                    .isEqualTo("204");
            assertThat(curl(other + "/topics/orders/webhooks").get("webhooks")).isEmpty();
        }
    }

    private static JsonNode curl(String arguments) {
        return JsonMapper.shared().readTree(Program.shell("curl -s " + arguments).output());
    }
}
