package io.taffrail.cli.plugin;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Unpacks zip and tar files into regular files below one directory. */
final class Archives {

    private Archives() {}

    static void unpack(Path archive, Path directory) throws IOException {
        if (archive.toString().endsWith(".zip")) {
            unzip(archive, directory);
        } else {
            untar(archive, directory);
        }
        for (Path file : FileTrees.childrenFirst(directory)) {
            if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
                continue;
            }
            if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                throw new IOException(directory.relativize(file) + " is not a regular file");
            }
            // macOS stores the attributes of a.jar as ._a.jar, which a worker would try to load.
            if (String.valueOf(file.getFileName()).startsWith("._")) {
                Files.delete(file);
            }
        }
    }

    private static void unzip(Path archive, Path directory) throws IOException {
        // The charset is for names that are not marked as UTF-8, and accepts any bytes.
        try (var zip = new ZipFile(archive.toFile(), StandardCharsets.ISO_8859_1)) {
            for (ZipEntry entry : zip.stream().toList()) {
                // Windows PowerShell writes backslashes.
                String name = entry.getName().replace('\\', '/');
                if (name.endsWith("/")) {
                    continue;
                }
                Path file = directory.resolve(name).normalize();
                if (!file.startsWith(directory)) {
                    throw new IOException(name + " is outside the plugin's directory");
                }
                Files.createDirectories(Objects.requireNonNull(file.getParent()));
                // ZipFile does not verify checksums.
                try (var in = new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
                    Files.copy(in, file, StandardCopyOption.REPLACE_EXISTING);
                    if (in.getChecksum().getValue() != entry.getCrc()) {
                        throw new IOException(name + " is corrupt");
                    }
                }
            }
        }
    }

    /** The system's tar detects compression, and keeps entries within the directory. */
    private static void untar(Path archive, Path directory) throws IOException {
        // With -o, root does not restore the owners.
        Process tar =
                new ProcessBuilder("tar", "-xof", archive.toString(), "-C", directory.toString())
                        .redirectErrorStream(true)
                        .start();
        String output = new String(tar.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (tar.onExit().join().exitValue() != 0) {
            throw new IOException(output.strip().lines().findFirst().orElse("tar failed"));
        }
    }
}
