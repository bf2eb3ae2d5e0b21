package io.taffrail.schema;

import org.jspecify.annotations.Nullable;

/**
 * The name of a subject. Each context has its own subjects and ids. Outside the default context, a
 * name is written {@code :.context:name}. An empty name refers to the context itself.
 *
 * @param context starts with a dot; the default context is only a dot
 */
public record Subject(String context, String name) {

    public static final String DEFAULT_CONTEXT = ".";

    /** The settings of this context apply if no narrower scope has any. */
    public static final String GLOBAL_CONTEXT = ".__GLOBAL";

    private static final String GLOBAL_NAME = "__GLOBAL";
    private static final String PREFIX = ":.";

    public static Subject parse(String text) {
        if (!text.startsWith(PREFIX)) {
            return new Subject(DEFAULT_CONTEXT, text);
        }
        int colon = text.indexOf(':', PREFIX.length());
        return colon < 0
                ? new Subject(text.substring(1), "")
                : new Subject(text.substring(1, colon), text.substring(colon + 1));
    }

    /** Resolves a name from a reference or a path against the enclosing context. */
    public static Subject within(String context, String text) {
        Subject subject = parse(text);
        return subject.isInDefaultContext() ? new Subject(context, subject.name) : subject;
    }

    /** Parses a context name, with or without its dot and colons; null if it is invalid. */
    public static @Nullable String parseContext(String text) {
        String name = text.startsWith(":") ? text.substring(1) : text;
        name = name.endsWith(":") ? name.substring(0, name.length() - 1) : name;
        if (name.contains(":")) {
            return null;
        }
        return name.startsWith(DEFAULT_CONTEXT) ? name : DEFAULT_CONTEXT + name;
    }

    public boolean isInDefaultContext() {
        return context.equals(DEFAULT_CONTEXT);
    }

    /** Whether schemas can be registered under that name. */
    public boolean isValid() {
        return !name.equals(GLOBAL_NAME)
                && text().chars().noneMatch(Character::isISOControl)
                && !context.equals(GLOBAL_CONTEXT);
    }

    /** The name as it is stored and displayed. */
    public String text() {
        return isInDefaultContext() ? name : ":" + context + ":" + name;
    }

    @Override
    public String toString() {
        return text();
    }
}
