package io.taffrail.systemtest.stored;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.systemtest.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A data directory that an earlier build wrote, with the {@link Contents} that this build returned
 * for it just before it ended.
 *
 * @param level the build's highest level of {@code taffrail.rules}
 */
record Sample(int level, Shape shape, Ending ending) {

    private static final Path DIRECTORY = Path.of("src", "test", "resources", "stored");

    /** The last commit of each level, from level 1. */
    private static final List<String> COMMITS =
            List.of(
                    "fbaed9c12",
                    "ae0960ab2",
                    "9c4f6d6ad",
                    "87370cc14",
                    "75973ff8e",
                    "c048d9a03",
                    "d7ade5f42",
                    "997256d7e",
                    "3fbc9f948",
                    "860c0160c",
                    "c599038f9");

    enum Shape {
        /** One {@code taffrail up}. */
        NODE,
        /** Three controllers, three brokers and a gateway of {@code taffrail cluster up}. */
        SEPARATE,
        /** Three nodes of {@code taffrail up --join}. */
        JOINED
    }

    enum Ending {
        STOPPED,
        KILLED
    }

    static Stream<Sample> ofNodes() {
        return Stream.iterate(1, level -> level <= COMMITS.size(), level -> level + 1)
                .flatMap(level -> both(level, Shape.NODE));
    }

    static Stream<Sample> ofClusters() {
        return Stream.concat(both(5, Shape.SEPARATE), both(10, Shape.JOINED));
    }

    private static Stream<Sample> both(int level, Shape shape) {
        return Stream.of(Ending.values()).map(ending -> new Sample(level, shape, ending));
    }

    String commit() {
        return COMMITS.get(level - 1);
    }

    boolean isStored() {
        return Files.exists(archive());
    }

    /** Leaves out the files that reserve disk space, logs, process ids and generated settings. */
    void store(Path directory, List<String> contents) throws IOException {
        Files.createDirectories(DIRECTORY);
        Files.write(directory.resolve("contents"), contents);
        tar(
                "--create",
                "--no-wildcards-match-slash",
                "--exclude=.reserve",
                "--exclude=node-*.log",
                "--exclude=./*/log",
                "--exclude=./*/pid",
                "--exclude=./*/node.properties",
                "--directory=" + directory,
                ".");
    }

    /** Returns the contents that the directory must have. */
    List<String> unpack(Path directory) throws IOException {
        tar("--extract", "--no-same-owner", "--directory=" + directory);
        return Files.readAllLines(directory.resolve("contents"));
    }

    private void tar(String... arguments) {
        Program tar =
                Program.run(
                        Stream.concat(
                                        Stream.of("tar", "--gzip", "--file=" + archive()),
                                        Stream.of(arguments))
                                .toArray(String[]::new));
        assertThat(tar.exitCode()).as(tar.output()).isZero();
    }

    private Path archive() {
        return DIRECTORY.resolve(this + ".tar.gz");
    }

    @Override
    public String toString() {
        return "level-%d-%s-%s".formatted(level, shape, ending).toLowerCase(Locale.ROOT);
    }
}
