package io.taffrail.standalone;

import io.taffrail.broker.app.BrokerConfiguration;
import io.taffrail.controller.app.ControllerConfiguration;
import io.taffrail.gateway.app.GatewayConfiguration;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;

/** A whole cluster in one process, composed of the configurations of the three services. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import({ControllerConfiguration.class, BrokerConfiguration.class, GatewayConfiguration.class})
public class StandaloneApplication {}
