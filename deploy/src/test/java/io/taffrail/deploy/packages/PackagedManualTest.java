package io.taffrail.deploy.packages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual as both packages contain it, which can be checked without a build. */
@Tag("slow")
class PackagedManualTest {
    private static final Pattern LINK = Pattern.compile("]\\((?![a-z]+:)([^)#\\s]+)[^)\\s]*\\)");

    @Test
    void hasOnlyThePagesForUsersAndNoBrokenLink(@TempDir Path manual) throws Exception {
        Packages.run(Map.of(), "deploy/package/manual", manual.toString());

        assertThat(Stream.of("OVERVIEW.md", "README.md", "guarantees.md", "guides/install.md"))
                .allSatisfy(page -> assertThat(manual.resolve(page)).isNotEmptyFile());
        assertThat(Stream.of("decisions", "internals", "CONTRIBUTING.md"))
                .allSatisfy(path -> assertThat(manual.resolve(path)).doesNotExist());
        assertThat(brokenLinks(manual)).isEmpty();
    }

    /** The links to missing files in a directory's pages. DocumentationLinksTest checks anchors. */
    static List<String> brokenLinks(Path root) throws IOException {
        List<String> broken = new ArrayList<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path page : files.filter(file -> file.toString().endsWith(".md")).toList()) {
                LINK.matcher(Files.readString(page).replaceAll("(?s)```.*?```", ""))
                        .results()
                        .map(link -> link.group(1))
                        .filter(link -> !Files.exists(page.resolveSibling(link)))
                        .forEach(link -> broken.add(root.relativize(page) + ": " + link));
            }
        }
        return broken;
    }
}
