package io.taffrail.service;

import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.PropertySource;

/** The certificates of a process's HTTP port. */
@Configuration(proxyBeanMethods = false)
@PropertySource("classpath:io/taffrail/service/http-tls.properties")
public class HttpTlsConfiguration {

    @Bean
    WebServerTls webServerTls(ServerProperties server, SslBundles bundles) {
        return new WebServerTls(server, bundles);
    }
}
