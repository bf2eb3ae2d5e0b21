package io.taffrail.standalone.embedded;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import io.taffrail.standalone.TemporaryDirectory;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;

/**
 * The jars of the node. The embedded jar contains them as files, and the first test that uses it
 * unpacks them into the user's cache directory. Several processes may do so concurrently.
 */
final class NodeClassPath {

    private static final String PACKED = "taffrail-node/";
    private static final String DIRECTORY_PREFIX = "node-";
    private static final Duration KEPT_UNUSED = Duration.ofDays(30);

    private NodeClassPath() {}

    /**
     * The options of the JVM that runs the node.
     *
     * @param fallback the directory for the jars if there is no writable cache directory
     */
    static List<String> options(Path fallback, Clock clock) throws IOException {
        Path code = ownCode();
        if (Files.isRegularFile(code)) {
            try (var jar = new JarFile(code.toFile())) {
                if (!packed(jar).isEmpty()) {
                    return options(jar, cache(), fallback, clock);
                }
            }
        }
        // In Taffrail's own build, where nothing is packed yet.
        return List.of("-cp", System.getProperty("java.class.path"));
    }

    private static List<String> options(JarFile jar, Path cache, Path fallback, Clock clock)
            throws IOException {
        // The home directory of a user who has none is "?".
        if (cache.isAbsolute()) {
            try {
                Path directory = unpack(jar, cache, clock);
                return List.of(
                        "-cp",
                        directory + File.separator + "*",
                        // The JVM archives the loaded classes there when it exits, which halves the
                        // next startup time.
                        "-XX:+AutoCreateSharedArchive",
                        "-XX:SharedArchiveFile=" + directory.resolve("classes.jsa"),
                        "-Xlog:cds*=off",
                        "-Xlog:aot*=off");
            } catch (IOException e) {
                // Fall back to this process's directory, at the cost of unpacking every time.
            }
        }
        return List.of("-cp", unpack(jar, fallback, clock) + File.separator + "*");
    }

    private static Path ownCode() {
        try {
            return Path.of(
                    NodeClassPath.class
                            .getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException("the directory of the embedded cluster has no path", e);
        }
    }

    private static Path cache() {
        String chosen = System.getenv("XDG_CACHE_HOME");
        return chosen == null || chosen.isBlank()
                ? Path.of(System.getProperty("user.home"), ".cache", "taffrail")
                : Path.of(chosen, "taffrail");
    }

    /** Returns the directory with the jars of this build. */
    static Path unpack(JarFile jar, Path parent, Clock clock) throws IOException {
        List<JarEntry> packed = packed(jar);
        Path directory = parent.resolve(DIRECTORY_PREFIX + build(packed));
        if (!Files.exists(directory)) {
            Files.createDirectories(directory);
            deleteUnused(parent, clock);
        }
        for (JarEntry entry : packed) {
            Path file = directory.resolve(entry.getName().substring(PACKED.length()));
            // Unpack a file again if it was deleted, or truncated by a full disk.
            if (!Files.exists(file) || Files.size(file) != entry.getSize()) {
                unpack(jar, entry, file);
            }
        }
        Files.setLastModifiedTime(directory, FileTime.from(clock.instant()));
        return directory;
    }

    /** Each build has a directory of 120 MB, and nothing else deletes those of old builds. */
    private static void deleteUnused(Path parent, Clock clock) throws IOException {
        Instant unusedSince = clock.instant().minus(KEPT_UNUSED);
        try (DirectoryStream<Path> directories =
                Files.newDirectoryStream(parent, DIRECTORY_PREFIX + "*")) {
            for (Path directory : directories) {
                if (Files.getLastModifiedTime(directory).toInstant().isBefore(unusedSince)) {
                    new TemporaryDirectory(directory).close();
                }
            }
        }
    }

    private static List<JarEntry> packed(JarFile jar) {
        return jar.stream()
                .filter(entry -> entry.getName().startsWith(PACKED) && !entry.isDirectory())
                .toList();
    }

    /** No other process sees an incomplete file. */
    private static void unpack(JarFile jar, JarEntry entry, Path file) throws IOException {
        Path partial = Files.createTempFile(file.getParent(), "partial", ".tmp");
        try (InputStream content = jar.getInputStream(entry)) {
            Files.copy(content, partial, REPLACE_EXISTING);
            Files.move(partial, file, ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    /** A hash that differs between builds, even of the same version. */
    private static String build(List<JarEntry> packed) {
        int hash = 0;
        for (JarEntry entry : packed) {
            hash = 31 * hash + entry.getName().hashCode();
            hash = 31 * hash + Long.hashCode(entry.getCrc());
        }
        return Integer.toHexString(hash);
    }
}
