package io.taffrail.cli.registry;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import io.taffrail.cli.schema.CsvInput;
import io.taffrail.schema.SchemaType;
import io.taffrail.schema.csv.CsvTypes;
import io.taffrail.schema.suggest.Inference;
import io.taffrail.schema.suggest.NoSuggestion;
import io.taffrail.schema.suggest.Suggestion;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** {@code taffrail schema infer TOPIC}: a gateway samples the topic, but CSV is read locally. */
@Command(
        name = "infer",
        description =
                "Infer a schema from the latest records of a topic or from a CSV file, without registering it.",
        mixinStandardHelpOptions = true)
final class InferCommand implements Callable<Integer> {

    @Mixin private TargetCluster cluster = new TargetCluster();
    @Mixin private Output output = new Output();

    @Parameters(
            index = "0",
            paramLabel = "TOPIC",
            description = "The topic name. With --csv, it only names the schema.")
    private String topic = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "@FILE",
            description = "The file for --csv (default: standard input).")
    private @Nullable String file;

    @Option(
            names = "--type",
            paramLabel = "avro|json",
            description = "The schema type (default: Avro, if the records allow it).")
    private @Nullable String type;

    @Option(
            names = "--encoding",
            paramLabel = "CHARSET",
            description = "The encoding of a CSV file without a byte-order mark (default: UTF-8).")
    private @Nullable Charset encoding;

    @ArgGroup(exclusive = false, heading = "CSV:%n")
    private @Nullable CsvInput csv;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (csv == null ? file != null : topic.startsWith("@")) {
            throw new CommandFailure(
                    "To infer a schema from a file, use `taffrail schema infer TOPIC --csv @FILE`.");
        }
        SchemaType wanted = type == null ? null : SchemaTypeDetector.named(type);
        JsonNode found =
                csv != null
                        ? ofCsv(csv, wanted)
                        : cluster.gateway()
                                .get(
                                        "/ui/v1/topics/"
                                                + GatewayClient.encoded(topic)
                                                + "/schema-suggestion"
                                                + (wanted == null ? "" : "?type=" + wanted));
        output.print(found, SchemaText.readable(found.path("schema").asString("")));
        if (!output.isJson()) {
            // On standard error, so that only the schema goes to a file or a pipe.
            System.err.printf(
                    "%s, inferred from %s %s%n",
                    RegistryClient.type(found),
                    found.path("records").asString("0"),
                    csv == null ? "records of " + topic : "rows");
            found.path("notes").forEach(note -> System.err.println("- " + note.asString("")));
        }
        return 0;
    }

    /** Has the fields of the gateway's suggestion. */
    private JsonNode ofCsv(CsvInput input, @Nullable SchemaType wanted) throws IOException {
        CsvTypes types = input.infer(file == null ? List.of() : List.of(file), encoding);
        try {
            Suggestion suggestion = Inference.suggest(types, topic, wanted);
            ObjectNode json =
                    JsonMapper.shared()
                            .createObjectNode()
                            .put("topic", topic)
                            .put("schemaType", suggestion.type().name())
                            .put("schema", suggestion.text())
                            .put("records", types.rowCount());
            Stream.concat(types.notes().stream(), suggestion.notes().stream())
                    .forEach(json.putArray("notes")::add);
            return json;
        } catch (NoSuggestion e) {
            throw new CommandFailure("Cannot infer a schema: " + e.getMessage() + ".");
        }
    }
}
