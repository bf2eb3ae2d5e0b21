package io.taffrail.gateway;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.taffrail.gateway.keys.Murmur2;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ArchitectureTest {

    private static final JavaClasses CLASSES =
            new ClassFileImporter()
                    .withImportOption(new ImportOption.DoNotIncludeTests())
                    // The fixtures of other modules are in test jars.
                    .withImportOption(location -> !location.contains("-tests.jar"))
                    .importPackages("io.taffrail.gateway");

    @Test
    void theGatewayDependsOnNoOtherService() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.taffrail.controller..", "io.taffrail.broker..")
                .because("services meet in the kernel's vocabulary and on the wire")
                .check(CLASSES);
    }

    @Test
    void springStaysAtTheEdge() {
        noClasses()
                .that()
                .resideOutsideOfPackages(
                        "..app..",
                        "..rest..",
                        "..gateway.admin..",
                        "..http..",
                        "..ws..",
                        "..tomcat..",
                        "..body..",
                        "..origin..",
                        "..live..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.springframework..", "jakarta.servlet..")
                .because("streams and producing are plain Java, whichever interface uses them")
                .check(CLASSES);
    }

    @Test
    void kafkasClassesStayInTheApi() {
        noClasses()
                .that()
                .resideOutsideOfPackages("..api..", "..clusterclient.kafka..", "..group.topology")
                // It calls only the hash function of Kafka's partitioner.
                .and()
                .doNotBelongToAnyOf(Murmur2.class)
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.apache.kafka..")
                .because("only handlers and the cluster client depend on the wire format")
                .check(CLASSES);
    }

    @Test
    void streamsAndProducingDependOnNoApi() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "..stream..",
                        "..produce..",
                        "..gateway.dashboard",
                        "..sample..",
                        "..series..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "..gateway.rest..",
                        "..gateway.admin..",
                        "..gateway.ws..",
                        "..gateway.app..")
                .because("REST, SSE and WebSocket share them")
                .check(CLASSES);
    }

    @Test
    void monitoringDoesNotDependOnTheDashboard() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "..gateway.alerts..",
                        "..gateway.canary..",
                        "..gateway.mirror..",
                        "..gateway.unread..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("..gateway.dashboard..")
                .because("the dashboard only shows what they detect")
                .check(CLASSES);
    }

    @Test
    void onlyTopologiesUseMoreThanTheSchemasOfKafkasCoordinator() {
        noClasses()
                .that()
                .resideOutsideOfPackage("..group.topology")
                .should()
                .dependOnClassesThat(
                        resideInAPackage("org.apache.kafka.coordinator..")
                                .and(resideOutsideOfPackage("..generated..")))
                .because(
                        "its other classes are internal to Kafka, so each upgrade needs a review of their users")
                .check(CLASSES);
    }

    @Test
    void packagesFormNoCycle() {
        slices().matching("io.taffrail.gateway.(**)")
                .should()
                .beFreeOfCycles()
                .because("a package that needs its own user cannot be understood alone")
                .check(CLASSES);
    }
}
