package io.taffrail.cli.setup;

import io.taffrail.plan.Effect;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What happens to one resource. Nothing in it is secret. */
record Change(
        Action action,
        Section section,
        String name,
        List<Difference> differences,
        List<Effect> effects) {

    static final String HIDDEN = "(hidden)";

    enum Action {
        CREATE,
        CHANGE,
        DELETE
    }

    /** A null value is the default. */
    record Difference(String name, @Nullable String before, @Nullable String after) {}

    static Change of(
            boolean isNew,
            Section section,
            String name,
            List<Difference> differences,
            List<Effect> effects) {
        return new Change(
                isNew ? Action.CREATE : Action.CHANGE, section, name, differences, effects);
    }

    static Change deletion(Section section, String name, List<Effect> effects) {
        return new Change(Action.DELETE, section, name, List.of(), effects);
    }

    boolean needsConfirmation() {
        return action == Action.DELETE || effects.stream().anyMatch(Effect::isLoss);
    }
}
