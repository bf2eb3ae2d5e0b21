package io.taffrail.protocol;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.ssl.pem.PemContent;

@Tag("slow")
class ArchitectureTest {

    private static final JavaClasses CLASSES =
            new ClassFileImporter()
                    .withImportOption(new ImportOption.DoNotIncludeTests())
                    .importPackages("io.taffrail.protocol");

    @Test
    void theProtocolDependsOnNoService() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "io.taffrail.broker..", "io.taffrail.controller..", "io.taffrail.gateway..")
                .because("services meet on the wire, so the wire comes before all of them")
                .check(CLASSES);
    }

    @Test
    void theProtocolDoesNotDependOnSpring() {
        noClasses()
                .should()
                .dependOnClassesThat(
                        // A parser, which needs no container.
                        resideInAnyPackage("org.springframework..", "jakarta..")
                                .and(not(type(PemContent.class))))
                .because("the simulation and embedded nodes run it without a container")
                .check(CLASSES);
    }

    @Test
    void recordBatchesAreReadWithoutNetty() {
        noClasses()
                .that()
                .resideInAPackage("..records..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.netty..")
                .because("the storage engine sees bytes, and neither sockets nor their buffers")
                .check(CLASSES);
    }

    @Test
    void packagesFormNoCycle() {
        slices().matching("io.taffrail.protocol.(*)..")
                .should()
                .beFreeOfCycles()
                .because("whoever reads one of them should not have to read all of them")
                .check(CLASSES);
    }
}
