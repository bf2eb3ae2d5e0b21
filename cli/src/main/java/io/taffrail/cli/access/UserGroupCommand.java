package io.taffrail.cli.access;

import static io.taffrail.cli.command.Output.column;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.DeletionOptions;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code taffrail user-group list|add|remove}. */
@Command(
        name = "user-group",
        description = "Manage groups of users, which ACLs name as Group:NAME.")
public final class UserGroupCommand {

    @Command(
            name = "list",
            description =
                    "List user groups and their members. Groups from token claims are not listed.",
            mixinStandardHelpOptions = true)
    int list(@Mixin TargetCluster cluster, @Mixin Output output) throws InterruptedException {
        List<JsonNode> groups = Listings.get(cluster.gateway(), "user-groups");
        output.list(
                groups,
                group -> Listings.fields(group, List.of("group_name", "members")),
                List.of(
                        column("GROUP", group -> Listings.cell(group, "group_name")),
                        column(
                                "MEMBERS",
                                group ->
                                        group.path("members")
                                                .valueStream()
                                                .map(member -> Listings.cell(member.asString("")))
                                                .collect(Collectors.joining(", ")))));
        return 0;
    }

    @Command(
            name = "add",
            description = "Add users to a group. A group exists while it has members.",
            mixinStandardHelpOptions = true)
    int add(
            @Mixin TargetCluster cluster,
            @Mixin Output output,
            @Parameters(index = "0", paramLabel = "GROUP", description = "The group name.")
                    String group,
            @Parameters(
                            index = "1..*",
                            arity = "1..*",
                            paramLabel = "USER",
                            description = "The user names.")
                    List<String> users)
            throws InterruptedException {
        GatewayClient gateway = cluster.gateway();
        String clusterPath = gateway.clusterPath();
        for (String user : users) {
            String member = clusterPath + "/" + path(group, user);
            gateway.send("PUT", member + "?dry_run=true", null)
                    .path("effects")
                    .forEach(each ->
                            System.err.println("Warning: " + Output.text(each.path("text"))));
            gateway.send("PUT", member, null);
            output.print(
                    Map.of("group_name", name(group), "user_name", user),
                    "added " + user + " to " + name(group));
        }
        return 0;
    }

    @Command(
            name = "remove",
            description = "Remove a user from a group.",
            mixinStandardHelpOptions = true)
    int remove(
            @Mixin TargetCluster cluster,
            @Mixin Output output,
            @Mixin DeletionOptions planned,
            @Option(
                            names = "--force",
                            description =
                                    "Remove the user even if no administrator with a password remains.")
                    boolean isForced,
            @Parameters(index = "0", paramLabel = "GROUP", description = "The group name.")
                    String group,
            @Parameters(index = "1", paramLabel = "USER", description = "The user name.")
                    String user)
            throws InterruptedException {
        try {
            cluster.gateway()
                    .send(
                            planned,
                            "DELETE",
                            path(group, user) + (isForced ? "?force=true" : ""),
                            null);
        } catch (CommandFailure e) {
            throw new CommandFailure(
                    String.valueOf(e.getMessage()).replace("force=true", "--force"));
        }
        boolean dryRun = planned.isDryRun();
        output.print(
                planned.json(
                        Map.of("group_name", name(group), "user_name", user, "dry_run", dryRun)),
                (dryRun ? "would remove " : "removed ") + user + " from " + name(group));
        return 0;
    }

    private static String path(String group, String user) {
        return "user-groups/"
                + GatewayClient.encoded(name(group))
                + "/members/"
                + GatewayClient.encoded(user);
    }

    /** Also accepts the form that ACLs use. */
    private static String name(String group) {
        return group.replaceFirst("^Group:", "");
    }
}
