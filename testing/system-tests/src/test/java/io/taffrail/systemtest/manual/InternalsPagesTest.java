package io.taffrail.systemtest.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.systemtest.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The classes and members that the contributors' pages cite exist in the code. */
@Tag("slow")
class InternalsPagesTest {

    private static final Pattern CITED =
            Pattern.compile("`([A-Z]\\w*[a-z]\\w*)(?:[.#](\\w+))?(?:\\(\\))?`");
    private static final Pattern NOT_CODE = Pattern.compile("//.*|/\\*[^/][\\s\\S]*?\\*/");
    private static final Pattern WORD = Pattern.compile("\\w+");

    /** The words of all code, which include the library classes and the headers that it uses. */
    private final Set<String> words = new HashSet<>();

    private final Map<String, Set<String>> wordsByFile = new HashMap<>();

    @Test
    void everyCitedNameExists() throws IOException {
        readSources(SourceTree.ROOT);
        List<String> missing = new ArrayList<>();
        try (Stream<Path> internals = Files.list(SourceTree.resolve("docs/internals"))) {
            Stream<Path> others =
                    Stream.of("CONTRIBUTING.md", "docs/decisions/0047-a-mirror-is-a-client.md")
                            .map(SourceTree::resolve);
            for (Path page : Stream.concat(internals, others).toList()) {
                CITED.matcher(Files.readString(page))
                        .results()
                        .filter(name -> !exists(name.group(1), name.group(2)))
                        .forEach(name -> missing.add(page.getFileName() + ": " + name.group()));
            }
        }

        assertThat(missing).isEmpty();
    }

    private boolean exists(String type, String member) {
        return words.contains(type)
                && (member == null || wordsByFile.getOrDefault(type, words).contains(member));
    }

    private void readSources(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path entry : entries.toList()) {
                String name = entry.getFileName().toString();
                if (Files.isDirectory(entry)
                        && !name.matches("\\..*|target|node_modules|data|dist")) {
                    readSources(entry);
                } else if (name.matches(".*\\.(java|tsx?)")) {
                    List<String> found =
                            WORD.matcher(NOT_CODE.matcher(Files.readString(entry)).replaceAll(""))
                                    .results()
                                    .map(MatchResult::group)
                                    .toList();
                    words.addAll(found);
                    wordsByFile
                            .computeIfAbsent(name.replaceFirst("\\..*", ""), _ -> new HashSet<>())
                            .addAll(found);
                }
            }
        }
    }
}
