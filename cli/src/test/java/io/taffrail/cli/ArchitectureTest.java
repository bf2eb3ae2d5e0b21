package io.taffrail.cli;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ArchitectureTest {

    private static final JavaClasses CLASSES =
            new ClassFileImporter()
                    .withImportOption(new ImportOption.DoNotIncludeTests())
                    .importPackages("io.taffrail.cli");

    @Test
    void theCommandLineIsAClientLikeAnyOther() {
        noClasses()
                .that()
                .resideInAPackage("io.taffrail.cli..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "io.taffrail.kernel..",
                        "io.taffrail.protocol..",
                        "io.taffrail.broker..",
                        "io.taffrail.controller..",
                        "io.taffrail.gateway..",
                        "org.springframework..")
                .because("what works for it then works for every other client")
                .check(CLASSES);
    }

    @Test
    void packagesFormNoCycle() {
        slices().matching("io.taffrail.cli.(**)")
                .should()
                .beFreeOfCycles()
                .because("a package that needs its own user cannot be understood alone")
                .check(CLASSES);
    }
}
