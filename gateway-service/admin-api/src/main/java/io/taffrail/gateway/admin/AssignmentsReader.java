package io.taffrail.gateway.admin;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ValueDeserializer;

/**
 * Reads a replica assignment: either an object that maps partitions to brokers, as in Confluent's
 * API, or a list of objects with {@code partition_id} and {@code broker_ids}.
 */
final class AssignmentsReader extends ValueDeserializer<Map<Integer, List<Integer>>> {

    @Override
    public Map<Integer, List<Integer>> deserialize(
            JsonParser parser, DeserializationContext context) {
        var types = context.getTypeFactory();
        JavaType brokers = types.constructCollectionType(List.class, Integer.class);
        if (parser.currentToken() != JsonToken.START_ARRAY) {
            JavaType partition = types.constructType(Integer.class);
            return context.readValue(
                    parser, types.constructMapType(LinkedHashMap.class, partition, brokers));
        }
        List<Requests.Assignment> listed =
                context.readValue(
                        parser,
                        types.constructCollectionType(List.class, Requests.Assignment.class));
        Map<Integer, List<Integer>> assignments = new LinkedHashMap<>();
        for (Requests.Assignment each : listed) {
            assignments.put(each.partitionId(), each.brokerIds());
        }
        return assignments;
    }
}
