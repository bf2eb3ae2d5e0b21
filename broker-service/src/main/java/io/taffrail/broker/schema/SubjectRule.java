package io.taffrail.broker.schema;

import io.taffrail.schema.RecordName;
import io.taffrail.schema.RegisteredSchema;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.Subject;
import io.taffrail.schema.SubjectConfig;
import org.jspecify.annotations.Nullable;

/**
 * Determines the subject under which the schemas of a topic's keys or values must be registered.
 * Clients derive subjects with naming strategies, and a broker can do the same, because the record
 * name is in the schema.
 */
record SubjectRule(Naming naming, String topic, boolean isKey) {

    /** Confluent's subject name strategies. */
    enum Naming {
        BY_TOPIC,
        BY_RECORD,
        BY_TOPIC_AND_RECORD;

        /**
         * @param strategy the strategy's class name, with or without the package
         */
        static Naming of(String strategy) {
            return switch (strategy.substring(strategy.lastIndexOf('.') + 1).strip()) {
                case "RecordNameStrategy" -> BY_RECORD;
                case "TopicRecordNameStrategy" -> BY_TOPIC_AND_RECORD;
                default -> BY_TOPIC;
            };
        }
    }

    /**
     * Soft-deleted versions count, because consumers can use them until they are permanently
     * deleted.
     */
    boolean allows(RegistryImage registry, int schemaId) {
        for (RegisteredSchema schema : registry.versionsOf(Subject.DEFAULT_CONTEXT, schemaId)) {
            if (isOfSubject(registry, schema)) {
                return true;
            }
        }
        return false;
    }

    private boolean isOfSubject(RegistryImage registry, RegisteredSchema schema) {
        String subject = schema.subject();
        return switch (naming) {
            case BY_TOPIC -> subject.equals(byTopic()) || subject.equals(aliasOf(registry));
            case BY_RECORD -> RecordName.isOf(schema, subject);
            case BY_TOPIC_AND_RECORD ->
                    subject.startsWith(topic + "-")
                            && RecordName.isOf(schema, subject.substring(topic.length() + 1));
        };
    }

    private String byTopic() {
        return topic + (isKey ? "-key" : "-value");
    }

    private @Nullable String aliasOf(RegistryImage registry) {
        SubjectConfig config = registry.config(byTopic());
        return config == null ? null : config.alias();
    }

    @Override
    public String toString() {
        return switch (naming) {
            case BY_TOPIC -> "subject " + byTopic();
            case BY_RECORD -> "a subject named after its record type";
            case BY_TOPIC_AND_RECORD ->
                    "subject " + topic + "-RECORD, where RECORD is its record name";
        };
    }
}
