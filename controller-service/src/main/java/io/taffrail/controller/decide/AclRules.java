package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Accepted;
import io.taffrail.controller.command.CommandReply.AclsRemoved;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand.AddAcls;
import io.taffrail.controller.command.ControllerCommand.RemoveAcls;
import io.taffrail.kernel.access.Acl;
import io.taffrail.kernel.access.AclFilter;
import io.taffrail.kernel.access.HostRange;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.machine.Decision;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.AclAdded;
import io.taffrail.kernel.metadata.MetadataEvent.AclRemoved;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Validates, adds and removes ACLs. */
public final class AclRules {

    private AclRules() {}

    /** Why the ACL is invalid, or empty. */
    public static Optional<Rejection> rejection(Acl acl) {
        String name = acl.resource().name();
        boolean isOfCluster = acl.resource().kind() == ResourceKind.CLUSTER;
        if (isOfCluster && !name.equals(ResourceKind.CLUSTER_NAME)) {
            return rejection(
                    "the cluster's resource name in ACLs is '%s', not '%s'",
                    ResourceKind.CLUSTER_NAME, name);
        }
        if (name.isEmpty()) {
            return rejection("an ACL requires a resource name: use * for all");
        }
        return HostRange.isValid(acl.host())
                ? Optional.empty()
                : rejection(
                        "ACL host '%s' is not an IP address: use an address such as 10.0.0.7, a range such as"
                                + " 10.0.0.0/8, or * for all",
                        acl.host());
    }

    private static Optional<Rejection> rejection(String message, Object... values) {
        return Optional.of(new Rejection(ErrorCode.INVALID_REQUEST, message.formatted(values)));
    }

    static Decision<MetadataEvent, CommandReply> add(MetadataImage image, AddAcls command) {
        Set<Acl> present = new LinkedHashSet<>(image.access().acls());
        var events = new ArrayList<MetadataEvent>();
        for (Acl acl : command.acls()) {
            Optional<Rejection> rejection = rejection(acl);
            if (rejection.isPresent()) {
                return Decision.unchanged(new Rejected(rejection.get()));
            }
            if (present.add(acl)) {
                events.add(new AclAdded(acl));
            }
        }
        return new Decision<>(events, new Accepted());
    }

    static Decision<MetadataEvent, CommandReply> remove(MetadataImage image, RemoveAcls command) {
        List<List<Acl>> byFilter = new ArrayList<>();
        Set<Acl> removed = new LinkedHashSet<>();
        for (AclFilter filter : command.filters()) {
            List<Acl> selected = image.access().acls().stream().filter(filter::matches).toList();
            byFilter.add(selected);
            removed.addAll(selected);
        }
        List<MetadataEvent> events = new ArrayList<>();
        removed.forEach(acl -> events.add(new AclRemoved(acl)));
        return new Decision<>(events, new AclsRemoved(byFilter));
    }
}
