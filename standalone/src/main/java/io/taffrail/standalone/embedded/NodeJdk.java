package io.taffrail.standalone.embedded;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/** Finds the JDK that runs the node. The JDK of the tests may be older. */
final class NodeJdk {

    private static final int REQUIRED = 25;
    private static final String VARIABLE = "TAFFRAIL_JAVA_HOME";

    private NodeJdk() {}

    /**
     * @throws IllegalStateException if there is none, with the remedy
     */
    static Path home() {
        return home(System.getenv(VARIABLE), Path.of(System.getProperty("java.home")));
    }

    /**
     * @param chosen the home directory that the user has set, or null
     */
    static Path home(@Nullable String chosen, Path ofTests) {
        if (chosen != null && !chosen.isBlank()) {
            Path home = Path.of(chosen);
            if (version(home) < REQUIRED) {
                throw new IllegalStateException(
                        "%s=%s is not a JDK %d or later: set it to the home directory of one"
                                .formatted(VARIABLE, chosen, REQUIRED));
            }
            return home;
        }
        int version = version(ofTests);
        if (version < REQUIRED) {
            throw new IllegalStateException(
                    ("it requires JDK %d or later, but the tests run on Java %d (%s): use a newer JDK, or set %s"
                                    + " to the home directory of one")
                            .formatted(REQUIRED, version, ofTests, VARIABLE));
        }
        return ofTests;
    }

    /** The version in the JDK's release file; 0 if there is no such file. */
    private static int version(Path home) {
        var release = new Properties();
        try (Reader file = Files.newBufferedReader(home.resolve("release"))) {
            release.load(file);
        } catch (IOException e) {
            return 0;
        }
        String version = release.getProperty("JAVA_VERSION", "0").replace("\"", "");
        return Runtime.Version.parse(version).feature();
    }
}
