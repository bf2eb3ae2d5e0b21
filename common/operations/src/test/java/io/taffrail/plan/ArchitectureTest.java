package io.taffrail.plan;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ArchitectureTest {

    @Test
    void plansDependOnlyOnTheJdkAndCommonsIo() {
        classes()
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "io.taffrail.plan",
                        "io.taffrail.text",
                        "io.taffrail.certificate",
                        "java..",
                        "javax.net.ssl",
                        "org.apache.commons.io..",
                        "org.jspecify..")
                .because("the command line uses them, and shares no other code with the services")
                .check(
                        new ClassFileImporter()
                                .withImportOption(new ImportOption.DoNotIncludeTests())
                                .importPackages(
                                        "io.taffrail.plan",
                                        "io.taffrail.certificate",
                                        "io.taffrail.text"));
    }
}
