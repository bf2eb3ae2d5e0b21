package io.taffrail.systemtest.access;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.network.RequestConvertToJson;

/**
 * The parts of a response that depend on authorization: its errors, the names it reveals, and
 * whether it throttles. The rest differs between clusters. Lists are sorted, because Kafka's are
 * unordered.
 */
final class Told {

    private static final Set<String> WORDS =
            Set.of(
                    "name",
                    "topic",
                    "groupId",
                    "key",
                    "partition",
                    "partitionIndex",
                    "topicAuthorizedOperations",
                    "clusterAuthorizedOperations",
                    "authorizedOperations",
                    "resourceType",
                    "resourceName",
                    "patternType",
                    "principal",
                    "operation",
                    "permissionType",
                    "entityType",
                    "entityName",
                    "value",
                    "user",
                    "mechanism",
                    "iterations",
                    "numPartitions");

    /** Lists that are unrelated to authorization. */
    private static final Set<String> OTHERS =
            Set.of("brokers", "configs", "members", "synonyms", "nodes", "logDirs", "endpoints");

    private Told() {}

    static String by(AbstractResponse response, int version) {
        return text(RequestConvertToJson.response(response, (short) version));
    }

    private static String text(JsonNode node) {
        if (node.isArray()) {
            return StreamSupport.stream(node.spliterator(), false)
                    .map(Told::text)
                    .filter(each -> !each.isEmpty())
                    .sorted()
                    .collect(Collectors.joining(", ", "[", "]"));
        }
        if (!node.isObject()) {
            return node.asText();
        }
        Map<String, String> told = new TreeMap<>();
        node.properties().forEach(field -> add(told, field.getKey(), field.getValue()));
        return told.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .collect(Collectors.joining(" ", "(", ")"));
    }

    private static void add(Map<String, String> told, String name, JsonNode value) {
        if (name.endsWith("rrorCode")) {
            told.put(name, Errors.forCode((short) value.asInt()).name());
        } else if (name.equals("throttleTimeMs")) {
            if (value.asInt() > 0) {
                told.put("waits", "yes");
            }
        } else if (value.isArray() ? isOfPermissions(name, value) : WORDS.contains(name)) {
            told.put(name, text(value));
        }
    }

    private static boolean isOfPermissions(String name, JsonNode list) {
        return !OTHERS.contains(name) && !list.isEmpty() && list.get(0).isObject();
    }
}
