package io.taffrail.gateway.schema;

/** The schema requirement that a topic's settings place on its keys or values. */
public enum SchemaRequirement {
    /** Any bytes are allowed. */
    NONE,
    /** The data must match a registered schema. */
    REGISTERED,
    /** The data must match a schema that is registered under the topic's own subject. */
    OF_TOPIC;

    /**
     * @param isValidated {@code confluent.value.schema.validation}
     * @param strategy the class name of the subject name strategy, with or without its package
     */
    public static SchemaRequirement of(boolean isValidated, String strategy) {
        boolean isByTopic = strategy.endsWith("TopicNameStrategy");
        return isValidated ? (isByTopic ? OF_TOPIC : REGISTERED) : NONE;
    }
}
