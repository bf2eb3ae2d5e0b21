package io.taffrail.kernel.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AccessConfigsTest {

    private static final Map<String, String> CLOSED =
            Map.of(
                    AccessConfigs.AUTHORIZER_CLASS_NAME,
                    AccessConfigs.STANDARD_AUTHORIZER,
                    AccessConfigs.SUPER_USERS,
                    "User:alice;User:CN=bob,O=Example");

    @Test
    void withoutSettingsEverythingIsAllowed() {
        assertThat(mayWrite(AccessConfigs.rules(MetadataImage.EMPTY, Map.of()), "carol")).isTrue();
    }

    @Test
    void superUsersHaveAllPermissionsAndOthersThoseOfTheirAcls() {
        AccessRules rules = AccessConfigs.rules(MetadataImage.EMPTY, CLOSED);

        assertThat(mayWrite(rules, "alice")).isTrue();
        assertThat(mayWrite(rules, "CN=bob,O=Example")).isTrue();
        assertThat(mayWrite(rules, "carol")).isFalse();
    }

    @Test
    void theControllersRestrictionsApplyOnEveryNode() {
        MetadataImage image = MetadataImage.EMPTY;
        for (var setting : CLOSED.entrySet()) {
            image =
                    image.evolve(
                            new ConfigChanged(
                                    ConfigResource.CONTROLLERS,
                                    setting.getKey(),
                                    setting.getValue()),
                            1);
        }

        AccessRules rules =
                AccessConfigs.rules(
                        image, Map.of(AccessConfigs.ALLOW_EVERYONE_IF_NO_ACL_FOUND, "true"));

        assertThat(mayWrite(rules, "carol")).isFalse();
        assertThat(mayWrite(rules, "alice")).isTrue();
    }

    @Test
    void aSuperUserWithoutATypeIsRejectedWithTheRemedy() {
        assertThatThrownBy(() -> AccessConfigs.superUsers("alice"))
                .hasMessage("invalid principal 'alice': use User:NAME, for example User:alice");
    }

    private static boolean mayWrite(AccessRules rules, String user) {
        return rules.of(new Caller(Principal.user(user), "127.0.0.1"))
                .allows(Operation.WRITE, ResourceKind.TOPIC, "orders");
    }
}
