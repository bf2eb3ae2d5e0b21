package io.taffrail.gateway.app.openapi;

import io.swagger.v3.core.util.Yaml31;
import io.swagger.v3.oas.annotations.Hidden;
import io.taffrail.kernel.Release;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.springframework.core.io.ClassPathResource;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Serves the description of the WebSocket protocol. Frames carry the same records as HTTP bodies,
 * so those schemas are copied from the OpenAPI files.
 */
@RestController
@Hidden
public final class AsyncApiController {
    private static final String SCHEMAS = "/components/schemas";

    @GetMapping(path = "/asyncapi.json", produces = "application/json")
    byte[] document() throws IOException {
        JsonNode document = read("asyncapi.yaml");
        document.withObject("/info").put("version", Release.VERSION);
        ObjectNode shared = Yaml31.mapper().createObjectNode();
        for (String file : List.of("openapi/records.yaml", "openapi/queues.yaml")) {
            shared.setAll(read(file).withObject(SCHEMAS));
        }
        copyReferenced(document, shared, document.withObject(SCHEMAS));
        return document.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static void copyReferenced(JsonNode user, JsonNode shared, ObjectNode schemas) {
        for (String reference : user.findValuesAsString("$ref")) {
            String name = reference.substring(reference.lastIndexOf('/') + 1);
            if (reference.startsWith("#" + SCHEMAS) && !schemas.has(name)) {
                schemas.set(name, shared.required(name));
                copyReferenced(shared.required(name), shared, schemas);
            }
        }
    }

    private static JsonNode read(String path) throws IOException {
        try (InputStream in = new ClassPathResource(path).getInputStream()) {
            return Yaml31.mapper().readTree(in);
        }
    }
}
