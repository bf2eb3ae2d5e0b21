package io.taffrail.cli.registry;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.DryRunOptions;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.plan.Plan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The schema registry requests that the commands send. */
final class RegistryClient {

    private final GatewayClient gateway;

    RegistryClient(GatewayClient gateway) {
        this.gateway = gateway;
    }

    /** All subjects, each with its latest version, type and compatibility level. */
    List<JsonNode> subjects(boolean hasDeleted) throws InterruptedException {
        return list(gateway.get("/subjects?verbose=true&deleted=" + hasDeleted));
    }

    private static List<JsonNode> list(JsonNode array) {
        List<JsonNode> all = new ArrayList<>();
        array.forEach(all::add);
        return all;
    }

    /**
     * All versions, including deleted ones, oldest first.
     *
     * @throws CommandFailure if there are none
     */
    List<JsonNode> versions(String subject) throws InterruptedException {
        String path = "/schemas?deleted=true&subjectPrefix=" + GatewayClient.encoded(subject);
        List<JsonNode> versions =
                list(gateway.get(path)).stream()
                        .filter(each -> each.path("subject").asString("").equals(subject))
                        .toList();
        if (versions.isEmpty()) {
            throw unknown(subject);
        }
        return versions;
    }

    static CommandFailure unknown(String subject) {
        return new CommandFailure(
                "Subject "
                        + subject
                        + " does not exist. List the subjects with `taffrail schema list`.");
    }

    /**
     * @param version null for the latest
     */
    JsonNode version(String subject, @Nullable Integer version) throws InterruptedException {
        String path = subjectPath(subject) + "/versions";
        Optional<JsonNode> found =
                gateway.lookUp("GET", path + "/" + (version == null ? "latest" : version), null);
        if (found.isPresent()) {
            return found.get();
        }
        JsonNode others = gateway.lookUp("GET", path, null).orElseThrow(() -> unknown(subject));
        throw new CommandFailure(
                "Subject "
                        + subject
                        + " has no version "
                        + version
                        + ". Its versions are "
                        + numbers(list(others))
                        + ".");
    }

    static String numbers(List<JsonNode> numbers) {
        return String.join(", ", numbers.stream().map(JsonNode::asString).toList());
    }

    JsonNode byId(int id) throws InterruptedException {
        return gateway.lookUp("GET", "/schemas/ids/" + id, null)
                .orElseThrow(() ->
                        new CommandFailure(
                                "Schema id "
                                        + id
                                        + " does not exist. List the latest schemas with"
                                        + " `taffrail schema list`."));
    }

    /** The schemas that refer to that version, as {@code customer-value version 1}. */
    List<String> referencedBy(String subject, int version) throws InterruptedException {
        List<String> users = new ArrayList<>();
        for (JsonNode id :
                gateway.get(subjectPath(subject) + "/versions/" + version + "/referencedby")) {
            String path = "/schemas/ids/" + id.asInt() + "/versions";
            for (JsonNode user : gateway.get(path)) {
                users.add(
                        user.path("subject").asString("")
                                + " version "
                                + user.path("version").asString(""));
            }
        }
        return users;
    }

    /** The subject's version with an equivalent schema, if there is one. */
    Optional<JsonNode> lookUp(String subject, Map<String, Object> schema)
            throws InterruptedException {
        return gateway.lookUp("POST", subjectPath(subject), schema);
    }

    JsonNode register(String subject, Map<String, Object> schema) throws InterruptedException {
        return gateway.send("POST", subjectPath(subject) + "/versions", schema);
    }

    /** The registry's messages on why the schema violates the subject's compatibility level. */
    List<String> incompatibilities(String subject, Map<String, Object> schema)
            throws InterruptedException {
        String path = "/compatibility" + subjectPath(subject) + "/versions?verbose=true";
        return list(gateway.send("POST", path, schema).path("messages")).stream()
                .map(JsonNode::asString)
                .toList();
    }

    String mode(String subject) throws InterruptedException {
        return gateway.get("/mode/" + GatewayClient.encoded(subject) + "?defaultToGlobal=true")
                .path("mode")
                .asString("");
    }

    /**
     * The effective compatibility level.
     *
     * @param subject null for the registry's default
     */
    String level(@Nullable String subject) throws InterruptedException {
        String path = subject == null ? "/config" : configPath(subject) + "?defaultToGlobal=true";
        return gateway.get(path).path("compatibilityLevel").asString("BACKWARD");
    }

    boolean hasOwnLevel(String subject) throws InterruptedException {
        return gateway.lookUp("GET", configPath(subject), null)
                .map(config -> config.has("compatibilityLevel"))
                .orElse(false);
    }

    private static String configPath(String subject) {
        return "/config/" + GatewayClient.encoded(subject);
    }

    /**
     * @param subject null for the registry
     * @param level null for the default
     */
    void setLevel(DryRunOptions planned, @Nullable String subject, @Nullable String level)
            throws InterruptedException {
        String path = subject == null ? "/config" : configPath(subject);
        if (level != null) {
            gateway.send(planned, "PUT", path, Map.of("compatibility", level));
        } else if (subject == null || gateway.lookUp("GET", path, null).isPresent()) {
            gateway.send(planned, "DELETE", path, null);
        } else {
            planned.confirm(new Plan("alter_schema_config", List.of()));
        }
    }

    /**
     * @param version null for all
     */
    void delete(
            DryRunOptions planned, String subject, @Nullable Integer version, boolean isPermanent)
            throws InterruptedException {
        String path = subjectPath(subject) + (version == null ? "" : "/versions/" + version);
        gateway.send(planned, "DELETE", path + "?permanent=" + isPermanent, null);
    }

    private static String subjectPath(String subject) {
        return "/subjects/" + GatewayClient.encoded(subject);
    }

    /** The schema type, which the registry's API omits for Avro. */
    static String type(JsonNode schema) {
        return schema.path("schemaType").asString("AVRO");
    }
}
