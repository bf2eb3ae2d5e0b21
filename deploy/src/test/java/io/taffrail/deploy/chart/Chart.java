package io.taffrail.deploy.chart;

import com.marcnuri.helm.Helm;
import com.marcnuri.helm.InstallCommand;
import com.marcnuri.helm.TemplateCommand;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/** The chart as Helm itself renders it, for the release {@code t} in the namespace {@code here}. */
record Chart(List<Manifest> manifests) {

    static final Path HOME = Path.of("..", "helm", "taffrail").toAbsolutePath().normalize();
    static final Path SMALL = HOME.resolve("ci/small-values.yaml");
    static final Path EVERYTHING = HOME.resolve("ci/everything-values.yaml");

    static Chart byDefault() {
        return parse(command().call());
    }

    static Chart with(Path values) {
        return parse(command().withValuesFile(values).call());
    }

    /** The library's default version is older than the chart requires. */
    private static final String KUBERNETES = "1.32.0";

    /** Renders the chart with one value overridden. */
    static Chart set(String name, Object value) {
        return set(Map.of(name, value));
    }

    /** Renders the chart with some values overridden. */
    static Chart set(Map<String, ?> values) {
        TemplateCommand command = command();
        values.forEach(command::set);
        return parse(command.call());
    }

    /**
     * The manifests that `helm test` runs. The library does not render hooks, so a copy of the
     * chart in the directory has them as plain manifests, with {@code hook} instead of {@code
     * helm.sh/hook}.
     */
    static Chart hooks(Path directory) throws IOException {
        return hooks(directory, Map.of());
    }

    /** As above, with some values overridden. */
    static Chart hooks(Path directory, Map<String, ?> values) throws IOException {
        try (Stream<Path> files = Files.walk(HOME, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = directory.resolve(HOME.relativize(file).toString());
                Files.createDirectories(copy.getParent());
                Files.writeString(copy, Files.readString(file).replace("helm.sh/hook", "hook"));
            }
        }
        TemplateCommand command =
                new Helm(directory)
                        .template()
                        .withName("t")
                        .withNamespace("here")
                        .withKubeVersion(KUBERNETES);
        values.forEach(command::set);
        return parse(command.call());
    }

    /** The notes that Helm prints after an installation. */
    static String notes(Path values) {
        InstallCommand install = new Helm(HOME).install().withName("t").withNamespace("here");
        return install.withKubeVersion(KUBERNETES)
                .clientOnly()
                .dryRun()
                .withValuesFile(values)
                .call()
                .getOutput();
    }

    private static TemplateCommand command() {
        return new Helm(HOME)
                .template()
                .withName("t")
                .withNamespace("here")
                .withKubeVersion(KUBERNETES);
    }

    private static Chart parse(String yaml) {
        Iterable<Object> documents =
                new Yaml(new SafeConstructor(new LoaderOptions())).loadAll(yaml);
        return new Chart(
                StreamSupport.stream(documents.spliterator(), false)
                        .filter(Objects::nonNull)
                        .map(document -> new Manifest((Map<?, ?>) document))
                        .toList());
    }

    Manifest get(String kind, String name) {
        return manifests.stream()
                .filter(each -> each.kind().equals(kind) && each.name().equals(name))
                .findFirst()
                .orElseThrow(
                        () -> new AssertionError("no " + kind + " " + name + " among " + names()));
    }

    /** Each manifest as {@code Kind/name}. */
    List<String> names() {
        return manifests.stream().map(each -> each.kind() + "/" + each.name()).toList();
    }

    List<Manifest> ofKind(String... kinds) {
        return manifests.stream().filter(each -> List.of(kinds).contains(each.kind())).toList();
    }

    /** The workloads of the three services. */
    List<Manifest> workloads() {
        return ofKind("StatefulSet", "Deployment").stream()
                .filter(each -> !each.component().equals("connect"))
                .toList();
    }
}
