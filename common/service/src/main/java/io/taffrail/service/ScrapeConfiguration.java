package io.taffrail.service;

import io.taffrail.kernel.Release;
import io.taffrail.metrics.FrameworkNames;
import io.taffrail.metrics.ProcessCpu;
import java.util.Map;
import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Beans that exist once per process, however many services it runs. Each service imports it. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(ScrapeProperties.class)
public class ScrapeConfiguration {

    @Bean
    FrameworkNames frameworkNames() {
        return new FrameworkNames();
    }

    @Bean
    OpenHttp openHttp() {
        return new OpenHttp();
    }

    /** For /actuator/info. */
    @Bean
    InfoContributor release() {
        return info -> info.withDetail("taffrail", Map.of("version", Release.VERSION));
    }

    @Bean
    ProcessCpu processCpu() {
        return new ProcessCpu();
    }
}
