package io.taffrail.deploy.packages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The parent POM has the version. Builds copy it, except into these files, which are edited
 * manually.
 */
class VersionTest {

    private static final Path TREE = Path.of("..").toAbsolutePath().normalize();

    static String version() throws IOException {
        return find("pom.xml", "<version>([^<]+)</version>");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    helm/taffrail/Chart.yaml | ^version: (.+)$
                    helm/taffrail/Chart.yaml | ^appVersion: "(.+)"$
                    deploy/image/Dockerfile  | image.version="(.+)"
                    deploy/connect/pom.xml   | <version>([^<]+)</version>
                    web-ui/package.json      | "version": "(.+)"
                    clients/typescript/package.json | "version": "(.+)"
                    web-ui/package-lock.json | "version": "(.+)"
                    docs/guides/install.md   | taffrail_(.+)_amd64.deb
                    docs/guides/install.md   | tar xf taffrail-(.+)-linux-
                    docs/guides/testing.md   | <groupId>io.taffrail</groupId>\\s*<artifactId>[^<]+</artifactId>\\s*<version>([^<]+)</version>
                    """)
    void theVersionIsThatOfTheParentPom(String file, String pattern) throws IOException {
        assertThat(find(file, pattern)).as("%s: %s", file, pattern).isEqualTo(version());
    }

    @Test
    void kafkaConnectHasTheTestedKafkaVersion() throws IOException {
        assertThat(find("deploy/connect/pom.xml", "<kafka.version>([^<]+)</kafka.version>"))
                .isEqualTo(
                        find(
                                "examples/connect/pom.xml",
                                "connect-runtime</artifactId><version>([^<]+)"))
                .isEqualTo(
                        find(
                                "docs/reference/kafka-compatibility.md",
                                "^\\| Kafka Connect, MirrorMaker 2 \\| (\\S+)"));
    }

    /** The first group of the first match. */
    private static String find(String file, String pattern) throws IOException {
        Matcher match =
                Pattern.compile(pattern, Pattern.MULTILINE)
                        .matcher(Files.readString(TREE.resolve(file)));
        assertThat(match.find()).as("%s has %s", file, pattern).isTrue();
        return match.group(1);
    }
}
