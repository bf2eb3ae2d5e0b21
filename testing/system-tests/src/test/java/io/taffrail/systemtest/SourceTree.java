package io.taffrail.systemtest;

import java.nio.file.Path;

/** The files of the repository. Maven runs these tests in their module's directory. */
public final class SourceTree {

    public static final Path ROOT = Path.of("..", "..").toAbsolutePath().normalize();
    public static final Path LAUNCHER = resolve("taffrail");

    private SourceTree() {}

    public static Path resolve(String first, String... more) {
        return ROOT.resolve(Path.of(first, more));
    }
}
