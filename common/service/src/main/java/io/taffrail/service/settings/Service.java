package io.taffrail.service.settings;

import java.util.List;

/** What a process runs, which decides where its settings go. */
public enum Service {
    CONTROLLER("taffrail.controller.broker-defaults"),
    BROKER("taffrail.broker.kafka"),
    GATEWAY("taffrail.gateway.broker-properties"),
    /** One of each in one process. */
    ALL(
            "taffrail.controller.broker-defaults",
            "taffrail.broker.kafka",
            "taffrail.gateway.broker-properties");

    private final List<String> settings;

    /**
     * @param settings the properties that hold Kafka's broker settings
     */
    Service(String... settings) {
        this.settings = List.of(settings);
    }

    /** The properties that a broker setting of Kafka becomes. */
    List<String> propertiesOf(String setting) {
        return settings.stream().map(property -> property + "[" + setting + "]").toList();
    }
}
