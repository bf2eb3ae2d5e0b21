package io.taffrail.gateway.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.app.SecuredGateway;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import java.net.http.HttpResponse;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Who may write to a topic may register its schemas with a record, and those of no other topic. */
class SchemaRightsTest {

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
