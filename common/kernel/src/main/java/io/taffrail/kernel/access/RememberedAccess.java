package io.taffrail.kernel.access;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Caches authorization decisions for topics, which every produce and fetch request repeats. It is
 * valid for one set of rules and is discarded with them.
 */
public final class RememberedAccess implements Access {

    /** Caching does not help a client that uses more topics than this. */
    private static final int ANSWERS_MAX = 10_000;

    private final Access rules;
    private final Map<Question, Boolean> answers = new ConcurrentHashMap<>();

    private record Question(Operation operation, String topic) {}

    private RememberedAccess(Access rules) {
        this.rules = rules;
    }

    public static Access of(Access rules) {
        return rules instanceof ToEverything ? rules : new RememberedAccess(rules);
    }

    @Override
    public Caller caller() {
        return rules.caller();
    }

    @Override
    public boolean allows(Operation operation, ResourceKind kind, String name) {
        if (kind != ResourceKind.TOPIC) {
            return rules.allows(operation, kind, name);
        }
        var question = new Question(operation, name);
        Boolean known = answers.get(question);
        if (known != null) {
            return known;
        }
        boolean answer = rules.allows(operation, kind, name);
        if (answers.size() < ANSWERS_MAX) {
            answers.put(question, answer);
        }
        return answer;
    }

    @Override
    public boolean isDenied(Operation operation, ResourceKind kind, String name) {
        return rules.isDenied(operation, kind, name);
    }

    @Override
    public boolean isGranted(Operation operation, ResourceKind kind, String name) {
        return rules.isGranted(operation, kind, name);
    }

    @Override
    public boolean covers(String user) {
        return rules.covers(user);
    }

    @Override
    public boolean allowsAny(Operation operation, ResourceKind kind) {
        return rules.allowsAny(operation, kind);
    }
}
