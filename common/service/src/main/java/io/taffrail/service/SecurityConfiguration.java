package io.taffrail.service;

import io.taffrail.protocol.client.ControllerAddresses;
import io.taffrail.protocol.security.NodeSecret;
import io.taffrail.protocol.security.NodeTrust;
import io.taffrail.protocol.server.SharedListener;
import java.nio.file.Path;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Configures how the services of a process authenticate other nodes. Each service imports it. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(SecurityProperties.class)
public class SecurityConfiguration {

    @Bean
    NodeTrust nodeTrust(SecurityProperties properties, ListableBeanFactory services) {
        Path file = properties.nodeSecretFile();
        boolean isWholeCluster =
                has(services, ControllerAddresses.class) && has(services, SharedListener.class);
        return new NodeTrust(
                file == null ? null : NodeSecret.read(file),
                isWholeCluster ? NodeSecret.random() : null,
                properties.transition());
    }

    /** Does not instantiate the bean, because it depends on the one that is being created. */
    private static boolean has(ListableBeanFactory services, Class<?> type) {
        return services.getBeanNamesForType(type, true, false).length > 0;
    }
}
