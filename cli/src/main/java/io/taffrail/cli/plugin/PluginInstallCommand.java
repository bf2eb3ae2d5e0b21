package io.taffrail.cli.plugin;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.Units;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code taffrail connector install}. Unlike its siblings, it does not contact a worker. */
@Command(
        name = "install",
        description =
                "Install plugins for the Kafka Connect workers on this machine. Without arguments, list the catalogue.",
        mixinStandardHelpOptions = true)
public final class PluginInstallCommand implements Callable<Integer> {

    private static final String MAVEN_CENTRAL = "https://repo.maven.apache.org/maven2";
    private static final Duration SILENCE_MAX = Duration.ofSeconds(60);

    @Mixin private Output output = new Output();

    @Parameters(
            paramLabel = "PLUGIN",
            split = ",",
            description =
                    "A name from the catalogue, a plugin's zip, tar or jar file, or such a file's URL#sha256=HEX.")
    private List<String> plugins = new ArrayList<>();

    // The launcher sets the property, and passes the same directory to a worker.
    @Option(
            names = "--directory",
            paramLabel = "DIR",
            description =
                    "Install into DIR/plugins (default: $TAFFRAIL_CONNECT_HOME, or ~/.local/share/taffrail; data in a source checkout).")
    private Path directory = Path.of(System.getProperty("taffrail.connect.home", "data"));

    @Option(
            names = "--repository",
            paramLabel = "URL|DIR",
            description =
                    "The Maven repository with the catalogue's files (default: $MVNW_REPOURL, or Maven Central).")
    private String repository = System.getenv().getOrDefault("MVNW_REPOURL", "");

    @Option(names = "--dry-run", description = "Show what would be installed, and change nothing.")
    private boolean isDryRun;

    @Option(names = "--before-start", hidden = true, description = "Do not suggest a restart.")
    private boolean isBeforeStart;

    /**
     * @param licenses null if they are unknown
     */
    private record Request(Installable files, @Nullable String licenses) {}

    @Override
    public Integer call() throws IOException {
        var home = new ConnectHome(directory);
        if (plugins.isEmpty()) {
            list(home);
            return 0;
        }
        // All arguments are checked before the first download.
        List<Request> requests = new ArrayList<>();
        for (String plugin : plugins) {
            Optional<Catalogue> entry = Catalogue.find(plugin.strip());
            requests.add(
                    entry.isPresent()
                            ? new Request(jars(entry.get()), entry.get().licenses())
                            : new Request(PluginArchive.parse(plugin.strip()), null));
        }
        Map<Path, Installable> byLocation = new HashMap<>();
        for (Request each : requests) {
            Installable other = byLocation.put(each.files().location(), each.files());
            if (other != null && !other.equals(each.files())) {
                throw new CommandFailure(
                        "Two plugins would be installed in %s. Rename one of the files."
                                .formatted(home.directoryOf(other)));
            }
        }

        boolean hasChanged = false;
        for (Request request : requests) {
            hasChanged |= install(request, home);
        }
        if (hasChanged && !isBeforeStart) {
            output.note(
                    "A worker loads plugins when it starts. Start or restart it: taffrail connect");
        }
        return 0;
    }

    private PinnedJars jars(Catalogue entry) {
        return entry.in(repository.isBlank() ? MAVEN_CENTRAL : repository);
    }

    /** Returns whether it has changed anything. */
    private boolean install(Request request, ConnectHome home) throws IOException {
        Path target = home.directoryOf(request.files());
        String name = String.valueOf(target.getFileName());
        boolean isMissing = !home.has(request.files());
        Optional<Path> replaced = Optional.empty();
        if (isMissing && !isDryRun) {
            try (var downloads = new Downloads(new ProxyVariables(System.getenv()), SILENCE_MAX)) {
                replaced = home.install(request.files(), downloads);
            }
        }
        String action = isDryRun ? "would install " : "installed ";
        output.print(
                Output.object(
                        "name",
                        name,
                        "directory",
                        target.toString(),
                        "licenses",
                        request.licenses(),
                        "changed",
                        isMissing,
                        "replaced",
                        replaced.map(Path::toString).orElse(null),
                        "dry_run",
                        isDryRun),
                (isMissing ? action + name : name + " is already installed") + " in " + target);
        if (isMissing && request.licenses() != null) {
            output.note("  license: " + request.licenses());
        }
        replaced.ifPresent(path -> output.note("  moved the previous files to " + path));
        return isMissing && !isDryRun;
    }

    private void list(ConnectHome home) throws IOException {
        Set<Catalogue> installed = EnumSet.noneOf(Catalogue.class);
        for (Catalogue entry : Catalogue.values()) {
            if (home.has(jars(entry))) {
                installed.add(entry);
            }
        }
        output.list(
                List.of(Catalogue.values()),
                each ->
                        Output.object(
                                "name", each.label(),
                                "version", jars(each).version(),
                                "size_bytes", jars(each).sizeBytes(),
                                "installed", installed.contains(each),
                                "description", each.description(),
                                "licenses", each.licenses()),
                List.of(
                        Output.column("NAME", Catalogue::label),
                        Output.column("VERSION", each -> jars(each).version()),
                        Output.column("SIZE", each -> Units.size(jars(each).sizeBytes())),
                        Output.column("INSTALLED", each -> installed.contains(each) ? "yes" : "no"),
                        Output.column("DESCRIPTION", Catalogue::description),
                        Output.column("LICENSE", Catalogue::licenses)));
    }
}
