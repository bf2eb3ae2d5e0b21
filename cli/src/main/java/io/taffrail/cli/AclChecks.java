package io.taffrail.cli;

import io.taffrail.cli.command.CommandConfig;
import io.taffrail.cli.command.CommandFailure;
import io.taffrail.plan.AclText;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;

/** Rejects ACL changes that are probably mistakes. */
final class AclChecks {

    private AclChecks() {}

    /** Kafka's protocol reveals neither super users nor groups, so the caller has to confirm. */
    static void requireNoLockout(List<AclBinding> acls, AclPermissionType harmful) {
        Optional<String> caller = CommandConfig.current().user();
        if (caller.isEmpty()) {
            return;
        }
        for (AclBinding acl : acls) {
            AccessControlEntry entry = acl.entry();
            if (acl.pattern().resourceType() == ResourceType.CLUSTER
                    && entry.permissionType() == harmful
                    && Set.of(AclOperation.ALTER, AclOperation.ALL).contains(entry.operation())
                    && (isOf(acl, caller.get())
                            || isOf(acl, "*")
                            || entry.principal().startsWith("Group:"))) {
                throw new CommandFailure(
                        "You are authenticated as %s, and could lose ALTER on the cluster with this ACL of %s. If another administrator remains, add --force."
                                .formatted(caller.get(), entry.principal()));
            }
        }
    }

    /** Rejects ACLs that would match no request. They can still be removed. */
    static void requireEffective(AclBinding acl) {
        var text =
                new AclText(
                        acl.entry().principal(),
                        acl.pattern().resourceType().name(),
                        acl.pattern().name(),
                        acl.pattern().patternType() == PatternType.PREFIXED,
                        acl.entry().operation().name(),
                        acl.entry().permissionType() == AclPermissionType.ALLOW);
        if (text.lackOfEffect(Set.of()) instanceof String why) {
            throw new CommandFailure(why);
        }
        String host = acl.entry().host();
        if (!AclText.isHost(host)) {
            throw new CommandFailure(
                    "--host "
                            + host
                            + " is not an IP address. Use an address such as 10.0.0.7, a range such as 10.0.0.0/8, or * for all.");
        }
    }

    static boolean isOf(AclBinding acl, String user) {
        return acl.entry().principal().equals(user.contains(":") ? user : "User:" + user);
    }
}
