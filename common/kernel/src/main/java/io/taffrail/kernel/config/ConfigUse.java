package io.taffrail.kernel.config;

/** Whether a setting has an effect, and when it can be changed. */
public enum ConfigUse {
    /** It has an effect, and can be changed dynamically. */
    WHILE_RUNNING,
    /** It has an effect, and is read from the properties file at startup. */
    AT_START,
    /** Read-only: the node reports it, and it is configured under a Taffrail-specific name. */
    REPORTED,
    /** It is accepted without effect, and can be changed dynamically. */
    NONE_WHILE_RUNNING,
    /** It is accepted in the properties file without effect. */
    NONE_AT_START;

    public boolean isChangeable() {
        return this == WHILE_RUNNING || this == NONE_WHILE_RUNNING;
    }

    public boolean hasEffect() {
        return this == WHILE_RUNNING || this == AT_START || this == REPORTED;
    }
}
