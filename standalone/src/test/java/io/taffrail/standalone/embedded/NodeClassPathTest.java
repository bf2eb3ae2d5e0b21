package io.taffrail.standalone.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeClassPathTest {

    @TempDir Path directory;

    @Test
    void severalProcessesUnpackAtOnce() throws Exception {
        Path jar = embedded("first");
        Callable<Path> unpack = () -> unpack(jar);

        try (ExecutorService processes = Executors.newFixedThreadPool(8)) {
            List<Future<Path>> directories =
                    processes.invokeAll(IntStream.range(0, 50).mapToObj(_ -> unpack).toList());
            for (Future<Path> directory : directories) {
                assertThat(directory.get()).isEqualTo(directories.getFirst().get());
            }
        }
        assertThat(unpack(jar))
                .isDirectoryContaining("glob:**/node.jar")
                .isDirectoryContaining("glob:**/library.jar");
        try (var files = Files.list(unpack(jar))) {
            assertThat(files).hasSize(2);
        }
    }

    @Test
    void aTruncatedOrDeletedFileIsUnpackedAgain() throws IOException {
        Path jar = embedded("first");
        Files.writeString(unpack(jar).resolve("node.jar"), "");
        Files.delete(unpack(jar).resolve("library.jar"));

        assertThat(unpack(jar).resolve("node.jar")).hasContent("first");
        assertThat(unpack(jar).resolve("library.jar")).exists();
    }

    @Test
    void eachBuildHasADirectoryUntilItIsNoLongerUsed() throws IOException {
        Path first = unpack(embedded("first"));
        Path second = unpack(embedded("second"));
        assertThat(second).isNotEqualTo(first);
        assertThat(first).exists();

        Instant longAgo = Instant.now().minus(Duration.ofDays(40));
        Files.setLastModifiedTime(first, FileTime.from(longAgo));
        unpack(embedded("third"));

        assertThat(first).doesNotExist();
        assertThat(second).exists();
    }

    private Path unpack(Path jar) throws IOException {
        try (var opened = new JarFile(jar.toFile())) {
            return NodeClassPath.unpack(opened, directory.resolve("cache"), Clock.systemUTC());
        }
    }

    private Path embedded(String node) throws IOException {
        Path jar = directory.resolve(node + "-embedded.jar");
        try (var out = new JarOutputStream(Files.newOutputStream(jar))) {
            add(out, "io/taffrail/standalone/embedded/EmbeddedCluster.class", "");
            add(out, "taffrail-node/library.jar", "library");
            add(out, "taffrail-node/node.jar", node);
        }
        return jar;
    }

    private static void add(JarOutputStream jar, String name, String content) throws IOException {
        jar.putNextEntry(new ZipEntry(name));
        jar.write(content.getBytes());
        jar.closeEntry();
    }
}
