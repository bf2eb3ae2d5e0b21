package io.taffrail.cli.setup;

import io.taffrail.cli.setup.Change.Difference;
import io.taffrail.plan.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The PUT of a webhook or an inbound endpoint. No response reveals the current secret, but a PUT
 * with another one is rejected, and then needs a rotation.
 *
 * @param rotated the new secret, or null if it is unchanged
 */
record SecretPut(String path, ObjectNode body, JsonNode plan, @Nullable String rotated) {

    private static final String SECRET = "secret";

    static SecretPut plan(
            Planning planning, String topic, String path, ObjectNode body, boolean exists)
            throws InterruptedException {
        Api api = planning.api();
        try {
            return new SecretPut(
                    path, body, api.dryRun("PUT", planning.onTopic(topic, path), body), null);
        } catch (Rejection e) {
            if (!exists || !body.has(SECRET) || e.status() != Rejection.INVALID) {
                throw e;
            }
        }
        ObjectNode others = body.deepCopy();
        String secret = others.remove(SECRET).asString();
        JsonNode plan = api.dryRun("PUT", planning.onTopic(topic, path), others);
        api.dryRun("POST", path + "/rotate", Map.of(SECRET, secret));
        return new SecretPut(path, others, plan, secret);
    }

    /** The change, with the rotation. */
    Change change(boolean isNew, Section section, String name, List<Difference> others) {
        List<Difference> differences = new ArrayList<>(others);
        List<Effect> effects = new ArrayList<>(Api.effects(plan));
        if (rotated != null) {
            differences.add(new Difference(SECRET, Change.HIDDEN, Change.HIDDEN));
            effects.add(Effect.note("The old secret stays valid for 24 hours."));
        }
        return Change.of(isNew, section, name, differences, effects);
    }

    /** The topic's id, the revision and the values that a plan hides. */
    String state() {
        return plan.at("/targets/0")
                + ""
                + body.path("url")
                + body.path("headers")
                + body.path(SECRET)
                + rotated;
    }

    /** The response can contain a generated secret. */
    JsonNode send(Api api) throws InterruptedException {
        JsonNode response = api.send("PUT", path, body);
        if (rotated != null) {
            api.send("POST", path + "/rotate", Map.of(SECRET, rotated));
        }
        return response;
    }

    @Override
    public String toString() {
        return "PUT " + path;
    }
}
