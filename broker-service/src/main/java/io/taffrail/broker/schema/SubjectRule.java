package io.taffrail.broker.schema;

import io.taffrail.schema.RecordName;
import io.taffrail.schema.RegisteredSchema;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.Subject;
import io.taffrail.schema.SubjectConfig;
import org.jspecify.annotations.Nullable;

/**
 * Under which subject the schemas of a topic's keys or values are registered. Clients name subjects
 * by strategies, and a broker knows as much as they do: the name of a record is in its schema.
 */
record SubjectRule(Naming naming, String topic, boolean isKey) {

    /** Confluent's strategies. */
    enum Naming {
        BY_TOPIC,
        BY_RECORD,
        BY_TOPIC_AND_RECORD;

        /**
         * @param strategy the name of its class, with or without the package
         */
        static Naming of(String strategy) {
            return switch (strategy.substring(strategy.lastIndexOf('.') + 1).strip()) {
                case "RecordNameStrategy" -> BY_RECORD;
                case "TopicRecordNameStrategy" -> BY_TOPIC_AND_RECORD;
                default -> BY_TOPIC;
            };
        }
    }

    /** Deleted versions count, since consumers still read by them until they are gone for good. */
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
