package io.taffrail.gateway.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.app.SecuredGateway;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ConfigChange;
import io.taffrail.kernel.access.Acl;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.access.ResourcePattern;
import io.taffrail.kernel.config.SchemaConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent.AclAdded;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A user who may write to a topic may register its schemas with a record, but not those of other
 * topics.
 */
@Tag("slow")
class SchemaPermissionsTest {

    private static final String ORDERS = "/v3/clusters/memory-cluster-id/topics/orders/records";

    private static SecuredGateway secured;

    @BeforeAll
    static void start() {
        secured = SecuredGateway.start(Map.of());
        secured.gateway().cluster().addTopic("orders", 1);
        secured.gateway().addSchema("stock-value", "\"int\"");
        secured.addUser("clerk");
        secured.allow("clerk", Operation.WRITE, ResourceKind.TOPIC, "orders");
    }

    @AfterAll
    static void stop() {
        secured.close();
    }

    private static HttpResponse<String> post(String members) throws Exception {
        return secured.send(
                "POST",
                ORDERS,
                "{\"value\":{" + members + ",\"data\":1}}",
                "Authorization",
                SecuredGateway.basic("clerk"),
                "Content-Type",
                "application/json");
    }

    @Test
    void aRecordRegistersSchemasOfItsOwnTopicOnly() throws Exception {
        String schema = "\"type\":\"AVRO\",\"schema\":\"\\\"long\\\"\"";
        assertThat(post(schema + ",\"subject\":\"stock-value\"").body())
                .contains("\"error_code\":403", "stock");
        assertThat(post("\"subject\":\"stock-value\"").body()).contains("\"error_code\":403");
        assertThat(post(schema).body())
                .contains("\"error_code\":200", "\"subject\":\"orders-value\"");
    }

    @Test
    void aRejectedDeletionDoesNotNameTheSubjectsThatReferToTheSchema() throws Exception {
        secured.allow("clerk", Operation.DELETE, ResourceKind.TOPIC, "ids");
        register("ids-value", "{'type':'fixed','name':'Id','size':1}");
        register(
                "payroll-value",
                "{'schema':{'type':'array','items':'Id'},'references':[{'name':'Id','subject':'ids-value','version':1}]}");

        var response =
                secured.send(
                        "DELETE",
                        "/subjects/ids-value",
                        "",
                        "Authorization",
                        SecuredGateway.basic("clerk"));

        assertThat(response.body()).contains("42206").doesNotContain("payroll");
    }

    @Test
    void aTopicCoversTheSubjectsThatAreNamedAfterItAndARecord() throws Exception {
        assertThat(asClerk("POST", "/subjects/orders-shop.Added", record("shop.Added", "a")))
                .contains("40401");
        assertThat(
                        asClerk(
                                "POST",
                                "/subjects/orders-shop.Added/versions",
                                record("shop.Added", "a")))
                .contains("\"version\":1");
        assertThat(
                        asClerk(
                                "POST",
                                "/subjects/orders-shop.Added/versions",
                                record("shop.Added", "b")))
                .contains("\"version\":2");
        assertThat(asClerk("GET", "/subjects", "")).contains("orders-shop.Added");
        assertThat(post("\"subject\":\"orders-shop.Added\"").body())
                .doesNotContain("\"error_code\":403");

        register("orders-eu", record("Region", "a"));
        assertThat(asClerk("GET", "/subjects/orders-eu/versions", ""))
                .contains("\"error_code\":403");
        for (String subject :
                List.of("orders-eu", "orders-us", "orders-eu-value", "orders-eu-shop.Added")) {
            assertThat(
                            asClerk(
                                    "POST",
                                    "/subjects/" + subject + "/versions",
                                    record("shop.Added", "a")))
                    .contains("\"error_code\":403");
        }
    }

    @Test
    void aTopicThatNamesSubjectsByRecordMayCreateThemButNotEvolveThem() throws Exception {
        String path = "/subjects/shop.Paid/versions";
        assertThat(asClerk("POST", path, record("shop.Paid", "a"))).contains("\"error_code\":403");

        secured.gateway().cluster().addTopic("events", 1);
        secured.gateway()
                .cluster()
                .alterConfigs(
                        ConfigResource.topic("events"),
                        List.of(
                                new ConfigChange(
                                        SchemaConfigs.VALUE_STRATEGY, "RecordNameStrategy")))
                .join();
        secured.allow("clerk", Operation.WRITE, ResourceKind.TOPIC, "events");

        assertThat(asClerk("POST", path, record("shop.Paid", "a"))).contains("\"version\":1");
        assertThat(asClerk("POST", path, record("shop.Paid", "a"))).contains("\"version\":1");
        assertThat(asClerk("POST", path, record("shop.Paid", "b"))).contains("\"error_code\":403");
    }

    @Test
    void aTopicCoversNeitherADeniedSubjectNorTheSettingsOfOneWithoutVersions() throws Exception {
        secured.allow("clerk", Operation.ALL, ResourceKind.TOPIC, "carts");
        register("carts-shop.Secret", record("shop.Secret", "a"));
        assertThat(asClerk("GET", "/subjects/carts-shop.Secret/versions", "")).isEqualTo("[1]");

        var secret = ResourcePattern.literal(ResourceKind.TOPIC, "carts-shop.Secret");
        secured.gateway()
                .cluster()
                .apply(
                        new AclAdded(
                                new Acl(
                                        secret,
                                        Principal.user("clerk"),
                                        "*",
                                        Operation.ALL,
                                        false)));

        assertThat(asClerk("DELETE", "/subjects/carts-shop.Secret", ""))
                .contains("\"error_code\":403");
        assertThat(asClerk("PUT", "/config/carts-eu", "{'alias':'carts-value'}"))
                .contains("\"error_code\":403");
    }

    @Test
    void choosingAnIdRequiresPermissionOnTheCluster() throws Exception {
        secured.allow("clerk", Operation.ALL, ResourceKind.TOPIC, "imports");
        assertThat(asClerk("PUT", "/mode/imports-value", "{'mode':'IMPORT'}")).contains("IMPORT");

        assertThat(
                        asClerk(
                                "POST",
                                "/subjects/imports-value/versions",
                                "{'schema':{'type':'int'},'id':500}"))
                .contains("\"error_code\":403")
                .containsIgnoringCase("cluster");
    }

    @Test
    void theReaderOfASchemaReadsExactlyTheVersionsThatItRefersTo() throws Exception {
        secured.allow("clerk", Operation.READ, ResourceKind.TOPIC, "bills");
        register("cents", record("Cents", "a"));
        register("cents", record("Cents", "b"));
        register(
                "sum",
                "{'schema':{'type':'record','name':'Sum','fields':[{'name':'c','type':'Cents'}]},'references':[{'name':'Cents','subject':'cents','version':1}]}");
        assertThat(asClerk("GET", "/subjects/cents/versions/1", "")).contains("\"error_code\":403");

        register(
                "bills-value",
                "{'schema':{'type':'array','items':'Sum'},'references':[{'name':'Sum','subject':'sum','version':1}]}");

        assertThat(
                        List.of(
                                asClerk("GET", "/subjects/cents/versions/1", ""),
                                asClerk("POST", "/subjects/cents", record("Cents", "a")),
                                asClerk("POST", "/subjects/cents/versions", record("Cents", "a"))))
                .allMatch(body -> body.contains("\"version\":1"));
        assertThat(
                        List.of(
                                asClerk("GET", "/subjects/cents/versions/2", ""),
                                asClerk("GET", "/subjects/cents/versions/3", ""),
                                asClerk("POST", "/subjects/cents", record("Cents", "b")),
                                asClerk("POST", "/subjects/cents/versions", record("Cents", "b")),
                                asClerk("POST", "/subjects/cents/versions", record("Cents", "c"))))
                .allMatch(body -> body.contains("\"error_code\":403"));
    }

    @Test
    void aProducerCreatesAnImportedFileButCannotChangeIt() throws Exception {
        String path = "/subjects/shop%2Fmoney.proto";
        String file = "{'schemaType':'PROTOBUF','schema':'message Money { %s }'}";

        assertThat(asClerk("POST", path + "/versions", file.formatted("")))
                .contains("\"version\":1");
        assertThat(asClerk("POST", path + "/versions", file.formatted("")))
                .contains("\"version\":1");
        assertThat(asClerk("POST", path + "/versions", file.formatted("optional int32 n = 1;")))
                .contains("\"error_code\":403");
        assertThat(asClerk("DELETE", path, "")).contains("\"error_code\":403");
        assertThat(asClerk("GET", "/subjects", "")).doesNotContain("money.proto");
    }

    @Test
    void anImportedFileWithAnOwnerFollowsItsAcls() throws Exception {
        String file = "{'schemaType':'PROTOBUF','schema':'message Salary {}'}";
        secured.gateway()
                .cluster()
                .apply(
                        new AclAdded(
                                new Acl(
                                        ResourcePattern.prefix(ResourceKind.TOPIC, "staff/"),
                                        Principal.user("payroll"),
                                        "*",
                                        Operation.WRITE,
                                        true)));
        register("staff%2Fsalary.proto", file);

        assertThat(
                        List.of(
                                asClerk("GET", "/subjects/staff%2Fsalary.proto/versions/1", ""),
                                asClerk("POST", "/subjects/staff%2Fbonus.proto/versions", file)))
                .allMatch(body -> body.contains("\"error_code\":403"));

        secured.allow("clerk", Operation.DESCRIBE, ResourceKind.TOPIC, "staff/salary.proto");
        assertThat(asClerk("POST", "/subjects/staff%2Fsalary.proto/versions", file))
                .contains("\"version\":1");
    }

    @Test
    void concurrentProducersCreateOnlyOneVersionOfAnImportedFile() throws Exception {
        String file =
                "{'schemaType':'PROTOBUF','schema':'message M { optional int32 n%1$d = %1$d; }'}";
        for (int round = 0; round < 20; round++) {
            String path = "/subjects/race" + round + ".proto/versions";
            try (var producers = Executors.newCachedThreadPool()) {
                for (int field = 1; field <= 8; field++) {
                    String body = file.formatted(field);
                    var _ = producers.submit(() -> asClerk("POST", path, body));
                }
            }

            assertThat(asClerk("GET", path, "")).isEqualTo("[1]");
        }
    }

    @Test
    void aProducerMayRestateTheCompatibilityWithoutStoringIt() throws Exception {
        secured.allow("clerk", Operation.WRITE, ResourceKind.TOPIC, "refunds");
        register("refunds-value", record("Refund", "a"));

        assertThat(asClerk("PUT", "/config/refunds-value", "{'compatibility':'BACKWARD'}"))
                .isEqualTo("{\"compatibility\":\"BACKWARD\"}");
        assertThat(asClerk("PUT", "/config/refunds-value", "{'compatibility':'NONE'}"))
                .contains("\"error_code\":403");
        assertThat(asClerk("GET", "/config/refunds-value", "")).contains("\"error_code\":404");
    }

    @Test
    void aMisspelledParameterIsIgnoredUnlessItCouldCauseAChange() throws Exception {
        assertThat(asClerk("GET", "/subjects?delted=true", "")).startsWith("[");
        assertThat(asClerk("DELETE", "/subjects/orders-value?dryrun=true", ""))
                .contains("Unknown query parameter");
        assertThat(asClerk("POST", "/subjects/orders-value/versions?dryRun=true", "{}"))
                .contains("Nothing was changed");
    }

    private static String record(String name, String field) {
        return "{'type':'record','name':'%s','fields':[{'name':'%s','type':'int','default':0}]}"
                .formatted(name, field);
    }

    private static String asClerk(String method, String path, String body) throws Exception {
        return secured.send(
                        method,
                        path,
                        body.replace('\'', '"'),
                        "Authorization",
                        SecuredGateway.basic("clerk"),
                        "Content-Type",
                        "application/json")
                .body();
    }

    private static void register(String subject, String body) throws Exception {
        var response =
                secured.send(
                        "POST",
                        "/subjects/" + subject + "/versions",
                        body.replace('\'', '"'),
                        "Authorization",
                        SecuredGateway.basic(SecuredGateway.ROOT),
                        "Content-Type",
                        "application/json");
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }
}
