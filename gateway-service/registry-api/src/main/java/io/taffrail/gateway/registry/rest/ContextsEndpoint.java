package io.taffrail.gateway.registry.rest;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.registry.Registry;
import io.taffrail.kernel.access.Operation;
import io.taffrail.plan.Plan;
import io.taffrail.schema.rules.Deletions;
import io.taffrail.schema.rules.SchemaLookup;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.StringNode;

/** {@code /contexts}: the namespaces of subjects and ids. */
final class ContextsEndpoint {

    private final Registry registry;

    ContextsEndpoint(Registry registry) {
        this.registry = registry;
    }

    JsonNode list(RegistryRequest request) {
        String prefix = request.call().query("contextPrefix", "");
        ArrayNode response = JsonNodeFactory.instance.arrayNode();
        request.page(
                        SchemaLookup.contexts(registry.current()).stream()
                                .filter(each -> each.startsWith(prefix)))
                .forEach(response::add);
        return response;
    }

    JsonNode delete(RegistryRequest request) {
        HttpCall call = request.call();
        String context = request.context();
        RegistryPermissions.require(request, Operation.ALTER, null);
        return StringNode.valueOf(
                PlannedChange.apply(
                        registry,
                        call,
                        Deletions.context(context),
                        (_, deleted) -> Plan.of("delete_context", "context", deleted)));
    }
}
