package io.taffrail.cli.connector;

import io.taffrail.cli.command.CommandFailure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The plugins that a worker has found in its folders. */
record InstalledPlugins(List<Plugin> plugins) {

    private static final String SUFFIX = "Connector";

    /** How much two names must have in common to be mistaken for each other. */
    private static final double LIKENESS_MIN = 0.4;

    /**
     * @param name the whole name of the class
     * @param type such as source, sink, converter
     */
    record Plugin(String name, String type, String version) {

        private String simpleName() {
            return name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf('$')) + 1);
        }

        /** A worker also knows it without its package, and without the word Connector. */
        boolean isCalled(String given) {
            String simple = simpleName();
            return given.equals(name)
                    || given.equals(simple)
                    || simple.endsWith(SUFFIX) && (given + SUFFIX).equals(simple);
        }
    }

    /**
     * @param hasAll also converters, transforms and the like
     */
    static InstalledPlugins of(ConnectClient connect, boolean hasAll) throws InterruptedException {
        List<Plugin> plugins = new ArrayList<>();
        for (JsonNode each : connect.get("/connector-plugins?connectorsOnly=" + !hasAll)) {
            plugins.add(
                    new Plugin(
                            each.path("class").asString(""),
                            each.path("type").asString("-"),
                            each.path("version").asString("-")));
        }
        plugins.sort(Comparator.comparing(Plugin::type).thenComparing(Plugin::name));
        return new InstalledPlugins(List.copyOf(plugins));
    }

    /**
     * @param given null where the settings name no class
     * @throws CommandFailure when no connector is called so
     */
    void require(@Nullable String given) {
        String remedy = "List the installed connectors with `taffrail connector plugins`.";
        if (given == null || given.isBlank()) {
            throw new CommandFailure("connector.class is required. " + remedy);
        }
        if (plugins.stream().noneMatch(each -> each.isCalled(given))) {
            String nearest =
                    plugins.stream()
                            .filter(each -> likeness(each, given) >= LIKENESS_MIN)
                            .max(Comparator.comparingDouble(each -> likeness(each, given)))
                            .map(each -> " Did you mean " + each.name() + "?")
                            .orElse("");
            throw new CommandFailure(
                    "The connector %s is not installed.%s %s".formatted(given, nearest, remedy));
        }
    }

    /** From 0 to 1: the pairs of letters that both have. */
    private static double likeness(Plugin plugin, String given) {
        Set<String> known = pairs(plugin.simpleName());
        Set<String> meant = pairs(given.substring(given.lastIndexOf('.') + 1));
        long common = known.stream().filter(meant::contains).count();
        return 2.0 * common / Math.max(1, known.size() + meant.size());
    }

    private static Set<String> pairs(String name) {
        String letters = name.toLowerCase(Locale.ROOT);
        return IntStream.range(1, letters.length())
                .mapToObj(end -> letters.substring(end - 1, end + 1))
                .collect(Collectors.toSet());
    }
}
