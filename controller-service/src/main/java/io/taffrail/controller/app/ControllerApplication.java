package io.taffrail.controller.app;

import static java.util.Map.entry;

import io.taffrail.controller.quorum.MetadataLog;
import io.taffrail.service.GuardedPort;
import io.taffrail.service.PortUsers;
import io.taffrail.service.settings.Service;
import io.taffrail.service.start.DataDirectoryCheck;
import io.taffrail.service.start.ServiceStart;
import java.nio.file.Path;
import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** The controller as a separate process. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import({ControllerConfiguration.class, GuardedPort.class})
public class ControllerApplication {

    @Bean
    PortUsers portUsers(MetadataLog log, ControllerProperties properties) {
        return new PortUsers(log::image, properties.brokerDefaults());
    }

    public static void main(String[] args) {
        var application = new SpringApplication(ControllerApplication.class);
        // Loopback by default, because the default requires no authentication.
        application.setDefaultProperties(
                Map.ofEntries(
                        entry("server.address", "127.0.0.1"),
                        entry("server.port", "8083"),
                        entry("spring.application.name", "controller"),
                        entry("spring.main.banner-mode", "off"),
                        entry("management.endpoints.web.exposure.include", "health,prometheus"),
                        entry("management.endpoint.health.probes.enabled", "true"),
                        // A controller is ready when it accepts requests, which requires a quorum
                        // leader.
                        entry(
                                "management.endpoint.health.group.readiness.include",
                                "readinessState,controller"),
                        entry("logging.level.org.apache.ratis", "WARN"),
                        entry("logging.level.org.hibernate", "WARN"),
                        // The database writer logs its own failure once.
                        entry("logging.level.com.zaxxer.hikari.pool.ProxyConnection", "OFF"),
                        entry("logging.level.org.hibernate.orm.jdbc.error", "OFF"),
                        entry("logging.level.org.springframework.orm.jpa", "OFF"),
                        entry("logging.level.org.springframework.transaction", "OFF")));
        // Checked before the database and the log open, because their errors are much more verbose.
        application.addInitializers(context ->
                checkDirectory(
                        Path.of(
                                context.getEnvironment()
                                        .getProperty(
                                                "taffrail.controller.data-dir",
                                                "./data/controller"))));
        ServiceStart.run(application, Service.CONTROLLER, args);
    }

    private static void checkDirectory(Path directory) {
        String remedy = "choose another with taffrail.controller.data-dir";
        DataDirectoryCheck.require(directory, remedy);
        DataDirectoryCheck.requireSpace(directory, remedy);
    }
}
