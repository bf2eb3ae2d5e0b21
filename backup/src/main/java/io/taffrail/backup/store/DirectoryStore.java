package io.taffrail.backup.store;

import io.taffrail.backup.run.BackupException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/** Objects as files. A file is synced under a temporary name, and then renamed. */
public final class DirectoryStore implements ObjectStore {

    private static final int WRITE_BYTES = 1 << 20;

    private final Path root;

    public DirectoryStore(Path root) {
        this.root = root.normalize();
    }

    @Override
    public String url() {
        return "file://" + root;
    }

    @Override
    public void put(String key, byte[] bytes, int length) throws IOException {
        Path file = root.resolve(key);
        Path directory = Objects.requireNonNull(file.getParent());
        try {
            requireRoot();
            create(directory);
            // Only the owner can read such a file.
            Path temporary = Files.createTempFile(directory, file.getFileName() + ".", ".tmp");
            try {
                write(temporary, bytes, length);
                Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(temporary);
            }
            sync(directory);
        } catch (FileSystemException e) {
            throw described(e);
        }
    }

    private static void write(Path file, byte[] bytes, int length) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            // The JDK copies each write to a native buffer of its size.
            for (int at = 0; at < length; ) {
                at += channel.write(ByteBuffer.wrap(bytes, at, Math.min(WRITE_BYTES, length - at)));
            }
            channel.force(true);
        }
    }

    /**
     * Only the root itself is created, so that a missing mount is not mistaken for an empty one.
     */
    private void requireRoot() {
        Path parent = root.getParent();
        if (Files.exists(root)
                ? !Files.isDirectory(root)
                : parent != null && !Files.isDirectory(parent)) {
            throw new BackupException(
                    "%s is not a directory. Create or mount it.",
                    Files.exists(root) ? root : Objects.requireNonNull(parent));
        }
    }

    private synchronized void create(Path directory) throws IOException {
        Path parent = directory.getParent();
        if (parent != null && !Files.isDirectory(directory)) {
            create(parent);
            Files.createDirectories(directory);
            sync(parent);
        }
    }

    private static void sync(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory)) {
            channel.force(true);
        }
    }

    @Override
    public byte @Nullable [] get(String key) throws IOException {
        try {
            return Files.readAllBytes(root.resolve(key));
        } catch (NoSuchFileException e) {
            return null;
        } catch (FileSystemException e) {
            throw described(e);
        }
    }

    @Override
    public void list(String prefix, String after, ObjLongConsumer<String> visitor)
            throws IOException {
        requireRoot();

        Files.walkFileTree(
                root.resolve(prefix),
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                        visitor.accept(root.relativize(file).toString(), attributes.size());
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFileFailed(Path file, IOException e)
                            throws IOException {
                        if (e instanceof NoSuchFileException) {
                            return FileVisitResult.CONTINUE;
                        }
                        throw e instanceof FileSystemException failed ? described(failed) : e;
                    }
                });
    }

    @Override
    public void delete(String key) throws IOException {
        Path file = root.resolve(key);
        Path directory = Objects.requireNonNull(file.getParent());
        try {
            if (!Files.deleteIfExists(file)) {
                return;
            }
            if (root.equals(directory.getParent())) {
                // A manifest must not return after its objects have been deleted.
                sync(directory);
            } else {
                Files.deleteIfExists(directory);
            }
        } catch (DirectoryNotEmptyException e) {
            // The last object removes it.
        } catch (FileSystemException e) {
            throw described(e);
        }
    }

    private static IOException described(FileSystemException e) {
        if (e instanceof AccessDeniedException) {
            throw new BackupException(
                    "Cannot access %s: permission denied for user %s.",
                    e.getFile(), System.getProperty("user.name"));
        }
        return e;
    }
}
