package io.taffrail.cli.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The generated lists of jars agree with the POMs from which they are resolved. */
class CatalogueTest {

    private static final Pattern PROPERTY = Pattern.compile("<(\\w+\\.version)>([^<]+)<");
    private static final Pattern DEPENDENCY =
            Pattern.compile("<artifactId>([^<]+)</artifactId><version>([^<]+)<");

    @ParameterizedTest
    @EnumSource
    void everyDeclaredVersionIsPinned(Catalogue entry) throws IOException {
        boolean isWorker = entry == Catalogue.WORKER;
        String pom =
                Files.readString(
                        Path.of("../deploy/connect", isWorker ? "" : "plugins", "pom.xml"));
        for (var property : PROPERTY.matcher(pom).results().toList()) {
            pom = pom.replace("${" + property.group(1) + "}", property.group(2));
        }
        int start = isWorker ? 0 : pom.indexOf("<id>" + entry.label() + "</id>");
        List<String> declared =
                DEPENDENCY
                        .matcher(pom.substring(start, pom.indexOf("</dependencies>", start)))
                        .results()
                        .map(found -> found.group(1) + "-" + found.group(2) + ".jar")
                        .toList();

        assertThat(entry.in("").jars().stream().map(jar -> jar.in(Path.of("")).toString()))
                .as("run tools/pin-connect")
                .startsWith(declared.getFirst())
                .containsAll(declared)
                .doesNotHaveDuplicates();
    }
}
