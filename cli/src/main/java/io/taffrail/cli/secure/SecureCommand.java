package io.taffrail.cli.secure;

import io.taffrail.certificate.NodeCertificate;
import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.Output;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Generates certificates and an initial administrator. From the next start with that directory, all
 * clients must authenticate.
 */
@Command(
        name = "secure",
        description = {
            "Generate certificates and an initial administrator for a node.",
            "From the next `taffrail up` with that data directory, all connections use"
                    + " TLS and all clients must authenticate."
        })
public final class SecureCommand implements Callable<Integer> {

    @Option(
            names = "--data",
            paramLabel = "DIR",
            defaultValue = "data",
            description = "The node's data directory (default: ${DEFAULT-VALUE}).")
    private Path data = Path.of("data");

    @Option(
            names = "--admin",
            paramLabel = "NAME",
            description =
                    "The name of the initial super user (default: admin). With --reset-password, the user whose password is reset (default: the initial super user).")
    private @Nullable String adminOption;

    @Option(
            names = "--reset-password",
            description =
                    "Generate a new password for the administrator of a secured directory. It takes effect when the node next starts.")
    private boolean isReset;

    @Option(
            names = "--renew",
            description =
                    "Issue a new certificate for a secured directory, with the same CA and names, and those of --host.")
    private boolean isRenewal;

    @Option(
            names = "--host",
            paramLabel = "NAME",
            description =
                    "A host name or IP address to add to the certificate, which always"
                            + " includes localhost and this machine's name. Repeatable.")
    private List<String> hosts = new ArrayList<>();

    @Option(names = "--dry-run", description = "Validate the options without writing any files.")
    private boolean dryRun;

    @Mixin private Output output = new Output();

    @Override
    public Integer call() throws IOException, InterruptedException {
        var directory = new SecuredDirectory(data.toAbsolutePath().normalize());
        if (isRenewal) {
            renew(directory);
            return 0;
        }
        String admin =
                adminOption != null
                        ? adminOption
                        : isReset ? directory.passwordReset().firstUser() : "admin";
        if (!admin.matches("[A-Za-z0-9._@-]{1,100}")) {
            throw new CommandFailure(
                    ("--admin '%s' is not a valid user name. Use up to 100 letters,"
                                    + " digits and . _ @ -")
                            .formatted(admin));
        }
        if (isReset) {
            resetPassword(directory, admin);
            return 0;
        }
        directory.requireUnsecured();
        List<String> names = HostNames.of(hosts);
        if (dryRun) {
            printPlan(admin, names);
            return 0;
        }
        String password = SecretGenerator.password();
        // Stage the files first, because a partial set would prevent the node from starting.
        Path staging = directory.createStagingDirectory();
        try {
            directory.write(staging, NodeCertificate.make(staging, names), admin, password);
            directory.finish(staging);
        } finally {
            if (Files.exists(staging)) {
                SecuredDirectory.delete(staging);
            }
        }
        output.print(
                Map.of(
                        "user",
                        admin,
                        "password",
                        password,
                        "clients",
                        directory.clientConfig().toString()),
                directory.instructions(admin, password, names.getFirst()).stripTrailing());
        return 0;
    }

    private void renew(SecuredDirectory directory) throws IOException, InterruptedException {
        if (isReset || adminOption != null) {
            throw new CommandFailure(
                    "--renew changes only the certificate. Remove --admin and --reset-password.");
        }
        List<String> names = directory.namesWith(HostNames.checked(hosts));
        if (!dryRun) {
            directory.renew(names);
        }
        output.print(
                Map.of("names", names, "dry_run", dryRun),
                "%s the certificate for %s"
                        .formatted(dryRun ? "would renew" : "renewed", String.join(", ", names)));
    }

    private void resetPassword(SecuredDirectory directory, String admin) throws IOException {
        if (!hosts.isEmpty()) {
            throw new CommandFailure(
                    "--reset-password does not change the certificate. Remove --host.");
        }
        PasswordReset reset = directory.passwordReset();
        if (dryRun) {
            output.print(
                    Map.of("user", admin, "dry_run", true), "would reset the password of " + admin);
            return;
        }
        String password = SecretGenerator.password();
        reset.request(admin, password);
        directory.updateClients(admin, password);
        output.print(
                Map.of("user", admin, "password", password),
                "user      %s%npassword  %s%n%nRestart the node to apply the new password."
                        .formatted(admin, password));
    }

    private void printPlan(String admin, List<String> names) {
        output.print(
                Map.of("user", admin, "names", names, "dry_run", true),
                "would secure %s, with the user %s and a certificate for %s"
                        .formatted(data, admin, String.join(", ", names)));
    }
}
