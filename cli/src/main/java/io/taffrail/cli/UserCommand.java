package io.taffrail.cli;

import static io.taffrail.cli.command.Output.column;

import io.taffrail.cli.command.CommandConfig;
import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.DeletionOptions;
import io.taffrail.cli.command.DryRunOptions;
import io.taffrail.cli.command.Futures;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.Permissions;
import io.taffrail.cli.command.TargetCluster;
import io.taffrail.cli.command.Terminal;
import io.taffrail.plan.Plan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.admin.UserScramCredentialsDescription;
import org.apache.kafka.common.acl.AclOperation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code taffrail user list|add|set-password|delete}. */
@Command(name = "user", description = "List, add and delete users, and set their passwords.")
final class UserCommand {

    /** The iteration count of Kafka's own tool. */
    private static final int ITERATIONS = 8192;

    private static final List<ScramMechanism> MECHANISMS =
            List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512);

    @Command(
            name = "list",
            description = "List the users that have a password.",
            mixinStandardHelpOptions = true)
    int list(@Mixin TargetCluster cluster, @Mixin Output output)
            throws ExecutionException, InterruptedException {
        try (Admin admin = cluster.admin()) {
            var users = new TreeMap<>(admin.describeUserScramCredentials().all().get());
            output.list(
                    users.values(),
                    user -> Map.of("user", user.name(), "mechanisms", mechanisms(user)),
                    List.of(
                            column("USER", user -> user.name()),
                            column("PASSWORD FOR", user -> String.join(", ", mechanisms(user)))));
        }
        return 0;
    }

    private static List<String> mechanisms(UserScramCredentialsDescription user) {
        return user.credentialInfos().stream()
                .map(ScramCredentialInfo::mechanism)
                .map(ScramMechanism::mechanismName)
                .sorted()
                .toList();
    }

    @Command(
            name = "add",
            description =
                    "Create a user. Fails if the user already has a password. The password is read from a prompt or from standard input.",
            mixinStandardHelpOptions = true)
    int add(
            @Mixin TargetCluster cluster,
            @Mixin Output output,
            @Mixin DryRunOptions planned,
            @Parameters(paramLabel = "USER", description = "The user name.") String user)
            throws ExecutionException, InterruptedException {
        return alter(
                cluster,
                output,
                planned,
                user,
                upsertions(user),
                "would be created",
                "was created",
                true);
    }

    @Command(
            name = "set-password",
            description =
                    "Set a user's password, creating the user if necessary. The"
                            + " password is read from a prompt or from standard input, because"
                            + " other users can see command-line arguments.",
            mixinStandardHelpOptions = true)
    int setPassword(
            @Mixin TargetCluster cluster,
            @Mixin Output output,
            @Mixin DryRunOptions planned,
            @Parameters(paramLabel = "USER", description = "The user name.") String user)
            throws ExecutionException, InterruptedException {
        return alter(
                cluster,
                output,
                planned,
                user,
                upsertions(user),
                "would get a new password",
                "has a new password for Kafka and HTTP clients",
                false);
    }

    private static List<UserScramCredentialAlteration> upsertions(String user) {
        String password = Terminal.password(user);
        var changes = new ArrayList<UserScramCredentialAlteration>();
        for (ScramMechanism mechanism : MECHANISMS) {
            changes.add(
                    new UserScramCredentialUpsertion(
                            user, new ScramCredentialInfo(mechanism, ITERATIONS), password));
        }
        return changes;
    }

    @Command(
            name = "delete",
            description = {
                "Delete a user and end all of the user's access.",
                "Revokes the password, API keys, tokens and dashboard sessions, and removes the group memberships and allow ACLs. Without a gateway, groups and ACLs remain."
            },
            mixinStandardHelpOptions = true)
    int delete(
            @Mixin TargetCluster cluster,
            @Mixin Output output,
            @Mixin DeletionOptions planned,
            @Option(
                            names = "--force",
                            description =
                                    "Delete the last administrator, or revoke the tokens of a user who is known only to an identity provider.")
                    boolean isForced,
            @Parameters(paramLabel = "USER", description = "The user name.") String user)
            throws ExecutionException, InterruptedException {
        Optional<GatewayClient> gateway = cluster.findGateway();
        if (gateway.isEmpty()) {
            return deletePassword(cluster, output, planned, isForced, user);
        }
        String path = "users/" + GatewayClient.encoded(user) + (isForced ? "?force=true" : "");
        try {
            gateway.get()
                    .send(planned, "DELETE", path, null)
                    .path("effects")
                    .forEach(each -> System.err.println(Output.text(each.path("text"))));
        } catch (CommandFailure e) {
            throw new CommandFailure(
                    String.valueOf(e.getMessage()).replace("force=true", "--force"));
        }
        return report(
                output,
                planned,
                user,
                planned.isDryRun()
                        ? "would be deleted, and all of the user's access would end"
                        : "was deleted, and all of the user's access has ended");
    }

    /**
     * Kafka's protocol does not reveal who is an administrator. But the caller is one, so only
     * deleting the caller can lock the caller out.
     */
    private static int deletePassword(
            TargetCluster cluster,
            Output output,
            DryRunOptions planned,
            boolean isForced,
            String user)
            throws ExecutionException, InterruptedException {
        if (!isForced && CommandConfig.current().user().equals(Optional.of(user))) {
            throw new CommandFailure(
                    "You are authenticated as %s, who may be the last administrator. Specify a gateway with --http to check that, or add --force."
                            .formatted(user));
        }
        List<UserScramCredentialAlteration> changes;
        try (Admin admin = cluster.admin()) {
            UserScramCredentialsDescription known =
                    admin.describeUserScramCredentials().all().get().get(user);
            if (known == null) {
                throw new CommandFailure(
                        "User %s does not exist. List the users with `taffrail user list`."
                                .formatted(user));
            }
            changes =
                    known.credentialInfos().stream()
                            .<UserScramCredentialAlteration>map(
                                    info -> new UserScramCredentialDeletion(user, info.mechanism()))
                            .toList();
        }
        System.err.println(
                "No gateway was found, so the user's ACLs and group memberships remain. To remove them, run the command with --http.");
        return alter(
                cluster, output, planned, user, changes, "would be deleted", "was deleted", false);
    }

    private static int alter(
            TargetCluster cluster,
            Output output,
            DryRunOptions planned,
            String user,
            List<UserScramCredentialAlteration> changes,
            String intended,
            String done,
            boolean mustBeNew)
            throws ExecutionException, InterruptedException {
        boolean dryRun = planned.isDryRun();
        try (Admin admin = cluster.admin()) {
            if (dryRun) {
                Permissions.requireOnCluster(admin, AclOperation.ALTER);
            }
            boolean exists =
                    Futures.get(admin.describeUserScramCredentials().users()).contains(user);
            if (exists && mustBeNew) {
                throw new CommandFailure(
                        "User %s already exists. Change the password with `taffrail user set-password`."
                                .formatted(user));
            }
            if (planned.confirm(
                    Plan.of(
                            changes.getFirst() instanceof UserScramCredentialDeletion
                                    ? "delete_user"
                                    : "set_password",
                            "user_name",
                            user,
                            "exists",
                            exists))) {
                admin.alterUserScramCredentials(changes).all().get();
            }
        }
        return report(output, planned, user, dryRun ? intended : done);
    }

    private static int report(Output output, DryRunOptions planned, String user, String result) {
        output.print(
                planned.json(Map.of("user", user, "dry_run", planned.isDryRun())),
                user + " " + result);
        return 0;
    }
}
