package io.taffrail.gateway.schema;

/** What the settings of a topic ask of its keys, or of its values. */
public enum SchemaNeed {
    /** Nothing: they may be any bytes. */
    NONE,
    /** Each has a registered schema, and fits it. */
    REGISTERED,
    /** The same, and the schema is registered under the topic's own subject. */
    OF_TOPIC;

    /**
     * @param isValidated {@code confluent.value.schema.validation}
     * @param strategy how subjects are named, by a class with or without its package
     */
    public static SchemaNeed of(boolean isValidated, String strategy) {
        boolean isByTopic = strategy.endsWith("TopicNameStrategy");
        return isValidated ? (isByTopic ? OF_TOPIC : REGISTERED) : NONE;
    }
}
