package io.taffrail.cli;

import io.taffrail.cli.command.Cluster;
import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.Futures;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.Permissions;
import io.taffrail.cli.command.Planned;
import io.taffrail.plan.Plan;
import java.io.Console;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
import picocli.CommandLine.Parameters;

/** {@code taffrail user list|set-password|delete}: who can sign in, at whatever door. */
@Command(name = "user", description = "List users, set their passwords, and delete them.")
final class UserCommand {

    /** What Kafka's own tool uses. */
    private static final int ITERATIONS = 8192;

    private static final List<ScramMechanism> MECHANISMS =
            List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512);

    @Command(
            name = "list",
            description = "List the users that have a password.",
            mixinStandardHelpOptions = true)
    int list(@Mixin Cluster on, @Mixin Output as) throws ExecutionException, InterruptedException {
        try (Admin admin = on.admin()) {
            var users = new TreeMap<>(admin.describeUserScramCredentials().all().get());
            if (as.isJson()) {
                Output.jsonLines(
                        System.out,
                        users.values().stream()
                                .map(user ->
                                        Map.of("user", user.name(), "mechanisms", mechanisms(user)))
                                .toList());
            } else {
                Output.table(
                        System.out,
                        List.of("USER", "PASSWORD FOR"),
                        users.values().stream()
                                .map(user ->
                                        List.of(user.name(), String.join(", ", mechanisms(user))))
                                .toList());
            }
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
            name = "set-password",
            description =
                    "Set a user's password, creating the user if necessary. The"
                            + " password is read from a prompt or from standard input, because"
                            + " other users can see command-line arguments.",
            mixinStandardHelpOptions = true)
    int setPassword(
            @Mixin Cluster on,
            @Mixin Output as,
            @Mixin Planned planned,
            @Parameters(paramLabel = "USER", description = "The user name.") String user)
            throws ExecutionException, InterruptedException, IOException {

        String password = password(user);
        var changes = new ArrayList<UserScramCredentialAlteration>();
        for (ScramMechanism mechanism : MECHANISMS) {
            changes.add(
                    new UserScramCredentialUpsertion(
                            user, new ScramCredentialInfo(mechanism, ITERATIONS), password));
        }
        return alter(
                on,
                as,
                planned,
                user,
                changes,
                "would get a new password",
                "has a new password for Kafka and HTTP clients");
    }

    private static String password(String user) throws IOException {
        Console console = System.console();
        String given;
        if (console != null && console.isTerminal()) {
            char[] typed = console.readPassword("Password for %s: ", user);
            char[] again = console.readPassword("Repeat the password: ");
            given = typed == null ? "" : new String(typed);
            if (again == null || !given.equals(new String(again))) {
                throw new CommandFailure("The passwords do not match. Nothing was changed.");
            }
        } else {
            given =
                    new String(System.in.readAllBytes(), StandardCharsets.UTF_8)
                            .replaceFirst("\\R\\z", "");
        }
        if (given.isEmpty()) {
            throw new CommandFailure(
                    "The password is empty. Enter one at the prompt, or pass it on standard input.");
        }
        return given;
    }

    @Command(
            name = "delete",
            description = "Delete a user's password. The user's ACLs remain until you remove them.",
            mixinStandardHelpOptions = true)
    int delete(
            @Mixin Cluster on,
            @Mixin Output as,
            @Mixin Planned planned,
            @Parameters(paramLabel = "USER", description = "The user name.") String user)
            throws ExecutionException, InterruptedException {

        List<UserScramCredentialAlteration> changes;
        try (Admin admin = on.admin()) {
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
        return alter(on, as, planned, user, changes, "would be deleted", "was deleted");
    }

    private static int alter(
            Cluster on,
            Output as,
            Planned planned,
            String user,
            List<UserScramCredentialAlteration> changes,
            String intended,
            String done)
            throws ExecutionException, InterruptedException {
        boolean dryRun = planned.isDryRun();
        try (Admin admin = on.admin()) {
            if (dryRun) {
                Permissions.requireOnCluster(admin, AclOperation.ALTER);
            }
            boolean exists =
                    Futures.get(admin.describeUserScramCredentials().users()).contains(user);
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
        if (as.isJson()) {
            Output.json(System.out, planned.json(Map.of("user", user, "dry_run", dryRun)));
        } else {
            System.out.println(user + " " + (dryRun ? intended : done));
        }
        return 0;
    }
}
