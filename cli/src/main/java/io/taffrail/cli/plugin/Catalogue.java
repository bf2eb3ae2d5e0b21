package io.taffrail.cli.plugin;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What can be installed by name. {@code tools/pin-connect} resolves each entry into a resource that
 * lists its jars, so that an installation needs no dependency resolver.
 */
enum Catalogue {
    POSTGRES("Debezium source for PostgreSQL", "BSD, MIT"),
    MYSQL("Debezium source for MySQL", "BSD, GPL-2.0 with FOSS exception"),
    JDBC("Debezium JDBC sink", "BSD, MIT, LGPL-2.1, EPL-2.0, GPL-2.0 with FOSS exception"),
    ICEBERG("Apache Iceberg sink", "BSD, MIT, EPL-2.0, CDDL"),
    WORKER("Kafka Connect itself", "BSD, MIT, EPL-2.0, CDDL");

    private final String description;
    private final String libraryLicenses;

    Catalogue(String description, String libraryLicenses) {
        this.description = description;
        this.libraryLicenses = libraryLicenses;
    }

    static Optional<Catalogue> find(String name) {
        return Stream.of(values()).filter(each -> each.label().equals(name)).findFirst();
    }

    static String labels() {
        return Stream.of(values()).map(Catalogue::label).collect(Collectors.joining(", "));
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    String description() {
        return description;
    }

    String licenses() {
        return "Apache-2.0; libraries: " + libraryLicenses;
    }

    /**
     * @param repository the URL or directory of a Maven repository
     */
    PinnedJars in(String repository) {
        try (InputStream list =
                Objects.requireNonNull(Catalogue.class.getResourceAsStream(label() + ".txt"))) {
            return new PinnedJars(
                    this == WORKER ? Path.of(label()) : ConnectHome.PLUGINS.resolve(label()),
                    repository,
                    new String(list.readAllBytes(), StandardCharsets.UTF_8)
                            .lines()
                            .filter(line -> !line.startsWith("#"))
                            .map(line -> line.split(" ", 3))
                            .map(words ->
                                    new PinnedJars.Jar(
                                            words[0], Long.parseLong(words[1]), words[2]))
                            .toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
