package io.taffrail.systemtest.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.SecuredNode;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the history records, and who sees it. */
@Tag("system")
class HistoryAccessTest {

    private static SecuredCalls node;

    @BeforeAll
    static void start() throws Exception {
        node = SecuredCalls.shared();
    }

    @Test
    void eachOperationIsRecordedOnceWithItsUser() throws Exception {
        var partition = new TopicPartition("audited", 0);
        node.call("POST", "topics", "{'topic_name':'audited','partitions_count':1}");
        node.call("POST", "/topics/audited/records", "1");
        try (Admin kafka = Admin.create(node.kafka(SecuredNode.ADMIN))) {
            // The second one is treated as a consumer's routine commit.
            for (int i = 0; i < 2; i++) {
                kafka.alterConsumerGroupOffsets(
                                "audited", Map.of(partition, new OffsetAndMetadata(1)))
                        .all()
                        .get();
            }
            kafka.alterConsumerGroupOffsets(
                            "audited-too", Map.of(partition, new OffsetAndMetadata(1)))
                    .all()
                    .get();
            kafka.deleteConsumerGroupOffsets("audited-too", Set.of(partition)).all().get();
            kafka.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(1))).all().get();
            kafka.deleteConsumerGroups(List.of("audited-unknown"))
                    .all()
                    .toCompletionStage()
                    .exceptionally(_ -> null)
                    .toCompletableFuture()
                    .get();
            kafka.alterConsumerGroupOffsets(
                            "x".repeat(2_000), Map.of(partition, new OffsetAndMetadata(1)))
                    .all()
                    .get();
        }
        node.call("POST", "topics/audited/records:delete?dry_run", "{'before':'latest'}");
        node.call(
                "POST",
                "consumer-groups/audited/offsets:reset",
                "{'to':'latest','topics':['audited']}");
        node.call("DELETE", "consumer-groups/audited", "");
        for (int i = 0; i < 2; i++) {
            node.call("POST", "/subjects/audited-value/versions", "{'schema':'\\'long\\''}");
        }
        node.call("DELETE", "/subjects/audited-value", "");

        await().untilAsserted(() ->
                assertThat(
                                node.call("GET", "/ui/v1/events?type=admin&q=audited", "")
                                        .path("items")
                                        .valueStream()
                                        .map(event ->
                                                event.path("type").asString()
                                                        + " "
                                                        + event.path("who").asString()))
                        .containsExactlyInAnyOrder(
                                "OFFSETS_SET User:admin",
                                "OFFSETS_SET User:admin",
                                "OFFSETS_DELETED User:admin",
                                "RECORDS_DELETED User:admin",
                                "OFFSETS_RESET User:admin",
                                "GROUP_DELETED User:admin",
                                "SCHEMA_REGISTERED User:admin",
                                "SCHEMA_DELETED User:admin"));
        assertThat(node.call("GET", "/ui/v1/events?type=offsets_set&q=audited", "").toString())
                .contains("audited-0=1");
    }

    @Test
    void aSchemaDeletionIsRecordedUnderTheSubjectThatItDeleted() {
        for (String subject :
                List.of("named-1", "named-2", ":.other:named-3", "%3Bnamed-4", "named-5")) {
            node.call("POST", "/subjects/" + subject + "/versions", "{'schema':'\\'long\\''}");
        }
        node.call("PUT", "/config/nickname", "{'alias':'named-1'}");

        node.call("DELETE", "/subjects/nickname", "");
        node.call("DELETE", "/%63ontexts/:.:/subjects/named-2", "");
        node.call("DELETE", "/contexts/.other/subjects/named-3", "");
        node.call("DELETE", "/subjects/;named-4", "");
        node.call("DELETE", "/contexts//subjects/named-5", "");

        await().untilAsserted(() ->
                assertThat(events("type=schema_deleted&q=named-", "subject"))
                        .containsExactlyInAnyOrder(
                                "subject named-1",
                                "subject named-2",
                                "subject :.other:named-3",
                                "subject ;named-4",
                                "subject named-5"));
    }

    @Test
    void trailingSlashesDoNotHideAChange() {
        node.call("PUT", "/mode//", "{'mode':'READWRITE'}");

        await().until(() -> !events("type=schema_mode_changed", "text").isEmpty());
    }

    @Test
    void theRevocationOfAKeyNamesItsOwner() {
        String id = node.call("POST", "api-keys", "{'user_name':'exporter'}").path("id").asString();

        node.call("DELETE", "api-keys/" + id, "");

        await().untilAsserted(() ->
                assertThat(events("type=api_key_changed", "text"))
                        .contains("API key " + id + " of exporter revoked"));
    }

    private static List<String> events(String query, String field) {
        return node.call("GET", "/ui/v1/events?" + query, "")
                .path("items")
                .valueStream()
                .map(event -> event.path(field).asString())
                .toList();
    }

    @Test
    void namesThatAUserMayNotDescribeAreOmitted() {
        node.call("PUT", "users/ann", "{'password':'s3cret'}");
        for (String resource :
                List.of(
                        "CLUSTER kafka-cluster DESCRIBE",
                        "CLUSTER kafka-cluster DESCRIBE_CONFIGS",
                        "TOPIC mine DESCRIBE")) {
            node.call(
                    "POST",
                    "acls",
                    "{'resource_type':'%s','resource_name':'%s','pattern_type':'LITERAL','principal':'User:ann','host':'*','operation':'%s','permission':'ALLOW'}"
                            .formatted((Object[]) resource.split(" ")));
        }
        int id = 0;
        for (String topic : List.of("mine", "payroll")) {
            node.call(
                    "POST",
                    "topics",
                    "{'topic_name':'%s','configs':[{'name':'retention.ms','value':'86400000'}]}"
                            .formatted(topic));
            id =
                    node.call(
                                    "POST",
                                    "/subjects/" + topic + "-value/versions",
                                    "{'schema':'\\'int\\''}")
                            .path("id")
                            .asInt();
        }

        for (String path :
                List.of(
                        "/ui/v1/events",
                        "/ui/v1/overview",
                        "/controller/v1/events",
                        "/controller/v1/topics",
                        "/controller/v1/partitions?size=500",
                        "/controller/v1/configs",
                        "/schemas/ids/" + id + "/subjects",
                        "/schemas/ids/" + id + "/versions")) {
            await().untilAsserted(() ->
                    assertThat(node.call("GET", path, "").toString()).contains("payroll"));
            assertThat(node.send("ann", "GET", path, "").body())
                    .as(path)
                    .contains("mine")
                    .doesNotContain("payroll");
        }
        assertThat(node.send("ann", "GET", "/ui/v1/events?limit=1&type=topic", "").body())
                .contains("mine");
    }

    @Test
    void anUnauthenticatedHealthCheckRevealsOnlyTheStatus() throws Exception {
        try (var in = URI.create(node.httpUrl() + "/actuator/health").toURL().openStream()) {
            assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                    .contains("UP")
                    .doesNotContain("components", "details");
        }
        assertThat(node.call("GET", "/actuator/health", "").toString()).contains("details");
    }
}
