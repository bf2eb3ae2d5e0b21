package io.taffrail.systemtest.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.systemtest.SourceTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class DocumentationLinksTest {

    private static final Path DOCS = SourceTree.resolve("docs");
    private static final Set<String> GENERATED =
            Set.of(".git", "target", "node_modules", "data", "dist");

    private static final Pattern CODE_BLOCK = Pattern.compile("(?s)```.*?```");
    private static final Pattern LINK = Pattern.compile("]\\((?![a-z]+:)([^)\\s]+)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");
    private static final Pattern PAGE_PATH =
            Pattern.compile("(?<![\\w-])docs/[\\w/-]+\\.md(#[\\w-]+)?");

    /** Only packages have this page: it is a copy of the README. */
    private static final String PACKAGED = "docs/OVERVIEW.md";

    private static final List<Path> FILES = new ArrayList<>();

    @BeforeAll
    static void findFiles() throws IOException {
        Files.walkFileTree(
                SourceTree.ROOT,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes of) {
                        return !path.equals(SourceTree.ROOT)
                                        && GENERATED.contains("" + path.getFileName())
                                ? FileVisitResult.SKIP_SUBTREE
                                : FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFile(Path path, BasicFileAttributes of) {
                        if (of.isRegularFile()) {
                            FILES.add(path);
                        }
                        return FileVisitResult.CONTINUE;
                    }
                });
    }

    @Test
    void everyRelativeLinkLeadsToAFileAndAHeading() {
        Stream<String> broken =
                pages().flatMap(page ->
                        links(page)
                                .filter(link -> !exists(page, link))
                                .map(link -> SourceTree.ROOT.relativize(page) + ": " + link));

        assertThat(broken).isEmpty();
    }

    @Test
    void everyReferencedPageExists() throws IOException {
        List<String> missing = new ArrayList<>();
        for (Path file : FILES) {
            PAGE_PATH
                    .matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                    .results()
                    .map(found -> found.group())
                    .filter(page -> !page.equals(PACKAGED))
                    .filter(page -> !exists(SourceTree.resolve("README.md"), page))
                    .forEach(page -> missing.add(SourceTree.ROOT.relativize(file) + ": " + page));
        }

        assertThat(missing).isEmpty();
    }

    @Test
    void onlyTheUpgradeGuideNamesAFeatureLevelOrAnEarlierRelease() throws IOException {
        var history =
                Pattern.compile(
                        "(?i)\\blevels? \\d|(?<![\\d.])0\\.[1-4]\\.0(?![\\d.]\\d|/)|earlier releases?");
        List<String> found = new ArrayList<>();
        for (Path page : pages().toList()) {
            boolean isForUsers =
                    page.startsWith(DOCS.resolve("guides"))
                            || page.startsWith(DOCS.resolve("reference"));
            if (isForUsers && !page.endsWith("upgrade.md")) {
                history.matcher(Files.readString(page))
                        .results()
                        .forEach(each -> found.add(DOCS.relativize(page) + ": " + each.group()));
            }
        }

        assertThat(found).isEmpty();
    }

    @Test
    void theIndexesListEveryPage() {
        List<Path> listed =
                Stream.of("README.md", "internals/README.md", "decisions/README.md")
                        .map(DOCS::resolve)
                        .flatMap(index ->
                                Stream.concat(
                                        Stream.of(index),
                                        links(index).map(link -> target(index, link))))
                        .toList();

        assertThat(pages().filter(page -> page.startsWith(DOCS) && !listed.contains(page)))
                .isEmpty();
    }

    @Test
    void everyPageWithConsoleBlocksIsRunByATest() {
        List<Path> run =
                Stream.of(Manual.values())
                        .flatMap(group -> group.pages().stream())
                        .map(page -> page.toAbsolutePath().normalize())
                        .toList();

        assertThat(
                        pages().filter(page -> page.startsWith(DOCS))
                                .filter(page -> Manual.read(page).contains("```console")))
                .containsExactlyInAnyOrderElementsOf(run);
    }

    @Test
    void everyGuideHasAtMost1200Words() {
        assertThat(pages().filter(page -> page.startsWith(DOCS.resolve("guides"))))
                .isNotEmpty()
                .allSatisfy(page ->
                        assertThat(Manual.read(page).strip().split("\\s+").length)
                                .as("the words of %s", SourceTree.ROOT.relativize(page))
                                .isLessThanOrEqualTo(1_200));
    }

    private static Stream<Path> pages() {
        return FILES.stream().filter(file -> file.toString().endsWith(".md"));
    }

    private static Stream<String> links(Path page) {
        return LINK.matcher(prose(page)).results().map(link -> link.group(1));
    }

    private static String prose(Path page) {
        return CODE_BLOCK.matcher(Manual.read(page)).replaceAll("");
    }

    private static Path target(Path page, String link) {
        String file = link.split("#", 2)[0];
        return file.isEmpty() ? page : page.resolveSibling(file).normalize();
    }

    private static boolean exists(Path page, String link) {
        Path target = target(page, link);
        String[] parts = link.split("#", 2);
        return Files.exists(target)
                && (parts.length == 1 || anchors(target).anyMatch(parts[1]::equals));
    }

    /** The anchors that GitHub derives from the headings. */
    private static Stream<String> anchors(Path page) {
        return HEADING.matcher(prose(page))
                .results()
                .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
                .map(title -> title.replaceAll("[^\\w -]", "").replace(' ', '-'));
    }
}
