package io.taffrail.systemtest.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.taffrail.systemtest.clients.ServicesInProcess;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSynonym;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** The names of a setting in several units have one effective value, in descriptions and plans. */
@Tag("system")
class SynonymsTest {

    private static final String DEFAULTS = "/v3/clusters/local/broker-configs";
    private static final String THIRTY_DAYS = "{\"value\":\"2592000000\"}";

    private final HttpClient http = HttpClient.newHttpClient();
    private String gateway;

    @Test
    void retentionInHoursAppliesToTheNameInMilliseconds(@TempDir Path directory) throws Exception {
        try (var services =
                        new ServicesInProcess(directory)
                                .broker("--taffrail.broker.kafka[log.retention.hours]=2160")
                                .gateway();
                var admin = services.admin()) {
            gateway = services.httpAddresses().getLast();
            ConfigEntry ms = describe(admin, "log.retention.ms");
            assertThat(ms.value()).isNull();
            assertThat(ms.source()).isEqualTo(ConfigSource.DEFAULT_CONFIG);
            assertThat(describe(admin, "log.retention.hours").synonyms())
                    .extracting(ConfigSynonym::value, ConfigSynonym::source)
                    .containsExactly(
                            tuple("2160", ConfigSource.STATIC_BROKER_CONFIG),
                            tuple("168", ConfigSource.DEFAULT_CONFIG));
            assertThat(call("GET", "/v3/clusters/local/brokers/1/configs/log.retention.ms", ""))
                    .contains("\"value\":\"7776000000\"");

            long old = System.currentTimeMillis() - 60 * 86_400_000L;
            call("POST", "/topics/old/records?timestamp=" + old, "1");
            call("POST", "/topics/old/records", "2");
            String ofTopic = "/v3/clusters/local/topics/old/configs/retention.ms";
            String plan = call("PUT", ofTopic + "?dry_run=true", THIRTY_DAYS);
            assertThat(plan)
                    .contains(
                            "from 7776000000 (90 d) to 2592000000 (30 d)",
                            "can delete",
                            "up to 1 record");
            assertThat(call("PUT", DEFAULTS + "/log.retention.ms?dry_run=true", THIRTY_DAYS))
                    .contains(
                            "from 7776000000 (90 d)",
                            "can delete",
                            "1 topic: old",
                            "up to 1 record");

            assertThat(
                            call(
                                    "PUT",
                                    DEFAULTS + "/log.retention.hours?dry_run=true",
                                    "{\"value\":\"720h\"}"))
                    .contains("720h")
                    .doesNotContain("internal error");
            String wide =
                    planId(call("PUT", DEFAULTS + "/log.retention.ms?dry_run=true", THIRTY_DAYS));
            call("POST", "/topics/later/records", "1");
            assertThat(call("PUT", DEFAULTS + "/log.retention.ms?plan_id=" + wide, THIRTY_DAYS))
                    .contains("40901");
            String imports = "/v3/clusters/local/topic-definitions/old";
            String file = "{\"name\":\"old\",\"settings\":{\"retention.ms\":\"8000000000\"}}";
            String harmless = planId(call("PUT", imports + "?dry_run=true", file));

            call("PUT", DEFAULTS + "/log.retention.ms", "{\"value\":\"8640000000\"}");
            assertThat(call("PUT", imports + "?plan_id=" + harmless, file)).contains("40901");
            String id = planId(plan);
            assertThat(call("PUT", ofTopic + "?plan_id=" + id, THIRTY_DAYS)).contains("40901");
            assertThat(
                            call(
                                    "PUT",
                                    DEFAULTS + "/log.retention.hours?dry_run=true",
                                    "{\"value\":\"9000\"}"))
                    .contains(
                            "has no effect",
                            "log.retention.ms (DYNAMIC_DEFAULT_BROKER_CONFIG) takes precedence");
            assertThat(call("GET", "/v3/clusters/local/brokers/1/configs/log.retention.hours", ""))
                    .contains("\"value\":\"2400\"");
            assertThat(describe(admin, "log.retention.hours").value()).isEqualTo("2160");
            assertThat(describe(admin, "log.retention.ms").synonyms())
                    .extracting(ConfigSynonym::value)
                    .containsExactly("8640000000", "2160", "168");
        }
    }

    private static String planId(String plan) {
        return JsonMapper.shared().readTree(plan).get("plan_id").asString();
    }

    private static ConfigEntry describe(Admin admin, String name) throws Exception {
        var broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
        return admin.describeConfigs(
                        List.of(broker), new DescribeConfigsOptions().includeSynonyms(true))
                .all()
                .get()
                .get(broker)
                .get(name);
    }

    private String call(String method, String path, String body) throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create("http://" + gateway + path))
                        .header("Content-Type", "application/json")
                        .method(method, BodyPublishers.ofString(body));
        return http.send(request.build(), BodyHandlers.ofString()).body();
    }
}
