package io.taffrail.cli.registry;

import io.taffrail.cli.command.CommandFailure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The subject and schema arguments, mixed into the commands that send a schema. */
final class SchemaArguments {

    @Parameters(
            index = "0",
            paramLabel = "SUBJECT",
            description = "The subject, such as orders-value.")
    private String subject = "";

    @Parameters(
            index = "1",
            paramLabel = "FILE",
            description = "The schema file, or - for standard input.")
    private String file = "";

    @Option(
            names = "--type",
            paramLabel = "avro|json|protobuf",
            description = "The schema type (default: detected from the file's name or content).")
    private @Nullable String type;

    @Option(
            names = "--reference",
            paramLabel = "NAME=SUBJECT:VERSION",
            description = "A reference to a registered schema. Repeatable.")
    private List<String> references = new ArrayList<>();

    String subject() {
        return subject;
    }

    /** Reads the schema as a registry request body. */
    Map<String, Object> read() throws IOException {
        String text = SchemaText.read(file);
        JsonNode request = requestIn(text);
        Map<String, Object> body = new LinkedHashMap<>();
        if (request == null) {
            body.put("schema", text);
            body.put("schemaType", SchemaTypeDetector.of(file, text).name());
        } else {
            body.put("schema", request.path("schema"));
            body.put("schemaType", RegistryClient.type(request));
            body.put("references", request.path("references"));
        }
        if (type != null) {
            body.put("schemaType", SchemaTypeDetector.named(type).name());
        }
        if (!references.isEmpty()) {
            body.put("references", references.stream().map(SchemaArguments::reference).toList());
        }
        return body;
    }

    /**
     * Detects a file that holds a whole request body, as written for curl. Read as a JSON Schema,
     * it would allow anything.
     */
    private static @Nullable JsonNode requestIn(String text) {
        try {
            JsonNode found = JsonMapper.shared().readTree(text);
            boolean isRequest =
                    found.path("schema").isString() && !found.has("type") && !found.has("$schema");
            return isRequest ? found : null;
        } catch (JacksonException e) {
            return null;
        }
    }

    private static Map<String, Object> reference(String text) {
        int equals = text.indexOf('=');
        int colon = text.lastIndexOf(':');
        String version = text.substring(colon + 1);
        if (equals < 1 || colon < equals + 2 || !version.matches("[1-9]\\d{0,8}")) {
            throw new CommandFailure(
                    "Invalid --reference "
                            + text
                            + ". Use NAME=SUBJECT:VERSION, such as io.example.Address=address-value:1.");
        }
        return Map.of(
                "name",
                text.substring(0, equals),
                "subject",
                text.substring(equals + 1, colon),
                "version",
                Integer.valueOf(version));
    }
}
