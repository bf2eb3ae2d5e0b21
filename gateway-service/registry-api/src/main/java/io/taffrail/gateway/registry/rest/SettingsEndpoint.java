package io.taffrail.gateway.registry.rest;

import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.registry.Registry;
import io.taffrail.kernel.access.Operation;
import io.taffrail.plan.Plan;
import io.taffrail.schema.Compatibility;
import io.taffrail.schema.ConfigJson;
import io.taffrail.schema.Mode;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.Subject;
import io.taffrail.schema.SubjectConfig;
import io.taffrail.schema.rules.RegistryException;
import io.taffrail.schema.rules.Scope;
import io.taffrail.schema.rules.SettingChanges;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** {@code /config} and {@code /mode}, for the registry, a context or a subject. */
final class SettingsEndpoint {

    private final Registry registry;
    private final RegistryRequestReader requests;

    SettingsEndpoint(Registry registry, RegistryRequestReader requests) {
        this.registry = registry;
        this.requests = requests;
    }

    JsonNode config(RegistryRequest request) throws IOException, InterruptedException {
        String subject = subject(request);
        if (request.isMethod("GET")) {
            return json(readConfig(request, subject));
        }
        boolean mayRestate =
                request.isMethod("PUT") && subject != null && mayOnlyRestate(request, subject);
        if (!mayRestate) {
            RegistryPermissions.require(request, Operation.ALTER_CONFIGS, subject);
        }
        if (request.isMethod("DELETE")) {
            return json(
                    PlannedChange.apply(
                            registry,
                            request.call(),
                            SettingChanges.withoutConfig(subject),
                            (image, _) -> configPlan(image, subject, null)));
        }
        SubjectConfig wanted = requests.config(request.call());
        if (mayRestate) {
            RegistryImage image = registry.known();
            if (wanted.equals(
                    SubjectConfig.EMPTY.with(Scope.config(image, subject).compatibility()))) {
                PlanRequest.of(request.call().request())
                        .confirm(() -> configPlan(image, subject, image.config(subject)));
                PlanRequest.markUnchanged(request.call().request());
                return echo(wanted);
            }
            RegistryPermissions.require(request, Operation.ALTER_CONFIGS, subject);
        }
        String alias = wanted.alias();
        if (alias != null && !alias.isEmpty()) {
            if (isContext(subject)) {
                throw RegistryException.notPermitted(
                        "Only a subject can have an alias: use /config/SUBJECT");
            }
            if (isContext(alias)) {
                throw RegistryException.invalidSubject(alias);
            }
            requireValid(alias);
        }
        PlannedChange.apply(
                registry,
                request.call(),
                SettingChanges.config(subject, wanted),
                (image, after) -> configPlan(image, subject, after));
        return echo(wanted);
    }

    /**
     * KafkaJS sets the compatibility after it registers a schema. A producer that cannot change it
     * may send the current level. Nothing is stored, so a later global level still applies.
     */
    private boolean mayOnlyRestate(RegistryRequest request, String subject) {
        RegistryImage image = registry.current();
        return image.hasSubject(subject)
                && RegistryPermissions.allows(request, Operation.WRITE, subject)
                && (Scope.mode(image, subject).isReadOnly()
                        || !RegistryPermissions.allows(request, Operation.ALTER_CONFIGS, subject));
    }

    private static Plan configPlan(
            RegistryImage image, @Nullable String subject, @Nullable SubjectConfig after) {
        SubjectConfig before = image.config(subject);
        return Plan.of(
                "alter_schema_config",
                "subject",
                subject,
                "before",
                before == null ? null : json(before),
                "after",
                after == null ? null : json(after));
    }

    /** Null for the whole registry. */
    private static @Nullable String subject(RegistryRequest request) {
        String subject = request.subject(1).text();
        return subject.isEmpty() ? null : subject;
    }

    private SubjectConfig readConfig(RegistryRequest request, @Nullable String subject) {
        RegistryImage image = registry.current();
        if (request.flag("defaultToGlobal")) {
            return Scope.config(image, subject);
        }
        SubjectConfig own = Scope.ownConfig(image, subject);
        if (own == null) {
            throw RegistryException.noCompatibility(String.valueOf(subject));
        }
        return own;
    }

    private static JsonNode json(SubjectConfig config) {
        return ConfigJson.write(JsonNodeFactory.instance.objectNode(), config);
    }

    /** Echoes the request, in which the level has a different name than in a read response. */
    private static JsonNode echo(SubjectConfig config) {
        ObjectNode response = JsonNodeFactory.instance.objectNode();
        Compatibility level = config.compatibility();
        if (level != null) {
            response.put("compatibility", level.name());
        }
        return ConfigJson.write(response, config.with(null));
    }

    JsonNode mode(RegistryRequest request) throws IOException, InterruptedException {
        String subject = subject(request);
        if (request.isMethod("GET")) {
            return json(readMode(request, subject));
        }
        RegistryPermissions.require(request, Operation.ALTER_CONFIGS, subject);
        if (request.isMethod("DELETE") && request.flag("recursive") && isContext(subject)) {
            String context = request.subject(1).context();
            return json(
                    PlannedChange.apply(
                            registry,
                            request.call(),
                            SettingChanges.withoutModes(subject),
                            (image, _) ->
                                    Plan.of(
                                            "delete_schema_modes",
                                            "context",
                                            context,
                                            "before",
                                            image.mode(subject),
                                            "subjects",
                                            image.subjectsWithMode(context))));
        }
        if (request.isMethod("DELETE")) {
            return json(
                    PlannedChange.apply(
                            registry,
                            request.call(),
                            SettingChanges.withoutMode(subject),
                            (image, _) -> modePlan(image, subject, null)));
        }
        String name = requests.textField(request.call(), "mode");
        Mode wanted = Mode.parse(name);
        if (wanted == null) {
            throw RegistryException.invalidMode(name);
        }
        if (subject != null && !Subject.parse(subject).name().isEmpty()) {
            requireValid(subject);
        }
        boolean isForced = request.flag("force");
        return json(
                PlannedChange.apply(
                        registry,
                        request.call(),
                        SettingChanges.mode(subject, wanted, isForced),
                        (image, after) -> modePlan(image, subject, after)));
    }

    private static Plan modePlan(
            RegistryImage image, @Nullable String subject, @Nullable Mode after) {
        return Plan.of(
                "alter_schema_mode",
                "subject",
                subject,
                "before",
                image.mode(subject),
                "after",
                after);
    }

    private static boolean isContext(@Nullable String subject) {
        return subject == null || Subject.parse(subject).name().isEmpty();
    }

    private static void requireValid(String subject) {
        if (!Subject.parse(subject).isValid()) {
            throw RegistryException.invalidSubject(subject);
        }
    }

    private Mode readMode(RegistryRequest request, @Nullable String subject) {
        RegistryImage image = registry.current();
        if (request.flag("defaultToGlobal")) {
            return Scope.mode(image, subject);
        }
        Mode own = Scope.ownMode(image, subject);
        if (own == null) {
            throw RegistryException.noMode(String.valueOf(subject));
        }
        return own;
    }

    private static JsonNode json(Mode mode) {
        return JsonNodeFactory.instance.objectNode().put("mode", mode.name());
    }
}
