package io.taffrail.service;

import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.security.NodeTrust;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/**
 * The HTTP port of a process that is a controller or a broker alone. Where a gateway is in the
 * process, it asks its clients itself.
 */
@Configuration(proxyBeanMethods = false)
@Import(HttpTlsConfiguration.class)
public class GuardedPort {

    /** The setting of gateways; variables that all nodes have in common may contain it. */
    private static final String MODE = "taffrail.gateway.sign-in.mode";

    /** Spring registers a filter for every path. */
    @Bean
    PortGuard portGuard(PortUsers users, NodeTrust trust, Environment environment) {
        boolean isRequired = environment.getProperty(MODE, "auto").equalsIgnoreCase("required");
        return new PortGuard(users, isRequired, trust.isTransition(), Clock.system());
    }
}
