package io.taffrail.cli.registry;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import java.util.LinkedHashMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code taffrail schema get}: prints only the schema text, for a file or a pipe. */
@Command(name = "get", description = "Print a schema, selected by subject or by schema id.")
final class GetCommand implements Callable<Integer> {

    @Mixin HelpOption help = new HelpOption();
    @Mixin private TargetCluster cluster = new TargetCluster();
    private final GatewayClient gateway = cluster.gateway();
    @Mixin private Output output = new Output();

    @Parameters(paramLabel = "SUBJECT", arity = "0..1", description = "The subject name.")
    private @Nullable String subject;

    @Option(
            names = "--version",
            paramLabel = "N",
            description = "The subject's version (default: latest).")
    private @Nullable Integer version;

    @Option(names = "--id", paramLabel = "N", description = "The schema id, instead of a subject.")
    private @Nullable Integer id;

    @Override
    public Integer call() throws InterruptedException {
        if (subject == null == (id == null) || id != null && version != null) {
            throw new CommandFailure(
                    "Specify either a subject, optionally with --version, or a schema"
                            + " id with --id.");
        }
        var registry = new RegistryClient(gateway);
        JsonNode schema =
                id == null ? registry.version(String.valueOf(subject), version) : registry.byId(id);
        String text = schema.path("schema").asString("");
        var json = new LinkedHashMap<String, @Nullable Object>();
        json.put("subject", schema.get("subject"));
        json.put("version", schema.get("version"));
        json.put("id", id == null ? schema.get("id") : id);
        json.put("type", RegistryClient.type(schema));
        json.put("references", schema.path("references"));
        json.put("schema", text);
        output.print(json, SchemaText.readable(text));
        return 0;
    }
}
