package io.taffrail.standalone.embedded;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.taffrail.standalone.TemporaryDirectory;
import io.taffrail.systemtest.SourceTree;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The options of an embedded cluster, and their documentation. */
class EmbeddedOptionsTest {

    @EmbeddedTaffrail(brokerProperties = {"log.retention.ms=1000", "message.max.bytes = 2000"})
    private static final class WithSettings {}

    @EmbeddedTaffrail(brokerProperties = "log.retention.ms")
    private static final class WithHalfASetting {}

    @EmbeddedTaffrail(topics = {"a", "a"})
    private static final class WithATopicTwice {}

    @EmbeddedTaffrail(partitions = 0)
    private static final class WithoutPartitions {}

    @EmbeddedTaffrail(brokerProperties = "num.partitions=3")
    private static final class WithPartitionsTwice {}

    @EmbeddedTaffrail(httpPort = 70_000)
    private static final class WithoutSuchAPort {}

    @Test
    void settingsAreNamesAndValues() {
        assertThat(options(WithSettings.class).arguments())
                .contains("log.retention.ms=1000", "message.max.bytes=2000", "num.partitions=2");
    }

    @Test
    void anInvalidOptionIsRejectedWithItsName() {
        assertThatThrownBy(() -> options(WithHalfASetting.class))
                .hasMessageContaining("'log.retention.ms': use name=value");
        assertThatThrownBy(() -> options(WithATopicTwice.class))
                .hasMessageContaining("topics = [a, a]");
        assertThatThrownBy(() -> options(WithoutPartitions.class))
                .hasMessageContaining("partitions = 0");
        assertThatThrownBy(() -> options(WithPartitionsTwice.class))
                .hasMessageContaining("use the partitions attribute");
        assertThatThrownBy(() -> options(WithoutSuchAPort.class))
                .hasMessage("httpPort = 70000: use a port from 1 to 65535, or 0 for any free port");
    }

    @Test
    void thereIsNoClusterBeforeTheTestClassStarts() {
        assertThatThrownBy(() -> new TaffrailExtension().cluster())
                .hasMessageContaining("make the field static");
    }

    /** Users have this package on their class path, and none of Taffrail's libraries. */
    @Test
    @Tag("slow")
    void itNeedsOnlyTheJdkAndJUnit() {
        JavaClasses shipped =
                new ClassFileImporter()
                        .withImportOption(new ImportOption.DoNotIncludeTests())
                        .importPackages("io.taffrail.standalone.embedded");
        classes()
                .should()
                .onlyDependOnClassesThat(
                        resideInAnyPackage(
                                        "java..",
                                        "org.junit..",
                                        "org.jspecify..",
                                        "io.taffrail.standalone.embedded")
                                .or(equivalentTo(TemporaryDirectory.class)))
                .check(shipped);
    }

    @Test
    void thePageShowsTheTestThatIsRunHere() throws Exception {
        String test =
                Files.readString(
                        Path.of("src/test/java/io/taffrail/standalone/embedded/OrdersTest.java"));
        String shown =
                test.replace("package io.taffrail.standalone.embedded;\n\n", "")
                        .replace("import org.junit.jupiter.api.Tag;\n", "")
                        .replace("@Tag(\"system\")\n", "")
                        .replace(
                                "import java.net.URI;",
                                "import io.taffrail.standalone.embedded.EmbeddedCluster;\n"
                                        + "import io.taffrail.standalone.embedded.EmbeddedTaffrail;\n"
                                        + "import java.net.URI;");
        assertThat(Files.readString(SourceTree.resolve("docs/guides/testing.md")))
                .contains("```java\n" + shown + "```");
    }

    private static EmbeddedOptions options(Class<?> annotated) {
        return EmbeddedOptions.of(annotated.getAnnotation(EmbeddedTaffrail.class));
    }
}
