package io.taffrail.kernel.access;

import static io.taffrail.kernel.access.Operation.ALL;
import static io.taffrail.kernel.access.Operation.ALTER_CONFIGS;
import static io.taffrail.kernel.access.Operation.CREATE;
import static io.taffrail.kernel.access.Operation.DESCRIBE;
import static io.taffrail.kernel.access.Operation.DESCRIBE_CONFIGS;
import static io.taffrail.kernel.access.Operation.READ;
import static io.taffrail.kernel.access.Operation.WRITE;
import static io.taffrail.kernel.access.ResourceKind.GROUP;
import static io.taffrail.kernel.access.ResourceKind.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected decisions are those of Apache Kafka with the same ACLs. */
class AccessRulesTest {

    private static final Principal ALICE = Principal.user("alice");
    private static final Caller ALICES = new Caller(ALICE, "10.1.2.3");

    private AccessImage image = AccessImage.EMPTY;
    private AccessSettings settings = new AccessSettings(true, Set.of(), false);

    @Test
    void withoutAnAuthorizerEverythingIsAllowed() {
        settings = AccessSettings.OFF;
        deny(ResourcePattern.literal(TOPIC, "orders"), ALL);

        assertThat(alice().allows(WRITE, TOPIC, "orders")).isTrue();
    }

    @Test
    void aResourceWithoutAclsIsOnlyForSuperUsersAndNodes() {
        assertThat(alice().allows(READ, TOPIC, "orders")).isFalse();
        assertThat(rules().of(new Caller(Principal.node("1"), "::1")).allows(READ, TOPIC, "orders"))
                .isTrue();

        settings = new AccessSettings(true, Set.of(ALICE), false);
        assertThat(alice().allows(READ, TOPIC, "orders")).isTrue();
    }

    @Test
    void aResourceWithoutAclsIsOpenIfTheSettingsAllowEveryone() {
        settings = new AccessSettings(true, Set.of(), true);
        allow(Principal.user("bob"), ResourcePattern.literal(TOPIC, "orders"), READ);

        assertThat(alice().allows(READ, TOPIC, "payments")).isTrue();
        assertThat(alice().allows(READ, TOPIC, "orders")).as("an ACL is about it").isFalse();
    }

    @Test
    void aCompanionHasTheAclsOfItsTopic() {
        allow(ALICE, ResourcePattern.literal(TOPIC, "orders"), READ);
        allow(ALICE, ResourcePattern.prefix(TOPIC, "__"), READ);

        for (String prefix : Set.of("__scheduled.", "__targets.", "__deliveries.")) {
            assertThat(alice().allows(READ, TOPIC, prefix + "orders")).isTrue();
            assertThat(alice().allows(READ, TOPIC, prefix + "payments")).isFalse();
        }
    }

    @Test
    void aWebhookOnADeliveryLogHasTheAclsOfTheWebhooksOfItsTopic() {
        allow(ALICE, ResourcePattern.prefix(ResourceKind.GROUP, "webhook:orders:"), READ);

        assertThat(alice().allows(READ, ResourceKind.GROUP, "webhook:__deliveries.orders:ops"))
                .isTrue();
        assertThat(alice().allows(READ, ResourceKind.GROUP, "webhook:__deliveries.payments:ops"))
                .isFalse();
    }

    @Test
    void aDecisionIncludesTheDecidingAcl() {
        allow(ALICE, ResourcePattern.prefix(TOPIC, "ord"), READ);
        deny(ResourcePattern.literal(TOPIC, "orders"), READ);

        AccessDecision denied = rules().decide(ALICES, READ, TOPIC, "orders");

        assertThat(denied.reason()).isEqualTo(AccessDecision.Reason.DENIED);
        assertThat(denied.acls()).extracting(Acl::isAllowed).containsExactly(false);
        assertThat(rules().decide(ALICES, READ, TOPIC, "ordinary").reason())
                .isEqualTo(AccessDecision.Reason.ALLOWED);
        assertThat(rules().decide(ALICES, WRITE, TOPIC, "ordinary").reason())
                .isEqualTo(AccessDecision.Reason.NOT_ALLOWED);
        assertThat(rules().decide(ALICES, READ, TOPIC, "bills").reason())
                .isEqualTo(AccessDecision.Reason.NO_ACL);
    }

    @Test
    void anAclMatchesALiteralNameAPrefixOrAll() {
        allow(ALICE, ResourcePattern.literal(TOPIC, "orders"), READ);
        allow(ALICE, ResourcePattern.prefix(TOPIC, "pay"), READ);
        allow(Principal.EVERYONE, ResourcePattern.literal(GROUP, "*"), READ);

        assertThat(alice().allows(READ, TOPIC, "orders")).isTrue();
        assertThat(alice().allows(READ, TOPIC, "orders2")).isFalse();
        assertThat(alice().allows(READ, TOPIC, "payments")).isTrue();
        assertThat(alice().allows(READ, TOPIC, "pa")).isFalse();
        assertThat(alice().allows(READ, GROUP, "any")).isTrue();
    }

    @Test
    void aDenyAclOverridesAnyAllowAcl() {
        allow(ALICE, ResourcePattern.literal(TOPIC, "*"), ALL);
        deny(ResourcePattern.prefix(TOPIC, "secret-"), READ);

        assertThat(alice().allows(READ, TOPIC, "secret-plans")).isFalse();
        assertThat(alice().allows(WRITE, TOPIC, "secret-plans")).isTrue();
        assertThat(alice().allows(DESCRIBE, TOPIC, "secret-plans"))
                .as("who may not read it may know of it")
                .isTrue();
    }

    @Test
    void readAndWriteImplyDescribe() {
        allow(ALICE, ResourcePattern.literal(TOPIC, "in"), READ);
        allow(ALICE, ResourcePattern.literal(TOPIC, "out"), ALTER_CONFIGS);

        assertThat(alice().allows(DESCRIBE, TOPIC, "in")).isTrue();
        assertThat(alice().allows(DESCRIBE_CONFIGS, TOPIC, "in")).isFalse();
        assertThat(alice().allows(DESCRIBE_CONFIGS, TOPIC, "out")).isTrue();
        assertThat(alice().allows(DESCRIBE, TOPIC, "out")).isFalse();
    }

    @Test
    void anAclAppliesToAnAddressOrARange() {
        ResourcePattern orders = ResourcePattern.literal(TOPIC, "orders");
        image = image.with(new Acl(orders, ALICE, "10.1.0.0/16", READ, true));
        image = image.with(new Acl(orders, ALICE, "10.1.2.3", WRITE, true));
        image = image.with(new Acl(orders, ALICE, "10.2.0.0/16", CREATE, true));
        image = image.with(new Acl(orders, ALICE, "fd00::/8", CREATE, true));

        assertThat(alice().allows(READ, TOPIC, "orders")).isTrue();
        assertThat(alice().allows(WRITE, TOPIC, "orders")).isTrue();
        assertThat(alice().allows(CREATE, TOPIC, "orders")).isFalse();
        assertThat(rules().of(new Caller(ALICE, "fd12::7")).allows(CREATE, TOPIC, "orders"))
                .isTrue();
    }

    @Test
    void writePermissionOnAnyTopicCanBeCheckedWithoutAName() {
        assertThat(alice().allowsAny(WRITE, TOPIC)).isFalse();

        allow(ALICE, ResourcePattern.prefix(TOPIC, "secret-plans"), WRITE);
        assertThat(alice().allowsAny(WRITE, TOPIC)).isTrue();

        deny(ResourcePattern.prefix(TOPIC, "secret-"), WRITE);
        assertThat(alice().allowsAny(WRITE, TOPIC)).as("all of it is denied").isFalse();
    }

    @Test
    void aRemovedAclNoLongerApplies() {
        allow(ALICE, ResourcePattern.literal(TOPIC, "orders"), READ);
        image = image.without(image.acls().getFirst());

        assertThat(alice().allows(READ, TOPIC, "orders")).isFalse();
        assertThat(image.acls()).isEmpty();
    }

    /** Kafka has no such rule. */
    @Test
    void changingCredentialsOfOthersNeedsAnAclAndGrantsNoNewPermissions() {
        settings = new AccessSettings(true, Set.of(Principal.user("root")), true);
        assertThat(CredentialPermissions.keyRejection(alice(), "bob")).contains("CREATE_TOKENS");
        assertThat(CredentialPermissions.passwordRejection(alice(), "bob")).contains("ALTER");
        allow(ALICE, ResourcePattern.literal(ResourceKind.USER, "*"), Operation.CREATE_TOKENS);
        allow(ALICE, ResourcePattern.literal(TOPIC, "pay"), ALL);
        allow(Principal.user("bob"), ResourcePattern.prefix(TOPIC, "pay"), READ);
        assertThat(CredentialPermissions.keyRejection(alice(), "bob")).contains("more permissions");
        allow(ALICE, ResourcePattern.prefix(TOPIC, "p"), ALL);
        assertThat(CredentialPermissions.keyRejection(alice(), "bob")).isNull();
        deny(ResourcePattern.literal(TOPIC, "payroll"), READ);
        assertThat(CredentialPermissions.keyRejection(alice(), "bob")).contains("more permissions");
        allow(
                ALICE,
                ResourcePattern.literal(ResourceKind.CLUSTER, ResourceKind.CLUSTER_NAME),
                Operation.ALTER);
        assertThat(CredentialPermissions.passwordRejection(alice(), "bob")).isNull();
        assertThat(CredentialPermissions.passwordRejection(alice(), "root"))
                .contains("more permissions");
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.0/24,10.0.0.0/8",
        "10.0.0.0,10.0.0.0/31",
        "10.0.0.255,10.0.0.255/24",
        "2001:db8::/64,2001:db8::/32",
        "0.0.0.0/0,*"
    })
    void credentialsOfOthersYieldNoAdditionalAddresses(String narrow, String wide) {
        var orders = ResourcePattern.literal(TOPIC, "orders");
        image =
                image.with(new Acl(orders, Principal.user("bob"), wide, READ, true))
                        .with(new Acl(orders, ALICE, narrow, READ, true));
        assertThat(alice().covers("bob")).isFalse();
        image = image.with(new Acl(orders, ALICE, wide, READ, true));
        assertThat(alice().covers("bob")).isTrue();
    }

    private AccessRules rules() {
        return new AccessRules(settings, image);
    }

    private Access alice() {
        return rules().of(ALICES);
    }

    private void allow(Principal principal, ResourcePattern resource, Operation operation) {
        image = image.with(new Acl(resource, principal, "*", operation, true));
    }

    private void deny(ResourcePattern resource, Operation operation) {
        image = image.with(new Acl(resource, ALICE, "*", operation, false));
    }
}
