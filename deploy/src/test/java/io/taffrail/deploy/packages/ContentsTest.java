package io.taffrail.deploy.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.taffrail.deploy.containers.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of both packages, outside the source tree. */
@Tag("system")
@Tag("swarm")
@Tag("deployment")
class ContentsTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir Path root;

    private Path unpackArchive() throws Exception {
        Packages.run(Map.of(), "tar", "-xpf", Packages.archive().toString(), "-C", root.toString());
        return root.resolve("taffrail-" + VersionTest.version());
    }

    @Test
    void theArchiveIsComplete() throws Exception {
        Path home = unpackArchive();

        assertComplete(home, home.resolve("docs"));
    }

    @Test
    void theDebianPackageIsComplete() throws Exception {
        Packages.run(
                Map.of(), "dpkg-deb", "--extract", Packages.debian().toString(), root.toString());

        assertComplete(root.resolve("usr/share/taffrail"), root.resolve("usr/share/doc/taffrail"));
    }

    private void assertComplete(Path home, Path manual) throws IOException {
        assertThat(home.resolve("observability/prometheus/rules"))
                .isDirectoryContaining("glob:**.yml");
        assertThat(home.resolve("observability/grafana/dashboards"))
                .isDirectoryContaining("glob:**.json");
        assertThat(home.resolve("connect/worker")).isExecutable();
        assertThat(manual.resolve("OVERVIEW.md")).content().contains("## Quick start");
        try (Stream<Path> files = Files.walk(root).skip(1)) {
            for (Path file : files.filter(each -> !Files.isSymbolicLink(each)).toList()) {
                assertThat(
                                PosixFilePermissions.toString(
                                        Files.getPosixFilePermissions(
                                                file, LinkOption.NOFOLLOW_LINKS)))
                        .as("%s", file)
                        .isIn("rwxr-xr-x", Files.isDirectory(file) ? "" : "rw-r--r--");
            }
        }
        assertThat(PackagedManualTest.brokenLinks(root)).isEmpty();
    }

    @Test
    void prometheusScrapesOneNodeAndLoadsTheRules() throws Exception {
        assumeTrue(
                Shell.run(Map.of(), LIMIT, "prometheus", "--version").exitCode() == 0,
                "Missing program: prometheus");
        Path home = unpackArchive();
        Path config = home.resolve("observability/prometheus/one-node.yml");
        Path log = root.resolve("prometheus.log");
        try (var node = new InstalledNode(home.resolve("bin/taffrail"), root)) {
            Files.writeString(
                    config,
                    Files.readString(config)
                            .replace("127.0.0.1:8080", node.httpAddress())
                            .replace("10s", "1s"));
            Process prometheus =
                    new ProcessBuilder(
                                    "prometheus",
                                    "--config.file=" + config,
                                    "--storage.tsdb.path=" + root.resolve("tsdb"),
                                    "--web.listen-address=127.0.0.1:0")
                            .redirectErrorStream(true)
                            .redirectOutput(log.toFile())
                            .start();
            try {
                Matcher listening =
                        await().atMost(LIMIT)
                                .until(
                                        () ->
                                                Pattern.compile("Listening on.* address=(\\S+)\n")
                                                        .matcher(Files.readString(log)),
                                        Matcher::find);
                String api = "http://" + listening.group(1) + "/api/v1/";

                await().atMost(LIMIT)
                        .pollInterval(Duration.ofMillis(500))
                        .untilAsserted(() -> {
                            assertThat(get(api + "query?query=taffrail_controller_is_leader"))
                                    .contains("\"job\":\"taffrail\"", "\"1\"]");
                            assertThat(get(api + "rules"))
                                    .contains("TaffrailNoController")
                                    .doesNotContain(
                                            "\"health\":\"unknown\"",
                                            "\"health\":\"err\"",
                                            "\"state\":\"firing\"");
                        });
            } finally {
                prometheus.destroyForcibly().waitFor();
            }
        }
    }

    private static String get(String url) throws Exception {
        return Packages.run(Map.of(), "curl", "-sS", url);
    }
}
