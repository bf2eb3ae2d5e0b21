package io.taffrail.gateway.definition;

import io.taffrail.gateway.json.JsonBytes;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes definitions as indented JSON with one field per line, like jq, so that two exports can be
 * compared line by line. {@code taffrail topic export} writes the same text.
 */
public final class DefinitionText {

    private static final int TOPIC_BYTES = 200;

    private final JsonBytes out;

    private DefinitionText(int topics) {
        this.out = new JsonBytes(TOPIC_BYTES * (topics + 1));
    }

    /** A file with a list of topics. */
    public static byte[] ofAll(List<TopicDefinition> topics) {
        var text = new DefinitionText(topics.size());
        text.out.ascii("{\n  \"topics\": [");
        String separator = "\n    ";
        for (TopicDefinition topic : topics) {
            text.out.ascii(separator);
            text.write(topic, "    ");
            separator = ",\n    ";
        }
        return text.out.ascii(topics.isEmpty() ? "]\n}\n" : "\n  ]\n}\n").toByteArray();
    }

    /** A file with a single topic. */
    public static byte[] of(TopicDefinition topic) {
        var text = new DefinitionText(1);
        text.write(topic, "");
        return text.out.ascii("\n").toByteArray();
    }

    private void write(TopicDefinition topic, String indent) {
        out.ascii("{\n").ascii(indent).ascii("  \"name\": ").string(topic.name());
        number("partitions", topic.partitions(), indent);
        number("replicas", topic.replicas(), indent);
        Map<String, String> settings = topic.settings();
        if (settings != null) {
            out.ascii(",\n").ascii(indent).ascii("  \"settings\": {");
            String separator = "\n";
            for (Map.Entry<String, String> setting : settings.entrySet()) {
                out.ascii(separator).ascii(indent).ascii("    ").string(setting.getKey());
                out.ascii(": ").string(setting.getValue());
                separator = ",\n";
            }
            if (!settings.isEmpty()) {
                out.ascii("\n").ascii(indent).ascii("  ");
            }
            out.ascii("}");
        }
        out.ascii("\n").ascii(indent).ascii("}");
    }

    private void number(String name, @Nullable Integer value, String indent) {
        if (value != null) {
            out.ascii(",\n").ascii(indent).ascii("  \"").ascii(name).ascii("\": ").number(value);
        }
    }
}
