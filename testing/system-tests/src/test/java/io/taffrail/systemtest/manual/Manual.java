package io.taffrail.systemtest.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.systemtest.SourceTree;
import io.taffrail.systemtest.http.ConsoleStep;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The pages of the manual that have {@code console} blocks, grouped by the node on which their
 * commands run. The pages of a group run in order, and each creates the topics that it uses.
 */
public enum Manual {
    HTTP(
            "guides/produce-http.md",
            "guides/uploads.md",
            "guides/consume-http.md",
            "guides/exactly-once.md",
            "guides/tables.md",
            "guides/websocket.md",
            "guides/consumer-groups.md",
            "guides/queues.md",
            "guides/delayed-delivery.md",
            "guides/rest-proxy.md",
            "reference/admin-api.md",
            "reference/dashboard-api.md",
            "tutorial.md",
            "guides/unread-records.md"),
    COMMANDS(
            "guides/topics.md",
            "guides/command-line.md",
            "guides/csv.md",
            "guides/receive-webhooks.md",
            "guides/keep-unread-records.md",
            "guides/sql.md",
            "guides/personal-data.md",
            "guides/operations.md",
            "guides/troubleshooting.md"),
    SCHEMAS("guides/schemas.md"),
    SECURITY(
            "guides/authentication.md",
            "guides/authorization.md",
            "guides/sizing.md",
            "guides/browsers.md"),
    PASSWORD_RESET("guides/security.md");

    static final Path DOCS = SourceTree.resolve("docs");

    /** A generated table follows a comment with its name. */
    private static final Pattern TABLE =
            Pattern.compile("(<!-- from the code: ([a-z ]+) -->\\n)(\\|.*\\n)*");

    private final List<String> pages;

    Manual(String... pages) {
        this.pages = List.of(pages);
    }

    List<Path> pages() {
        return pages.stream().map(DOCS::resolve).toList();
    }

    /** The commands of all pages of this group, in order. */
    public List<ConsoleStep> steps() {
        return pages().stream().flatMap(page -> ConsoleStep.of(read(page)).stream()).toList();
    }

    /**
     * Fails unless a page has exactly these generated tables, and writes the expected page to
     * {@code target}.
     *
     * @param page a path relative to {@code docs}
     */
    public static void assertTables(String page, Map<String, String> tables) throws IOException {
        String actual = read(DOCS.resolve(page));
        Map<String, String> unused = new HashMap<>(tables);
        String expected =
                TABLE.matcher(actual)
                        .replaceAll(table ->
                                Matcher.quoteReplacement(
                                        table.group(1) + unused.remove(table.group(2))));
        assertThat(unused.keySet()).as("tables that %s does not include", page).isEmpty();

        Path written = Path.of("target").resolve(Path.of(page).getFileName());
        Files.writeString(written, expected);
        assertThat(actual.equals(expected))
                .as(
                        "The page is out of date. Run: cp testing/system-tests/%s docs/%s",
                        written, page)
                .isTrue();
    }

    static String read(Path page) {
        try {
            return Files.readString(page);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
