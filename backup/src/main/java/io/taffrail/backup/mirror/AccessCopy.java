package io.taffrail.backup.mirror;

import io.taffrail.backup.RestorePlan;
import io.taffrail.backup.kafka.AccessControl;
import io.taffrail.backup.kafka.AccessControl.Acl;
import io.taffrail.backup.kafka.AccessControl.Quota;
import io.taffrail.backup.run.BackupException;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Copies ACLs and quotas. It applies what has changed in the source since its last call, so the
 * target keeps those of its own. Used by one thread.
 */
final class AccessCopy {

    private final AccessControl source;
    private final AccessControl target;
    private final Notes notes;
    private Set<Acl> acls = Set.of();
    private Map<Quota, Double> quotas = Map.of();

    AccessCopy(Clusters clusters) {
        this.source = new AccessControl(clusters.source());
        this.target = new AccessControl(clusters.target());
        this.notes = clusters.notes();
    }

    /** The ACLs of the source in the last call. */
    int aclCount() {
        return acls.size();
    }

    int quotaCount() {
        return quotas.size();
    }

    void copy(boolean isDryRun) throws IOException {
        part(
                "ACLs",
                "source",
                () -> {
                    Set<Acl> current = source.acls();
                    part("ACLs", "target", () -> copyAcls(current, isDryRun));
                });
        part(
                "Quotas",
                "source",
                () -> {
                    Map<Quota, Double> current = source.quotas();
                    part("Quotas", "target", () -> copyQuotas(current, isDryRun));
                });
    }

    /** A cluster may have no authorizer, or deny the request. */
    private void part(String what, String side, Tasks.Round round) throws IOException {
        try {
            round.run();
        } catch (BackupException e) {
            notes.add(
                    "%s are not copied, because the %s does not allow it. %s"
                            .formatted(what, side, e.getMessage()));
        }
    }

    private void copyAcls(Set<Acl> current, boolean isDryRun) throws IOException {
        if (current.equals(acls)) {
            return;
        }
        Set<Acl> own = target.acls();
        if (!isDryRun) {
            target.add(
                            current.stream()
                                    .filter(acl -> !own.contains(acl) && !acls.contains(acl))
                                    .toList())
                    .forEach((acl, why) ->
                            notes.add("The ACL %s is not copied: %s".formatted(acl, why)));
            for (Acl acl : own) {
                if (acls.contains(acl) && !current.contains(acl)) {
                    target.remove(acl);
                }
            }
        }
        if (acls.isEmpty()) {
            List<String> others =
                    own.stream().filter(acl -> !current.contains(acl)).map(Acl::toString).toList();
            if (!others.isEmpty()) {
                notes.add(
                        "The target keeps ACLs that the source does not have: %s."
                                .formatted(RestorePlan.listed(others)));
            }
        }
        acls = current;
    }

    private void copyQuotas(Map<Quota, Double> current, boolean isDryRun) throws IOException {
        if (!isDryRun && !current.equals(quotas)) {
            Map<Quota, Double> own = target.quotas();
            Set<Quota> all = new LinkedHashSet<>(current.keySet());
            all.addAll(quotas.keySet());
            for (Quota quota : all) {
                Double value = current.get(quota);
                boolean hasChanged =
                        !Objects.equals(value, quotas.get(quota))
                                && !Objects.equals(value, own.get(quota));
                String why = hasChanged ? target.set(quota, value) : null;
                if (why != null) {
                    notes.add("The quota %s is not copied: %s".formatted(quota, why));
                }
            }
        }
        quotas = current;
    }
}
