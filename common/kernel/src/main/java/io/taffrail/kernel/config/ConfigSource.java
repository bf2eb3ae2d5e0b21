package io.taffrail.kernel.config;

/** The source of an effective value, in order of precedence. */
public enum ConfigSource {
    /** Set on the topic itself. */
    TOPIC_OVERRIDE,
    /** Set on the group itself. */
    GROUP_OVERRIDE,
    /** Set dynamically on one broker. */
    DYNAMIC_BROKER,
    /** Set dynamically for all brokers. */
    DYNAMIC_ALL_BROKERS,
    /** In the broker's properties file. */
    STATIC_BROKER,
    DEFAULT
}
