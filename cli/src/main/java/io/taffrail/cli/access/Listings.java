package io.taffrail.cli.access;

import io.taffrail.cli.command.GatewayClient;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Reads and prints the lists of the admin API. */
final class Listings {

    private Listings() {}

    /**
     * @param path below the cluster's path
     */
    static List<JsonNode> get(GatewayClient gateway, String path) throws InterruptedException {
        return gateway.get(gateway.clusterPath() + "/" + path).path("data").valueStream().toList();
    }

    /** The given fields of a resource, with null for a missing one. */
    static Map<String, @Nullable Object> fields(JsonNode resource, List<String> names) {
        var json = new LinkedHashMap<String, @Nullable Object>();
        names.forEach(name -> json.put(name, resource.get(name)));
        return json;
    }

    static String cell(JsonNode resource, String field) {
        return resource.hasNonNull(field) ? cell(resource.path(field).asString("")) : "-";
    }

    /** Other users choose labels and names, so control characters must not reach the terminal. */
    static String cell(String text) {
        return text.isEmpty() ? "-" : text.replaceAll("\\p{Cc}", "?");
    }
}
