package io.taffrail.gateway.schema;

import io.taffrail.schema.Subject;

/** The subjects that a topic's schemas are registered under (Confluent's TopicNameStrategy). */
public record TopicSubjects(String key, String value) {

    public static TopicSubjects of(String topic) {
        return new TopicSubjects(topic + "-key", topic + "-value");
    }

    /**
     * The topic whose keys or values have the subject. The topic's permissions apply to the
     * subject.
     */
    public static String topicOf(String subject) {
        String name = Subject.parse(subject).name();
        for (String part : new String[] {"-value", "-key"}) {
            if (name.endsWith(part) && name.length() > part.length()) {
                return name.substring(0, name.length() - part.length());
            }
        }
        return name;
    }
}
