package io.taffrail.gateway.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.app.SecuredGateway;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class HiddenAssignmentsTest {

    @Test
    void assignmentsAndLagsOmitTopicsThatTheUserCannotDescribe() throws Exception {
        try (SecuredGateway secured = SecuredGateway.start(Map.of())) {
            List<String> topics = List.of("orders", "payroll");
            topics.forEach(topic -> secured.gateway().cluster().addTopic(topic, 1));
            String member = secured.gateway().groups().joinClassic("shop", topics);
            secured.addUser("clerk");
            secured.allow("clerk", Operation.DESCRIBE, ResourceKind.GROUP, "shop");
            secured.allow("clerk", Operation.DESCRIBE, ResourceKind.TOPIC, "orders");

            for (String resource : List.of("consumers/" + member + "/assignments", "lags")) {
                String path = "/v3/clusters/local/consumer-groups/shop/" + resource;
                assertThat(secured.getAs(SecuredGateway.ROOT, path).body()).contains(topics);
                assertThat(secured.getAs("clerk", path).body())
                        .contains("orders")
                        .doesNotContain("payroll");
            }
        }
    }
}
