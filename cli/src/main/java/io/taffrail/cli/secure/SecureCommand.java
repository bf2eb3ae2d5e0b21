package io.taffrail.cli.secure;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.Output;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Makes certificates and a first administrator; the next start with the folder asks everybody. */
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
            defaultValue = "admin",
            description = "The name of the initial super user (default: ${DEFAULT-VALUE}).")
    private String admin = "admin";

    @Option(
            names = "--host",
            paramLabel = "NAME",
            description =
                    "A host name or IP address to add to the certificate, which always"
                            + " includes localhost and this machine's name. Repeatable.")
    private List<String> hosts = new ArrayList<>();

    @Option(names = "--dry-run", description = "Validate the options without writing any files.")
    private boolean dryRun;

    @Mixin private Output as = new Output();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (!admin.matches("[A-Za-z0-9._@-]{1,100}")) {
            throw new CommandFailure(
                    ("--admin '%s' is not a valid user name. Use up to 100 letters,"
                                    + " digits and . _ @ -")
                            .formatted(admin));
        }
        var folder = new SecuredFolder(data.toAbsolutePath().normalize());
        folder.requireUnsecured();
        List<String> names = HostNames.of(hosts);
        if (dryRun) {
            tellPlan(names);
            return 0;
        }
        String password = Secrets.password();
        // In the end or not at all: half of it would keep the node from starting.
        Path unfinished = folder.beginAnew();
        try {
            folder.write(unfinished, NodeCertificate.make(unfinished, names), admin, password);
            folder.finish(unfinished);
        } finally {
            if (Files.exists(unfinished)) {
                SecuredFolder.delete(unfinished);
            }
        }
        if (as.isJson()) {
            Output.json(
                    System.out,
                    Map.of(
                            "user", admin,
                            "password", password,
                            "clients", folder.forClients().toString()));
        } else {
            System.out.print(folder.instructions(admin, password, names.getFirst()));
        }
        return 0;
    }

    private void tellPlan(List<String> names) {
        if (as.isJson()) {
            Output.json(System.out, Map.of("user", admin, "names", names, "dry_run", true));
        } else {
            System.out.printf(
                    "would secure %s, with the user %s and a certificate for %s%n",
                    data, admin, String.join(", ", names));
        }
    }
}
