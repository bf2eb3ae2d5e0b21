package io.taffrail.protocol.server;

import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.RememberedAccess;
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
    private volatile Judged judged;

    /** The caller's permissions, cached for those rules. */
    private record Judged(AccessRules rules, Caller caller, Access access) {}

    ConnectionAccess(Supplier<AccessRules> rules, ListenerSecurity listener, Caller caller) {
        this.rules = rules;
        this.listener = listener;
        this.caller = caller;
        this.judged = judge(rules.get(), caller);
    }

    /** Sets the caller once the client has authenticated. */
    void become(Caller known) {
        caller = known;
    }

    Caller caller() {
        return caller;
    }

    Access now() {
        AccessRules present = rules.get();
        Caller asking = caller;
        Judged last = judged;
        if (last.rules() != present || !last.caller().equals(asking)) {
            last = judge(present, asking);
            judged = last;
        }
        return last.access();
    }

    private Judged judge(AccessRules rules, Caller caller) {
        Access access = RememberedAccess.of(rules.of(caller));
        return new Judged(rules, caller, listener.limit(access, rules.settings()));
    }
}
