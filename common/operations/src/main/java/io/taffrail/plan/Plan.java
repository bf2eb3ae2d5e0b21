package io.taffrail.plan;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The concrete targets of a destructive operation. Its id is a hash of them, so recomputing the
 * plan detects a change without any stored state.
 *
 * @param targets only values that are stable while the target is unchanged, in a stable order
 * @param hiddenState also identifies the targets, but must not be shown
 * @param effects computed only to be shown, and not part of the id
 */
public record Plan(
        String operation,
        List<Map<String, @Nullable Object>> targets,
        String hiddenState,
        Supplier<List<Effect>> effects) {

    private static final int ID_BYTES = 8;

    public Plan(String operation, List<Map<String, @Nullable Object>> targets) {
        this(operation, targets, "");
    }

    public Plan(String operation, List<Map<String, @Nullable Object>> targets, String hiddenState) {
        this(operation, targets, hiddenState, List::of);
    }

    public Plan withEffects(Supplier<List<Effect>> newEffects) {
        return new Plan(operation, targets, hiddenState, newEffects);
    }

    /** A plan with one target. */
    public static Plan of(String operation, @Nullable Object... namesAndValues) {
        return new Plan(operation, List.of(target(namesAndValues)));
    }

    /** A target from alternating field names and values. */
    public static Map<String, @Nullable Object> target(@Nullable Object... namesAndValues) {
        var target = new LinkedHashMap<String, @Nullable Object>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            target.put(String.valueOf(namesAndValues[i]), namesAndValues[i + 1]);
        }
        return target;
    }

    public String id() {
        var text = new StringBuilder(operation);
        for (Map<String, @Nullable Object> target : targets) {
            // The lengths keep a value that contains a separator from looking like two.
            target.forEach((name, value) ->
                    text.append('\n')
                            .append(name)
                            .append(
                                    value == null
                                            ? ""
                                            : "=" + value.toString().length() + ":" + value));
        }
        text.append('\n').append(hiddenState);
        try {
            byte[] hash =
                    MessageDigest.getInstance("SHA-256")
                            .digest(text.toString().getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(hash, 0, ID_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java runtime supports SHA-256.", e);
        }
    }

    /**
     * @param confirmedId the id from a dry run, or null to accept any targets
     * @throws PlanException if the targets differ from those of that dry run
     */
    public void require(@Nullable String confirmedId) {
        if (confirmedId != null && !confirmedId.equals(id())) {
            throw new PlanException(
                    PlanException.Kind.CHANGED,
                    "The target has changed since plan "
                            + confirmedId
                            + " was made, so nothing was applied. Review a new dry run.");
        }
    }
}
