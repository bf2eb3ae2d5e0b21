package io.taffrail.protocol.access;

import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.access.AccessSettings;
import io.taffrail.kernel.access.Acl;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.access.ResourcePattern;
import java.util.Set;

/** The user alice, with the ACLs that a test grants. */
final class Permissions {

    static final Principal ALICE = Principal.user("alice");

    private Permissions() {}

    /**
     * @param permissions such as {@code READ TOPIC orders}
     */
    static Access of(String... permissions) {
        AccessImage image = AccessImage.EMPTY;
        for (String right : permissions) {
            String[] words = right.split(" ", 3);
            ResourcePattern resource =
                    ResourcePattern.literal(ResourceKind.valueOf(words[1]), words[2]);
            image = image.with(new Acl(resource, ALICE, "*", Operation.valueOf(words[0]), true));
        }
        return new AccessRules(new AccessSettings(true, Set.of(), false), image)
                .of(new Caller(ALICE, "10.0.0.7"));
    }

    static String onCluster(Operation operation) {
        return operation + " CLUSTER " + ResourceKind.CLUSTER_NAME;
    }
}
