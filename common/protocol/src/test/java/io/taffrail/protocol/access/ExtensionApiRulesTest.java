package io.taffrail.protocol.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.access.AccessSettings;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.protocol.wire.AppendCondition;
import io.taffrail.protocol.wire.AppendIfRequest;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ExtensionApiRulesTest {

    @Test
    void aGatewayWithoutANodeSecretRegistersSchemasWhenEveryoneIsAllowed() {
        Access gateway =
                new AccessRules(new AccessSettings(true, Set.of(), true), AccessImage.EMPTY)
                        .of(Caller.anonymous("10.0.0.7"));

        assertThat(mayAppend(gateway, StateTopics.SCHEMAS)).isTrue();
    }

    @Test
    void otherConditionalAppendsRequireWrite() {
        assertThat(mayAppend(Permissions.of("WRITE TOPIC orders"), StateTopics.SCHEMAS)).isFalse();
        assertThat(
                        mayAppend(
                                Permissions.of(Permissions.onCluster(Operation.CLUSTER_ACTION)),
                                "orders"))
                .isFalse();
    }

    private static boolean mayAppend(Access access, String topic) {
        return ApiAuthorizer.allows(
                access,
                MetadataImage.EMPTY,
                new AppendIfRequest(topic, 0, 1_000, AppendCondition.nothingSince(0), new byte[0]));
    }
}
