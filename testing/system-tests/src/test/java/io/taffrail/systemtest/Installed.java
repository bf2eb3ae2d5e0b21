package io.taffrail.systemtest;

import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The programs that {@code ./test} has found. Without it, Debian's paths apply. */
public final class Installed {

    public static final String PYTHON = path("PYTHON", "/usr/bin/python3");
    public static final String KAFKA_GO_PATH = path("KAFKA_GO_PATH", "/usr/share/gocode");

    private Installed() {}

    public static void assumeChromium() {
        assumeTrue(
                Files.isExecutable(Path.of(path("CHROMIUM", "/usr/bin/chromium"))),
                "Missing program: Chromium. Install it, or set CHROMIUM to its path.");
    }

    public static String nginx() {
        String nginx = path("NGINX", "/usr/sbin/nginx");
        assumeTrue(
                Files.isExecutable(Path.of(nginx)),
                "Missing program: nginx. Install it, or set NGINX to its path.");
        return nginx;
    }

    /** Searches PATH, and the directory of Debian's servers. */
    public static String program(String name) {
        return Stream.of((System.getenv("PATH") + ":/usr/sbin").split(":"))
                .map(directory -> Path.of(directory, name))
                .filter(Files::isExecutable)
                .map(Path::toString)
                .findFirst()
                .orElseGet(() -> abort("Missing program: " + name + ". Add it to PATH."));
    }

    private static String path(String variable, String onDebian) {
        return System.getenv().getOrDefault(variable, onDebian);
    }
}
