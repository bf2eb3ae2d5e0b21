package io.taffrail.protocol.server;

import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.access.CachedAccess;
import io.taffrail.kernel.access.Caller;
import io.taffrail.protocol.security.ListenerSecurity;
import java.util.function.Supplier;

/**
 * A connection's caller and its permissions under the current rules. Written on the connection's
 * event loop; any thread may read.
 */
final class ConnectionAccess {

    private final Supplier<AccessRules> rules;
    private final ListenerSecurity listener;
    private volatile Caller caller;
    private volatile EvaluatedAccess cached;

    /** The caller's permissions, cached for those rules. */
    private record EvaluatedAccess(AccessRules rules, Caller caller, Access access) {}

    ConnectionAccess(Supplier<AccessRules> rules, ListenerSecurity listener, Caller caller) {
        this.rules = rules;
        this.listener = listener;
        this.caller = caller;
        this.cached = evaluate(rules.get(), caller);
    }

    /** Sets the caller once the client has authenticated. */
    void setCaller(Caller authenticated) {
        caller = authenticated;
    }

    Caller caller() {
        return caller;
    }

    Access current() {
        AccessRules currentRules = rules.get();
        Caller currentCaller = caller;
        EvaluatedAccess last = cached;
        if (last.rules() != currentRules || !last.caller().equals(currentCaller)) {
            last = evaluate(currentRules, currentCaller);
            cached = last;
        }
        return last.access();
    }

    private EvaluatedAccess evaluate(AccessRules rules, Caller caller) {
        Access access = CachedAccess.of(rules.of(caller));
        return new EvaluatedAccess(rules, caller, listener.limit(access, rules.settings()));
    }
}
