package io.taffrail.broker.app;

import io.taffrail.broker.BrokerNode;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.service.GuardedPort;
import io.taffrail.service.PortUsers;
import io.taffrail.service.settings.Service;
import io.taffrail.service.start.ServiceStart;
import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** Runs a broker as a separate process. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import({BrokerConfiguration.class, GuardedPort.class})
public class BrokerApplication {

    @Bean
    PortUsers portUsers(BrokerLifecycle lifecycle, BrokerProperties properties) {
        return new PortUsers(
                () -> {
                    BrokerNode node = lifecycle.node();
                    return node == null ? MetadataImage.EMPTY : node.image();
                },
                properties.kafka());
    }

    public static void main(String[] arguments) {
        var application = new SpringApplication(BrokerApplication.class);
        application.setDefaultProperties(
                Map.of(
                        "spring.application.name", "broker",
                        "spring.main.banner-mode", "off",
                        // The controller's database is on the shared class path, but the broker
                        // does not use it.
                        "spring.autoconfigure.exclude",
                                "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration,"
                                        + "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration,"
                                        + "org.springframework.boot.data.jpa.autoconfigure.DataJpaRepositoriesAutoConfiguration",
                        // Loopback by default, because no authentication is required.
                        "server.address", "127.0.0.1",
                        "server.port", "8082",
                        "management.endpoints.web.exposure.include", "health,prometheus",
                        "management.endpoint.health.probes.enabled", "true",
                        // Readiness means that requests are accepted. It must not require all
                        // replicas to be in sync, or one slow disk would take the whole cluster out
                        // of service.
                        "management.endpoint.health.group.readiness.include",
                                "readinessState,broker"));
        ServiceStart.run(application, Service.BROKER, arguments);
    }
}
