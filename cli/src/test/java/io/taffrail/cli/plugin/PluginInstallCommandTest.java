package io.taffrail.cli.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.cli.Captured;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command, with the catalogue and with local archives. */
class PluginInstallCommandTest {

    @TempDir Path files;
    @TempDir Path home;

    private byte[] jar;

    @BeforeEach
    void createJar() throws IOException {
        jar = Files.readAllBytes(zip("sink.jar", Map.of("Sink.class", new byte[1])));
    }

    private Path zip(String name, Map<String, byte[]> entries) throws IOException {
        try (var out = new ZipOutputStream(Files.newOutputStream(files.resolve(name)))) {
            for (var entry : entries.entrySet()) {
                out.putNextEntry(new ZipEntry(entry.getKey()));
                out.write(entry.getValue());
            }
        }
        return files.resolve(name);
    }

    private Path tar(String name, String entry) throws Exception {
        var tar = new ProcessBuilder("tar", name.endsWith("gz") ? "-czf" : "-cf", name, entry);
        assertThat(tar.directory(files.toFile()).start().waitFor()).isZero();
        return files.resolve(name);
    }

    private Captured install(Object... arguments) {
        return Captured.run(
                Stream.concat(
                                Stream.of(
                                        "connector",
                                        "install",
                                        "--directory",
                                        home,
                                        "--repository",
                                        files),
                                Stream.of(arguments))
                        .map(Object::toString)
                        .toArray(String[]::new));
    }

    private void assertRejected(Object plugin, String reason) {
        Captured run = install(plugin);
        assertThat(run.output()).contains(reason);
        assertThat(run.exitCode()).isOne();
        assertThat(home.toFile().list()).isSubsetOf(".install.lock");
    }

    @Test
    void listingAndADryRunChangeNothing() {
        assertThat(install().output())
                .containsPattern("iceberg +\\d[\\d.]+ .* MB +no .*Apache-2.0");
        assertThat(install("jdbc,mysql", "--dry-run").output())
                .contains("would install jdbc", "would install mysql", "GPL-2.0");
        assertThat(home).isEmptyDirectory();
    }

    @Test
    void eachKindOfArchiveBecomesOneDirectory() throws Exception {
        Path zip =
                zip("a 1.0.ZIP", Map.of("lib\\sink.jar", jar, "__MACOSX/._sink.jar", new byte[4]));

        Captured run =
                install(
                        zip,
                        tar("b.tar.gz", "sink.jar"),
                        tar("c.tar", "sink.jar"),
                        files.resolve("sink.jar"));

        assertThat(run.exitCode()).as(run.output()).isZero();
        for (String directory : List.of("a 1.0/lib", "b", "c", "sink")) {
            assertThat(home.resolve("plugins", directory, "sink.jar")).hasBinaryContent(jar);
        }
        assertThat(install(zip).output()).contains("already installed");
    }

    @Test
    void invalidInputInstallsNothing() throws Exception {
        Path valid = files.resolve("sink.jar");
        Files.createSymbolicLink(files.resolve("link.jar"), valid);

        assertRejected(valid + ",postgresql", "Use one of postgres, mysql");
        assertRejected(valid + "#sha256=" + "0".repeat(64), "has the SHA-256");
        assertRejected("https://example.invalid/sink.zip", "Append #sha256=");
        assertRejected(files.resolve("absent.zip"), "no such file");
        assertRejected(zip("sources.zip", Map.of("pom.xml", new byte[1])), "contains no jar");
        assertRejected(zip("outside.zip", Map.of("../sink.jar", jar)), "is outside");
        assertRejected(tar("link.tar", "link.jar"), "not a regular file");
        for (String name : List.of("page.zip", "page.tar.gz", "page.jar")) {
            assertRejected(
                    Files.writeString(files.resolve(name), "<html>"), "complete binary release");
        }
    }
}
