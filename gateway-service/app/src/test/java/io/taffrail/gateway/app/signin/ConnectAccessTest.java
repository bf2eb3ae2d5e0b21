package io.taffrail.gateway.app.signin;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.app.SecuredGateway;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The credentials that a gateway accepts on behalf of Kafka Connect workers. */
@Tag("slow")
class ConnectAccessTest {

    private static final String PATH = "/ui/v1/connect-access";

    @Test
    void aUserNeedsAlterOnTheCluster() throws Exception {
        try (var gateway = SecuredGateway.start(Map.of())) {
            gateway.addUser("ann");
            gateway.allow(
                    "ann", Operation.DESCRIBE, ResourceKind.CLUSTER, ResourceKind.CLUSTER_NAME);
            assertThat(gateway.getAs("ann", PATH).body()).contains("DENIED");

            gateway.allow("ann", Operation.ALTER, ResourceKind.CLUSTER, ResourceKind.CLUSTER_NAME);
            assertThat(gateway.getAs("ann", PATH).body()).contains("ALLOWED");
            assertThat(
                            gateway.get(PATH, "Authorization", SecuredGateway.basic("ann", "wrong"))
                                    .statusCode())
                    .isEqualTo(401);
            assertThat(gateway.get(PATH).body()).contains("UNAUTHENTICATED");
        }
    }

    @Test
    void aGatewaysTokenIsValidOnlyForWorkers() throws Exception {
        try (var gateway = SecuredGateway.start(Map.of())) {
            String own =
                    gateway.gateway()
                            .beans(HttpAuthentication.class)
                            .iterator()
                            .next()
                            .connectAuthorization();

            assertThat(gateway.get(PATH, "Authorization", own).body()).contains("ALLOWED");
            assertThat(gateway.get(PATH, "Authorization", own + "AA").body())
                    .contains("UNAUTHENTICATED");
            assertThat(gateway.get("/topics", "Authorization", own).statusCode()).isEqualTo(401);
            assertThat(
                            gateway.get(
                                            "/topics",
                                            "Authorization",
                                            own.replace(ConnectTokens.SCHEME, "Bearer "))
                                    .statusCode())
                    .isEqualTo(401);
        }
    }

    @Test
    void transitionModeAdmitsNoCallerWithoutCredentials() throws Exception {
        try (var gateway = SecuredGateway.start(Map.of("taffrail.security.transition", "true"))) {
            assertThat(gateway.get(PATH, "Authorization", "Unknown scheme").body())
                    .contains("UNAUTHENTICATED");
        }
    }
}
