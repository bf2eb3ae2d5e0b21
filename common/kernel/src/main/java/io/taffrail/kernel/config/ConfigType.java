package io.taffrail.kernel.config;

/** The type of a setting's value. */
public enum ConfigType {
    BOOLEAN,
    SHORT,
    INT,
    LONG,
    DOUBLE,
    STRING,
    /** Text that is never displayed. */
    PASSWORD,
    /** Comma-separated values. */
    LIST
}
