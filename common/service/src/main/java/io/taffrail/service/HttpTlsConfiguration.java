package io.taffrail.service;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.tomcat.ConfigurableTomcatWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.PropertySource;

/** The certificates and trusted proxies of a process's HTTP port. */
@Configuration(proxyBeanMethods = false)
@PropertySource("classpath:io/taffrail/service/http-tls.properties")
@EnableConfigurationProperties(SecurityProperties.class)
public class HttpTlsConfiguration {

    private static final Logger LOG = LoggerFactory.getLogger(HttpTlsConfiguration.class);

    @Bean
    WebServerFactoryCustomizer<ConfigurableTomcatWebServerFactory> trustedProxies(
            SecurityProperties security, ServerProperties server) {
        if (server.getForwardHeadersStrategy() != ServerProperties.ForwardHeadersStrategy.NONE) {
            LOG.warn(
                    "server.forward-headers-strategy={} can let clients choose the address that ACLs see: use taffrail.security.trusted-proxies instead",
                    server.getForwardHeadersStrategy());
        }
        return factory -> {
            if (!security.trustedProxies().isEmpty()) {
                factory.addEngineValves(new TrustedProxies(security.trustedProxies()));
            }
        };
    }

    @Bean
    WebServerTls webServerTls(ServerProperties server, SslBundles bundles) {
        return new WebServerTls(server, bundles);
    }
}
