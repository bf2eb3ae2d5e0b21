package io.taffrail.service;

import io.taffrail.protocol.server.NetworkWarning;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.Environment;

/** Warns at startup if a process serves HTTP to the network without authentication. */
final class OpenHttp implements ApplicationListener<ApplicationReadyEvent> {

    private static final Logger LOG = LoggerFactory.getLogger(OpenHttp.class);

    /** Spring's web server listens on all interfaces if no address is set. */
    private static final String ANY = "0.0.0.0";

    private static final String ALLOWS =
            "access everything served there: all records and settings of the cluster on a gateway,"
                    + " metrics and cluster metadata on other nodes";

    @Override
    public void onApplicationEvent(ApplicationReadyEvent event) {
        Environment environment = event.getApplicationContext().getEnvironment();
        Integer port = environment.getProperty("local.server.port", Integer.class);
        boolean isGuarded =
                event.getApplicationContext().getBeanProvider(GuardedHttp.class).stream()
                        .anyMatch(GuardedHttp::isGuarded);
        if (port != null && !isGuarded) {
            String host = environment.getProperty("server.address", ANY);
            String warning = NetworkWarning.of("HTTP", host, port, ALLOWS);
            if (warning != null) {
                LOG.warn(warning);
            }
        }
    }
}
