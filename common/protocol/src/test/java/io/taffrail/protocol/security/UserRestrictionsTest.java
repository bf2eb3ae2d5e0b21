package io.taffrail.protocol.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.access.AccessSettings;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.access.ResourceKind;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UserRestrictionsTest {

    private static final Principal ALICE = Principal.user("alice");
    private static final Principal ROOT = Principal.user("root");
    private static final Principal NODE = Principal.node("2");

    private static Access access(UserRestrictions limits, Principal principal) {
        Caller caller = new Caller(principal, "127.0.0.1");
        return limits.of(AccessRules.NONE.of(caller), AccessSettings.OFF);
    }

    @Test
    void aUserHasNoNodePermissionsIfNodesAreAuthenticated() {
        var limits = new UserRestrictions(true, false, Set.of(ROOT));

        assertThat(access(limits, ALICE).allowsOnCluster(Operation.CLUSTER_ACTION)).isFalse();
        assertThat(access(limits, ALICE).allows(Operation.WRITE, ResourceKind.TOPIC, "orders"))
                .isTrue();
        assertThat(access(limits, NODE).isUnlimited()).isTrue();
        assertThat(access(limits, ROOT).isUnlimited()).isTrue();
    }

    @Test
    void aControllersListenerIsForNodesAndSuperUsers() {
        var limits = new UserRestrictions(true, true, Set.of(ROOT));

        assertThat(access(limits, ALICE).allowsOnCluster(Operation.DESCRIBE)).isFalse();
        assertThat(access(limits, ALICE).allowsAny(Operation.WRITE, ResourceKind.TOPIC)).isFalse();
        assertThat(access(limits, NODE).isUnlimited()).isTrue();
        assertThat(access(limits, ROOT).isUnlimited()).isTrue();
    }

    @Test
    void nothingIsRestrictedIfUsersCannotBeDistinguishedFromNodes() {
        var limits = new UserRestrictions(false, true, Set.of());

        assertThat(access(limits, ALICE).isUnlimited()).isTrue();
    }

    @Test
    void aclsApplyToUsersIfThereIsAnAuthorizer() {
        var settings = new AccessSettings(true, Set.of(ROOT), true);
        var rules = new AccessRules(settings, AccessImage.EMPTY);
        var limits = new UserRestrictions(true, false, Set.of());

        Access allowed = rules.of(new Caller(ALICE, "127.0.0.1"));

        assertThat(limits.of(allowed, settings).allowsOnCluster(Operation.ALTER)).isTrue();
        assertThat(limits.of(allowed, settings).allowsOnCluster(Operation.CLUSTER_ACTION))
                .as("it needs an ACL")
                .isFalse();
    }
}
