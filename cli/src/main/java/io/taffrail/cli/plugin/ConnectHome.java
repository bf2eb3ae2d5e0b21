package io.taffrail.cli.plugin;

import io.taffrail.cli.command.CommandFailure;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;

/**
 * The directory from which a worker loads its libraries and plugins. Files are written to {@code
 * .installing}, synced and then renamed, so a worker never sees part of a plugin. The next
 * installation deletes what a killed one has left there.
 */
record ConnectHome(Path directory) {

    static final Path PLUGINS = Path.of("plugins");

    ConnectHome {
        directory = directory.toAbsolutePath().normalize();
    }

    Path directoryOf(Installable files) {
        return directory.resolve(files.location());
    }

    /** Needs no permission to write. */
    boolean has(Installable files) throws IOException {
        return files.isInstalledIn(directoryOf(files));
    }

    /**
     * Waits for the installations of other processes.
     *
     * @return the new location of a directory that was replaced. It may have the user's own files,
     *     so it is never deleted.
     */
    Optional<Path> install(Installable files, Downloads downloads) throws IOException {
        Files.createDirectories(directory);
        if (files.location().startsWith(PLUGINS)) {
            requireUsablePlugins();
        }
        try (FileChannel lock =
                        FileChannel.open(
                                directory.resolve(".install.lock"),
                                StandardOpenOption.CREATE,
                                StandardOpenOption.WRITE);
                var _ = lock.lock()) {
            if (has(files)) {
                return Optional.empty();
            }
            Path staged = directory.resolve(".installing");
            FileTrees.delete(staged);
            try {
                files.writeTo(Files.createDirectory(staged), downloads);
                for (Path file : FileTrees.childrenFirst(staged)) {
                    shareAndSync(file);
                }
                if (!Files.exists(directory.resolve(PLUGINS))) {
                    shareAndSync(Files.createDirectory(directory.resolve(PLUGINS)));
                }
                Optional<Path> replaced = moveAside(directoryOf(files));
                Files.move(staged, directoryOf(files), StandardCopyOption.ATOMIC_MOVE);
                return replaced;
            } finally {
                FileTrees.delete(staged);
            }
        }
    }

    private void requireUsablePlugins() throws IOException {
        Path plugins = directory.resolve(PLUGINS);
        if (Files.exists(plugins)
                && (!Files.isWritable(plugins)
                        || !Files.getAttribute(plugins, "unix:dev")
                                .equals(Files.getAttribute(directory, "unix:dev")))) {
            throw new CommandFailure(
                    "%s must be writable, and on the same file system as its parent. Correct that, or set TAFFRAIL_CONNECT_HOME to another directory."
                            .formatted(plugins));
        }
    }

    /** A worker in a container runs as another user. */
    private static void shareAndSync(Path file) throws IOException {
        Files.setPosixFilePermissions(
                file,
                PosixFilePermissions.fromString(
                        Files.isDirectory(file) ? "rwxr-xr-x" : "rw-r--r--"));
        try (FileChannel channel = FileChannel.open(file)) {
            channel.force(true);
        }
    }

    private Optional<Path> moveAside(Path installed) throws IOException {
        if (!Files.exists(installed, LinkOption.NOFOLLOW_LINKS)) {
            return Optional.empty();
        }
        Path replaced = Files.createDirectories(directory.resolve("replaced"));
        for (int number = 1; ; number++) {
            Path target = replaced.resolve(installed.getFileName() + "-" + number);
            if (!Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
                return Optional.of(Files.move(installed, target, StandardCopyOption.ATOMIC_MOVE));
            }
        }
    }
}
