package io.taffrail.cli;

import io.taffrail.cli.command.ClientSecurity;
import io.taffrail.cli.command.CommandConfig;
import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.DeletionOptions;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.Profile;
import io.taffrail.cli.command.Profiles;
import io.taffrail.plan.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code taffrail profile create|use|list|show|delete}. */
@Command(
        name = "profile",
        description = "Save the addresses and credentials of clusters, and switch between them.")
final class ProfileCommand {

    /** Any other setting may be a secret. */
    private static final Pattern SHOWN =
            Pattern.compile(
                    "bootstrap\\.servers|taffrail\\.(http|connect)|security\\.protocol|sasl\\.mechanism|ssl\\.\\w+\\.(location|type)");

    private final Profiles profiles;

    ProfileCommand() {
        this(Profiles.ofUser());
    }

    ProfileCommand(Profiles profiles) {
        this.profiles = profiles;
    }

    /** The options of {@code create} that become settings. */
    static final class Connection {
        @Option(
                names = {"-b", "--brokers"},
                paramLabel = "HOST:PORT",
                description = "Bootstrap servers.")
        private @Nullable String brokers;

        @Option(names = "--http", paramLabel = "URL", description = "The HTTP URL of a gateway.")
        private @Nullable String http;

        @Option(
                names = "--connect",
                paramLabel = "URL",
                description = "The URL of a Kafka Connect worker.")
        private @Nullable String connect;

        @Option(
                names = "--user",
                paramLabel = "NAME",
                description =
                        "Authenticate as this user, with SCRAM-SHA-512. The password is read from a prompt or from standard input.")
        private @Nullable String user;

        @Option(
                names = "--tls",
                description =
                        "Connect to the brokers with TLS (default: with --ca-file or an https URL).")
        private boolean hasTls;

        @Option(
                names = "--ca-file",
                paramLabel = "FILE",
                description = "A PEM file with the certificates to trust.")
        private @Nullable Path caFile;

        Properties settings() {
            CommandConfig given = CommandConfig.current();
            Properties settings = given.isFromOption() ? given.settings() : new Properties();
            if (brokers != null) {
                settings.put(Profile.BROKERS, brokers);
            }
            putUrl(settings, Profile.HTTP, "--http", http);
            putUrl(settings, Profile.CONNECT, "--connect", connect);
            if (settings.getProperty(Profile.BROKERS, "").isBlank() && http == null) {
                throw new CommandFailure(
                        "A profile requires an address. Specify -b, --http, or a --command-config file with bootstrap.servers.");
            }
            boolean impliesTls =
                    settings.getProperty("security.protocol", "").isEmpty()
                            && http != null
                            && http.startsWith("https:");
            ClientSecurity.addTo(settings, user, hasTls || impliesTls, caFile, "--ca-file");
            // A profile is used from any directory.
            settings.replaceAll((name, value) ->
                    name.toString().endsWith("store.location")
                            ? Path.of(value.toString()).toAbsolutePath().normalize().toString()
                            : value);
            return settings;
        }

        private static void putUrl(
                Properties settings, String name, String option, @Nullable String url) {
            if (url == null) {
                return;
            }
            if (!url.matches("https?://[^\\s@/]+(/\\S*)?")) {
                throw new CommandFailure(
                        "The value of "
                                + option
                                + " is invalid. Use http://HOST:PORT or https://HOST:PORT, without credentials.");
            }
            settings.put(name, url);
        }
    }

    @Command(
            name = "create",
            description =
                    "Create a profile. With --command-config, it contains a copy of that file's settings.",
            mixinStandardHelpOptions = true)
    int create(
            @Mixin Output output,
            @Mixin Connection connection,
            @Option(names = "--replace", description = "Replace a profile with the same name.")
                    boolean replaces,
            @Parameters(paramLabel = "NAME", description = "The profile name.") String name)
            throws IOException {
        if (Files.exists(profiles.file(name)) && !replaces) {
            throw new CommandFailure(
                    "Profile " + name + " already exists. Add --replace to replace it.");
        }
        profiles.save(new Profile(name, connection.settings()));
        output.print(
                Output.object("profile", name, "created", true),
                "created profile %s: select it with `taffrail profile use %1$s`".formatted(name));
        return 0;
    }

    @Command(
            name = "use",
            description = "Select the profile for commands that specify no cluster.",
            mixinStandardHelpOptions = true)
    int use(
            @Mixin Output output,
            @Option(names = "--none", description = "Use no profile.") boolean isNone,
            @Parameters(paramLabel = "NAME", arity = "0..1", description = "The profile name.")
                    @Nullable String name)
            throws IOException {
        if (isNone == (name != null)) {
            throw new CommandFailure("Specify either a profile name or --none.");
        }
        profiles.use(name == null ? null : profiles.get(name).name());
        output.print(
                Output.object("profile", name),
                name == null ? "using no profile" : "using profile " + name);
        Stream.of("TAFFRAIL_PROFILE", "TAFFRAIL_BROKERS", "TAFFRAIL_HTTP", "TAFFRAIL_CONFIG")
                .filter(variable -> name != null && System.getenv(variable) != null)
                .forEach(variable ->
                        System.err.println(
                                "warning: "
                                        + variable
                                        + " is set, and takes precedence over the profile."));
        return 0;
    }

    @Command(name = "list", description = "List profiles.", mixinStandardHelpOptions = true)
    int list(@Mixin Output output) throws IOException {
        output.list(
                profiles.names().stream().map(this::summary).toList(),
                summary -> summary,
                Output.fields("profile", "current", "brokers", "http", "user"));
        return 0;
    }

    private JsonNode summary(String name) {
        Profile profile = profiles.get(name);
        return JsonMapper.shared()
                .createObjectNode()
                .put("profile", name)
                .put("current", profiles.current().equals(Optional.of(name)))
                .put("brokers", profile.properties().getProperty(Profile.BROKERS))
                .put("http", profile.properties().getProperty(Profile.HTTP))
                .put("user", CommandConfig.of(profile).user().orElse(null));
    }

    @Command(
            name = "show",
            description = "Show a profile's settings, without its secrets.",
            mixinStandardHelpOptions = true)
    int show(
            @Mixin Output output,
            @Parameters(
                            paramLabel = "NAME",
                            arity = "0..1",
                            description = "The profile name (default: the selected profile).")
                    @Nullable String name) {
        Profile profile =
                profiles.get(
                        Optional.ofNullable(name)
                                .or(profiles::current)
                                .orElseThrow(() ->
                                        new CommandFailure(
                                                "No profile is selected. Specify a name from `taffrail profile list`.")));
        Map<String, @Nullable Object> shown =
                Output.object(
                        "profile",
                        profile.name(),
                        "file",
                        profiles.file(profile.name()).toString());
        CommandConfig.of(profile).user().ifPresent(user -> shown.put("user", user));
        for (String setting : new TreeSet<>(profile.properties().stringPropertyNames())) {
            shown.putIfAbsent(
                    setting,
                    SHOWN.matcher(setting).matches()
                            ? profile.properties().getProperty(setting)
                            : "(hidden)");
        }
        output.print(shown, Output.linesOf(shown));
        return 0;
    }

    @Command(
            name = "delete",
            description =
                    "Delete a profile and its stored credentials. The cluster is not changed.",
            mixinStandardHelpOptions = true)
    int delete(
            @Mixin Output output,
            @Mixin DeletionOptions planned,
            @Parameters(paramLabel = "NAME", description = "The profile name.") String name)
            throws IOException {
        profiles.requireExisting(name);
        if (planned.confirm(Plan.of("delete_profile", "profile", name))) {
            profiles.delete(name);
        }
        output.print(
                planned.json(Output.object("profile", name, "dry_run", planned.isDryRun())),
                (planned.isDryRun() ? "would delete" : "deleted") + " profile " + name);
        return 0;
    }
}
