package io.taffrail.cli;

import static io.taffrail.cli.command.Output.column;

import io.taffrail.cli.access.AclPreset;
import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.DeletionOptions;
import io.taffrail.cli.command.DryRunOptions;
import io.taffrail.cli.command.Futures;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.Permissions;
import io.taffrail.cli.command.TargetCluster;
import io.taffrail.plan.Plan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code taffrail acl list|add|remove}: manages ACLs. */
@Command(name = "acl", description = "List, add and remove ACLs.")
final class AclCommand {

    /** The arguments that specify ACLs, shared by add and remove. */
    static final class AclArguments {
        @Parameters(
                index = "0",
                paramLabel = "USER",
                description = "A user name, Group:NAME for a user group, or * for all users.")
        private String user = "";

        @Parameters(
                index = "1..*",
                arity = "1..*",
                paramLabel = "OPERATION|PRESET",
                description =
                        "read, write, create, delete, alter, describe, describe_configs,"
                                + " alter_configs, cluster_action, idempotent_write or all."
                                + " The presets are producer, consumer, queue, webhook, streams and operator.")
        private List<String> operations = new ArrayList<>();

        @Option(
                names = "--topic",
                paramLabel = "NAME",
                description = "A topic name, or * for all topics.")
        private @Nullable String topic;

        @Option(
                names = "--group",
                paramLabel = "NAME",
                description = "A group id, or * for all groups.")
        private @Nullable String group;

        @Option(
                names = "--transactional-id",
                paramLabel = "ID",
                description = "A transactional id, or * for all.")
        private @Nullable String transactionalId;

        @Option(
                names = "--application-id",
                paramLabel = "ID",
                description = "The application.id for the preset streams.")
        private @Nullable String applicationId;

        @Option(
                names = "--output-topic",
                paramLabel = "NAME",
                description = "The output topic for the preset streams.")
        private @Nullable String outputTopic;

        @Option(names = "--cluster", description = "The cluster resource.")
        private boolean isOnCluster;

        @Option(
                names = "--prefix",
                description = "Treat the topic, group or transactional id as a prefix.")
        private boolean isPrefix;

        @Option(
                names = "--host",
                paramLabel = "ADDRESS",
                defaultValue = "*",
                description =
                        "Only clients from this IP address or range, such as"
                                + " 10.0.0.0/8 (default: any host).")
        private String host = "*";

        @Option(
                names = "--deny",
                description =
                        "Deny the operations instead of allowing them. Deny takes precedence over allow.")
        private boolean isDenied;

        @Option(
                names = "--force",
                description = "Proceed even if you may lose ALTER on the cluster.")
        private boolean isForced;

        List<AclBinding> bindings() {
            List<AclPreset> presets =
                    operations.stream().flatMap(word -> AclPreset.named(word).stream()).toList();
            if (presets.isEmpty() && (applicationId != null || outputTopic != null)) {
                throw new CommandFailure(
                        "--application-id and --output-topic require the preset streams.");
            }
            return presets.isEmpty() ? ofOperations() : ofPresets(presets);
        }

        private List<AclBinding> ofPresets(List<AclPreset> presets) {
            if (presets.size() < operations.size() || isDenied || isOnCluster) {
                throw new CommandFailure(
                        "A preset cannot be combined with operations, --deny or --cluster. Use separate commands.");
            }
            var names = new LinkedHashMap<String, String>();
            BiConsumer<String, @Nullable String> use =
                    (option, name) -> {
                        if (name == null) {
                            return;
                        }
                        if (name.isEmpty()) {
                            throw new CommandFailure(option + " is empty. Specify a name.");
                        }
                        if (presets.stream().noneMatch(preset -> preset.accepts(option))) {
                            throw new CommandFailure(
                                    "%s does not apply to the preset %s. Remove it."
                                            .formatted(option, String.join(" or ", operations)));
                        }
                        names.put(option, name);
                    };
            use.accept("--topic", topic);
            use.accept("--group", group);
            use.accept("--transactional-id", transactionalId);
            use.accept("--application-id", applicationId);
            use.accept("--output-topic", outputTopic);
            PatternType pattern = isPrefix ? PatternType.PREFIXED : PatternType.LITERAL;
            return presets.stream()
                    .flatMap(preset -> preset.grants(names, pattern).stream())
                    .distinct()
                    .map(grant -> binding(grant.resource(), grant.operation()))
                    .toList();
        }

        private AclBinding binding(ResourcePattern resource, AclOperation operation) {
            return new AclBinding(
                    resource,
                    new AccessControlEntry(
                            user.contains(":") ? user : "User:" + user,
                            host,
                            operation,
                            isDenied ? AclPermissionType.DENY : AclPermissionType.ALLOW));
        }

        private List<AclBinding> ofOperations() {
            var resources = new ArrayList<ResourcePattern>();
            PatternType pattern = isPrefix ? PatternType.PREFIXED : PatternType.LITERAL;
            if (topic != null) {
                resources.add(new ResourcePattern(ResourceType.TOPIC, topic, pattern));
            }
            if (group != null) {
                resources.add(new ResourcePattern(ResourceType.GROUP, group, pattern));
            }
            if (transactionalId != null) {
                resources.add(
                        new ResourcePattern(
                                ResourceType.TRANSACTIONAL_ID, transactionalId, pattern));
            }
            if (isOnCluster) {
                resources.add(
                        new ResourcePattern(
                                ResourceType.CLUSTER, Resource.CLUSTER_NAME, PatternType.LITERAL));
            }
            if (resources.isEmpty()) {
                throw new CommandFailure(
                        "Specify a resource with --topic, --group, --transactional-id"
                                + " or --cluster.");
            }
            var bindings = new ArrayList<AclBinding>();
            for (ResourcePattern resource : resources) {
                for (String operation : operations) {
                    bindings.add(binding(resource, operation(operation)));
                }
            }
            return bindings;
        }

        private static AclOperation operation(String word) {
            AclOperation operation = AclOperation.fromString(word.toUpperCase(Locale.ROOT));
            if (operation.isUnknown() || operation == AclOperation.ANY) {
                throw new CommandFailure(
                        "Unknown operation '%s'. See `taffrail acl add --help`.".formatted(word));
            }
            return operation;
        }
    }

    @Command(name = "list", description = "List ACLs.", mixinStandardHelpOptions = true)
    int list(
            @Mixin TargetCluster cluster,
            @Mixin Output output,
            @Option(
                            names = "--user",
                            paramLabel = "NAME",
                            description = "Only the ACLs of this user or Group:NAME.")
                    @Nullable String user)
            throws ExecutionException, InterruptedException {
        try (Admin admin = cluster.admin()) {
            Collection<AclBinding> found =
                    admin.describeAcls(AclBindingFilter.ANY).values().get().stream()
                            .filter(acl -> user == null || AclChecks.isOf(acl, user))
                            .sorted(Comparator.comparing(AclBinding::toString))
                            .toList();
            print(output, found, new DryRunOptions());
        }
        return 0;
    }

    @Command(
            name = "add",
            description = {
                "Add ACLs that allow or deny operations for a user or user group.",
                "A preset adds all ACLs that a kind of client needs:",
                "  producer  --topic [--transactional-id]",
                "  consumer  --topic --group",
                "  streams   --application-id --topic [--output-topic]",
                "  operator  (can describe everything, but cannot read records)"
            },
            mixinStandardHelpOptions = true)
    int add(
            @Mixin TargetCluster cluster,
            @Mixin Output output,
            @Mixin AclArguments arguments,
            @Mixin DryRunOptions planned)
            throws ExecutionException, InterruptedException {
        List<AclBinding> bindings = arguments.bindings();
        bindings.forEach(AclChecks::requireEffective);
        if (!arguments.isForced) {
            AclChecks.requireNoLockout(bindings, AclPermissionType.DENY);
        }
        try (Admin admin = cluster.admin()) {
            if (planned.isDryRun()) {
                Permissions.requireOnCluster(admin, AclOperation.ALTER);
                // This fails if the cluster has no authorizer.
                found(admin, List.of());
            }
            if (planned.confirm(Plan.of("add_acls", "acls", bindings))) {
                Futures.forEach(bindings, admin.createAcls(bindings).values()::get, _ -> {});
            }
        }
        print(output, bindings, planned);
        return 0;
    }

    @Command(
            name = "remove",
            description = "Remove ACLs. Use the same arguments as for `acl add`.",
            mixinStandardHelpOptions = true)
    int remove(
            @Mixin TargetCluster cluster,
            @Mixin Output output,
            @Mixin AclArguments arguments,
            @Mixin DeletionOptions planned)
            throws ExecutionException, InterruptedException {
        try (Admin admin = cluster.admin()) {
            List<AclBindingFilter> filters =
                    arguments.bindings().stream().map(AclBinding::toFilter).toList();
            List<AclBinding> removed = found(admin, filters);
            if (removed.isEmpty()) {
                throw new CommandFailure(
                        "No ACL matches these arguments exactly. List the ACLs with"
                                + " `taffrail acl list`.");
            }
            if (!arguments.isForced) {
                AclChecks.requireNoLockout(removed, AclPermissionType.ALLOW);
            }
            if (planned.isDryRun()) {
                Permissions.requireOnCluster(admin, AclOperation.ALTER);
            }
            boolean isApplied = planned.confirm(Plan.of("delete_acls", "acls", removed));
            print(
                    output,
                    isApplied
                            ? admin.deleteAcls(removed.stream().map(AclBinding::toFilter).toList())
                                    .all()
                                    .get()
                            : removed,
                    planned);
        }
        return 0;
    }

    private static List<AclBinding> found(Admin admin, List<AclBindingFilter> filters)
            throws ExecutionException, InterruptedException {
        return admin.describeAcls(AclBindingFilter.ANY).values().get().stream()
                .filter(acl -> filters.stream().anyMatch(filter -> filter.matches(acl)))
                .sorted(Comparator.comparing(AclBinding::toString))
                .toList();
    }

    private static void print(Output output, Collection<AclBinding> acls, DryRunOptions planned) {
        output.list(
                acls,
                each -> planned.json(json(each)),
                List.of(
                        column("USER", acl -> acl.entry().principal().replaceFirst("^User:", "")),
                        column(
                                "MAY",
                                acl ->
                                        acl.entry().permissionType() == AclPermissionType.ALLOW
                                                ? "yes"
                                                : "no"),
                        column("OPERATION", acl -> word(acl.entry().operation())),
                        column("RESOURCE", acl -> resource(acl.pattern())),
                        column("FROM", acl -> acl.entry().host())));
    }

    private static String resource(ResourcePattern pattern) {
        boolean isPrefix = pattern.patternType() == PatternType.PREFIXED;
        return pattern.resourceType() == ResourceType.CLUSTER
                ? "the cluster"
                : word(pattern.resourceType()) + " " + pattern.name() + (isPrefix ? "…" : "");
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private static Map<String, Object> json(AclBinding acl) {
        var json = new LinkedHashMap<String, Object>();
        json.put("principal", acl.entry().principal());
        json.put("host", acl.entry().host());
        json.put("operation", acl.entry().operation().name());
        json.put("permission", acl.entry().permissionType().name());
        json.put("resource_type", acl.pattern().resourceType().name());
        json.put("resource_name", acl.pattern().name());
        json.put("pattern_type", acl.pattern().patternType().name());
        return json;
    }
}
