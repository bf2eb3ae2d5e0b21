package io.taffrail.gateway.app;

import io.taffrail.service.settings.Service;
import io.taffrail.service.start.ServiceStart;
import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;

/** Runs a gateway in its own process. */
@SpringBootConfiguration
@EnableAutoConfiguration
@Import(GatewayConfiguration.class)
public class GatewayApplication {

    public static void main(String[] args) {
        var application = new SpringApplication(GatewayApplication.class);
        application.setDefaultProperties(
                Map.of(
                        "spring.application.name", "gateway",
                        "spring.main.banner-mode", "off",
                        // A gateway is ready when it accepts requests: it is registered, and knows
                        // the topics.
                        "management.endpoint.health.group.readiness.include",
                                "readinessState,gateway",
                        // The controller's database is on the shared class path, but a gateway does
                        // not use it.
                        "spring.autoconfigure.exclude",
                                "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration,"
                                        + "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration,"
                                        + "org.springframework.boot.data.jpa.autoconfigure.DataJpaRepositoriesAutoConfiguration"));
        ServiceStart.run(application, Service.GATEWAY, args);
    }
}
