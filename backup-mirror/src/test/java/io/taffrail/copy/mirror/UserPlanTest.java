package io.taffrail.copy.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.access.AccessSettings;
import io.taffrail.kernel.access.Account;
import io.taffrail.kernel.access.ApiKey;
import io.taffrail.kernel.access.Origin;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.access.ScramCredential;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.AccountChanged;
import io.taffrail.kernel.metadata.MetadataEvent.ApiKeyChanged;
import io.taffrail.kernel.metadata.MetadataEvent.CredentialChanged;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which credentials a standby gets, keeps and loses. */
class UserPlanTest {

    private static final String SCRAM = "SCRAM-SHA-512";

    private final Set<String> marks = new HashSet<>();
    private AccessImage source = withUser(AccessImage.EMPTY, "admin", "of the source");
    private AccessImage target = withUser(AccessImage.EMPTY, "admin", "of the target");
    private Trust trust = new Trust(rules(false, "admin"), rules(false, "admin"), Set.of());
    private boolean onlyRemoves;

    private static AccessImage withUser(AccessImage image, String user, String password) {
        return image.with(
                user, SCRAM, new ScramCredential(SCRAM, password, password, password, 4096));
    }

    private static AccessImage withKey(AccessImage image, String id, String user) {
        return image.with(
                id,
                new ApiKey(id, user, "hash", 0, ApiKey.NEVER, "", Origin.password(image, user), 0));
    }

    private static AccessRules rules(boolean allowsWithoutAcl, String... superUsers) {
        Set<Principal> principals =
                Stream.of(superUsers).map(Principal::user).collect(Collectors.toSet());
        return new AccessRules(
                new AccessSettings(true, principals, allowsWithoutAcl), AccessImage.EMPTY);
    }

    private UserPlan mirror() {
        var plan = new UserPlan(source, target, trust, marks::contains, onlyRemoves, 1_000);
        marks.addAll(plan.copied);
        plan.released.forEach(marks::remove);
        for (MetadataEvent event : plan.events) {
            target =
                    switch (event) {
                        case CredentialChanged each ->
                                target.with(each.user(), each.mechanism(), each.credential());
                        case ApiKeyChanged each -> target.with(each.id(), each.key());
                        case AccountChanged each -> target.withAccount(each.user(), each.account());
                        default -> throw new AssertionError(event);
                    };
        }
        assertThat(new UserPlan(source, target, trust, marks::contains, onlyRemoves, 1_000).events)
                .isEmpty();
        return plan;
    }

    @Test
    void revocationsReachTheCopiesButNotTheTargetsOwnCredentials() {
        source = withKey(withUser(source, "ann", "first"), "copied", "ann");
        source = source.withAccount("ann", new Account(Set.of("staff"), 0, Map.of()));
        target = withKey(withUser(target, "monitor", "own"), "own", "monitor");
        mirror();
        assertThat(target.apiKeys()).containsOnlyKeys("copied", "own");
        assertThat(target.account("ann").groups()).containsExactly("staff");
        target = withKey(target, "created in the target", "ann");

        source = withUser(AccessImage.EMPTY, "admin", "of the source");
        mirror();

        assertThat(target.users()).containsExactly("admin", "monitor");
        assertThat(target.apiKeys()).containsOnlyKeys("own");
        assertThat(target.account("ann").groups()).isEmpty();
    }

    private static AccessImage withGroups(AccessImage image, String user, String... groups) {
        return image.withAccount(
                user, new Account(Set.of(groups), image.account(user).deletedMs(), Map.of()));
    }

    private static AccessImage without(AccessImage image, String user, String... keptGroups) {
        return image.with(user, SCRAM, null)
                .withAccount(user, new Account(Set.of(keptGroups), 500, Map.of()));
    }

    @Test
    void theTargetsOwnUsersKeepTheirGroupsIfTheSourceHasDeletedTheirNames() {
        source = without(without(without(source, "carol"), "external"), "dave", "staff");
        target = withUser(withUser(target, "carol", "own"), "dave", "own");
        List<String> users = List.of("carol", "dave", "external");
        users.forEach(user -> target = withGroups(target, user, "contractors"));

        mirror();

        assertThat(target.users()).containsExactly("admin", "carol", "dave");
        for (String user : users) {
            assertThat(target.account(user).groups()).containsExactly("contractors");
            assertThat(Origin.external(499, Set.of()).isValid(target, user)).isFalse();
        }
    }

    @Test
    void theTargetCanReuseTheNameOfADeletedCopy() {
        source = withGroups(withUser(source, "dave", "copied"), "dave", "staff");
        mirror();
        source = without(source, "dave");
        mirror();
        assertThat(target.users()).containsExactly("admin");

        target = withKey(withUser(target, "dave", "own"), "own", "dave");
        target = withGroups(target, "dave", "staff");

        assertThat(mirror().events).isEmpty();
    }

    @Test
    void aDeletedCopyThatASlowerMirrorPutsBackIsDeletedAgain() {
        source = withGroups(withUser(source, "dave", "copied"), "dave", "staff");
        source = withGroups(source, "external", "staff");
        mirror();
        AccessImage earlier = target;
        source = without(without(source, "dave"), "external");
        mirror();

        target = earlier;
        mirror();

        assertThat(target.users()).containsExactly("admin");
        assertThat(target.account("dave").groups()).isEmpty();
        assertThat(target.account("external").groups()).isEmpty();
    }

    @Test
    void aCopyWhosePasswordHasChangedInTheTargetIsStillDeleted() {
        source = withUser(source, "dave", "copied");
        mirror();
        target = withUser(target, "dave", "changed");
        source = without(source, "dave");

        // The first process is killed between its marks and its change.
        AccessImage unchanged = target;
        mirror();
        target = unchanged;
        mirror();

        assertThat(target.users()).containsExactly("admin");
    }

    @Test
    void aUserWithoutAPasswordLosesOnlyTheCopiedGroups() {
        source = withGroups(source, "external", "staff");
        target = withGroups(target, "external", "contractors");
        mirror();
        assertThat(target.account("external").groups()).containsOnly("contractors", "staff");

        source = withGroups(source, "external");
        mirror();

        assertThat(target.account("external").groups()).containsOnly("contractors");
    }

    @Test
    void aMirrorWithoutUsersStillRemovesWhatTheSourceHasDeleted() {
        source = withUser(withUser(source, "ann", "first"), "dave", "first");
        source = withKey(withKey(source, "revoked", "ann"), "valid", "ann");
        source = withGroups(source, "ann", "staff", "auditors");
        mirror();

        onlyRemoves = true;
        source = without(source, "dave").with("revoked", (ApiKey) null);
        source = withKey(withUser(source, "new", "first"), "new", "ann");
        source = withGroups(source, "ann", "staff", "new");
        mirror();

        assertThat(target.users()).containsExactly("admin", "ann");
        assertThat(target.apiKeys()).containsOnlyKeys("valid");
        assertThat(target.account("ann").groups()).containsExactly("staff");
    }

    @Test
    void aMirrorWithoutUsersRemovesAUserWhoWasDeletedAndCreatedAgain() {
        source = withUser(withUser(source, "ann", "first"), "bob", "first");
        mirror();

        onlyRemoves = true;
        source = withUser(without(source, "bob"), "bob", "second");
        source = withUser(source, "ann", "second");
        mirror();

        assertThat(target.users()).containsExactly("admin", "ann");
    }

    @Test
    void aUserWhoIsCreatedAgainDoesNotInheritTheKeysOfTheFormer() {
        source = withUser(withUser(source, "ann", "first"), "bob", "first");
        mirror();
        for (String user : List.of("ann", "bob")) {
            String id = "issued for " + user;
            target =
                    target.with(
                            id, new ApiKey(id, user, "hash", 0, ApiKey.NEVER, "", Origin.NONE, 0));
        }

        source = withKey(withUser(without(source, "bob"), "bob", "second"), "new", "bob");
        source = withUser(source, "ann", "second");
        mirror();

        assertThat(target.credentials("bob")).isEqualTo(source.credentials("bob"));
        assertThat(target.apiKeys()).containsOnlyKeys("issued for ann", "new");
    }

    @Test
    void onlyASuperUserKeepsAPasswordOfTheTargetAndItsCopiedKeysStayValid() {
        source = withKey(withUser(source, "ann", "of the source"), "key", "admin");
        target = withUser(target, "ann", "of the target");

        assertThat(mirror().kept).containsExactly("admin");

        assertThat(target.credentials("ann")).isEqualTo(source.credentials("ann"));
        assertThat(target.credentials("admin").get(SCRAM).salt()).isEqualTo("of the target");
        assertThat(target.apiKeys().get("key").origin().isValid(target, "admin")).isTrue();
    }

    @Test
    void aSessionThatHasEndedInTheTargetStaysEnded() {
        source =
                source.withAccount("ann", new Account(Set.of("staff"), 0, Map.of("there", 2_000L)));
        target = target.withAccount("ann", new Account(Set.of(), 0, Map.of("here", 2_000L)));

        mirror();

        assertThat(target.account("ann").signedOut()).containsOnlyKeys("here", "there");
    }

    @Test
    void nobodyBecomesASuperUserByBeingCopied() {
        source = withKey(withUser(source, "root", "chosen by anyone"), "key", "root");
        trust = new Trust(rules(false, "admin"), rules(false, "admin", "root"), Set.of());

        assertThat(mirror().problems())
                .singleElement()
                .asString()
                .contains("User:root is a super user only");
        assertThat(target.users()).containsExactly("admin");
        assertThat(target.apiKeys()).isEmpty();
    }

    @Test
    void aLessProtectedTargetGetsNoCredentials() {
        source = withKey(withUser(source, "ann", "first"), "key", "ann");
        AccessRules secured = rules(false, "admin");
        for (Trust weaker :
                List.of(
                        new Trust(secured, AccessRules.NONE, Set.of()),
                        new Trust(secured, rules(true, "admin"), Set.of()),
                        new Trust(secured, rules(false, "admin", "ANONYMOUS"), Set.of()),
                        new Trust(secured, secured, Set.of("authentication")))) {
            trust = weaker;

            assertThat(mirror().problems())
                    .singleElement()
                    .asString()
                    .contains("admin, ann", "less protected");
            assertThat(target.users()).containsExactly("admin");
            assertThat(target.apiKeys()).isEmpty();
        }
    }
}
