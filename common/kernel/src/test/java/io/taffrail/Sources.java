package io.taffrail;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The Java files of all modules, for rules that concern the whole project. */
final class Sources {

    static final Path ROOT = Path.of("..", "..").toAbsolutePath().normalize();

    private static final Set<String> MADE_BY_BUILDS = Set.of("target", "node_modules", "data");

    /** Small standalone projects, which follow the conventions of their readers. */
    private static final Path EXAMPLES = ROOT.resolve("examples");

    private Sources() {}

    /**
     * @param folder {@code src/main/java} or {@code src/test/java}
     */
    static List<Path> in(String directory) {
        List<Path> found = new ArrayList<>();
        try {
            Files.walkFileTree(
                    ROOT,
                    new SimpleFileVisitor<>() {
                        @Override
                        public FileVisitResult preVisitDirectory(
                                Path directory, BasicFileAttributes attributes) {
                            String name = directory.getFileName().toString();
                            return MADE_BY_BUILDS.contains(name)
                                            || name.startsWith(".")
                                            || directory.equals(EXAMPLES)
                                    ? FileVisitResult.SKIP_SUBTREE
                                    : FileVisitResult.CONTINUE;
                        }

                        @Override
                        public FileVisitResult visitFile(
                                Path file, BasicFileAttributes attributes) {
                            String path = file.toString();
                            if (path.endsWith(".java") && path.contains("/" + directory + "/")) {
                                found.add(file);
                            }
                            return FileVisitResult.CONTINUE;
                        }
                    });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return found;
    }

    static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
