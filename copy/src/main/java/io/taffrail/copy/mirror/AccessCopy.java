package io.taffrail.copy.mirror;

import io.taffrail.copy.Names;
import io.taffrail.copy.kafka.AccessControl;
import io.taffrail.copy.kafka.AccessControl.Acl;
import io.taffrail.copy.kafka.AccessControl.Quota;
import io.taffrail.copy.kafka.PublicCluster.Layout;
import io.taffrail.copy.run.CopyException;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Copies ACLs and quotas. It applies what has changed in the source since its last call, so the
 * target keeps those of its own. Once clients have moved, access belongs to the target's operators,
 * and nothing is copied. Used by one thread.
 */
final class AccessCopy {

    private final Clusters clusters;
    private final AccessControl source;
    private final AccessControl target;
    private final Notes notes;
    private Set<Acl> acls = Set.of();
    private Map<Quota, Double> quotas = Map.of();

    AccessCopy(Clusters clusters) {
        this.clusters = clusters;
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
                    if (haveClientsMoved()) {
                        return;
                    }
                    part("ACLs", "target", () -> copyAcls(current, isDryRun));
                });
        part(
                "Quotas",
                "source",
                () -> {
                    Map<Quota, Double> current = source.quotas();
                    if (haveClientsMoved()) {
                        return;
                    }
                    part("Quotas", "target", () -> copyQuotas(current, isDryRun));
                });
    }

    /** Called after the source is read, so that a revocation after a promotion is never copied. */
    private boolean haveClientsMoved() throws IOException {
        Layout layout = clusters.source().layout();
        Optional<MirroredTopic> promoted =
                MirroredTopic.allIn(clusters.router().refresh()).stream()
                        .filter(each -> each.isPromoted() && each.isFrom(layout))
                        .findFirst();
        promoted.ifPresent(topic ->
                notes.add(
                        "ACLs and quotas are no longer copied, because topic %s is promoted. Change them in both clusters."
                                .formatted(topic.name())));
        return promoted.isPresent();
    }

    /** A cluster may have no authorizer, or deny the request. */
    private void part(String what, String side, Tasks.Round round) throws IOException {
        try {
            round.run();
        } catch (CopyException e) {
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
        noteEffects(current);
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
                                .formatted(Names.listed(others)));
            }
        }
        acls = current;
    }

    /** The same ACLs can allow more in the target than in the source. */
    private void noteEffects(Set<Acl> current) {
        Set<String> groups = new TreeSet<>();
        Set<String> opened = new TreeSet<>();
        MetadataImage image = clusters.router().image();
        List<String> ownTopics =
                image.topics().stream()
                        .map(TopicImage::name)
                        .filter(name -> !TopicPlan.isInternal(name))
                        .filter(name ->
                                !image.configs(ConfigResource.topic(name))
                                        .containsKey(MirrorConfigs.SOURCE))
                        .toList();
        for (Acl acl : current) {
            if (acl.principal().startsWith(Principal.GROUP + ":")) {
                groups.add(acl.principal());
            }
            ownTopics.stream().filter(acl::allowsOnTopic).forEach(opened::add);
        }
        if (!groups.isEmpty()) {
            notes.add(
                    "ACLs name %s, whose members are not copied. Give the users the same groups in the target, or denials do not apply to them."
                            .formatted(Names.listed(groups)));
        }
        if (!opened.isEmpty()) {
            notes.add(
                    "The source's ACLs also grant access to these topics of the target: %s. To prevent that, use --without-acls."
                            .formatted(Names.listed(opened)));
        }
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
