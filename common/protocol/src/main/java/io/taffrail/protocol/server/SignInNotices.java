package io.taffrail.protocol.server;

import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.wire.Api;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts clients that could not sign in or encrypt, or lacked a right, and logs them now and then:
 * a program with a wrong password tries again for ever. Any thread.
 */
final class SignInNotices {

    private static final Logger LOG = LoggerFactory.getLogger(SignInNotices.class);
    private static final long TELL_AGAIN_NS = 30_000_000_000L;
    private static final int CHARACTERS_MAX = 300;

    private final RequestObserver observer;
    private final Pace refused;
    private final Pace unsigned;
    private final Pace lacks;

    SignInNotices(Clock clock, RequestObserver observer) {
        this.observer = observer;
        this.refused = new Pace(clock);
        this.unsigned = new Pace(clock);
        this.lacks = new Pace(clock);
    }

    /**
     * @param how the mechanism, TLS, or nothing
     * @param why without any secret
     */
    void onRefused(String listener, String host, String how, String why) {
        observer.onSignInRefused();
        if (refused.isDue()) {
            LOG.warn(
                    "rejected a client at {} on listener {} (using {}): {}{}",
                    host,
                    listener,
                    printable(how),
                    printable(why),
                    refused.others());
        }
    }

    /** A user wants more than the ACLs allow. */
    void onLack(String listener, Caller caller, Api api) {
        observer.onLack();
        if (lacks.isDue()) {
            LOG.info(
                    "{} at {} lacks a permission required for {} on listener {}: add an ACL to grant it{}",
                    printable(caller.principal().toString()),
                    caller.host(),
                    api.name(),
                    listener,
                    lacks.others());
        }
    }

    /** Who still does as before, while a cluster changes over. */
    void onUnsigned(String listener, String host) {
        if (unsigned.isDue()) {
            LOG.warn(
                    "a client at {} connected to listener {} without its required security, and will be rejected"
                            + " once taffrail.security.transition is disabled{}",
                    host,
                    listener,
                    unsigned.others());
        }
    }

    /** Clients choose some of these words, which must not look like lines of this node. */
    private static String printable(String text) {
        String bounded =
                text.length() > CHARACTERS_MAX ? text.substring(0, CHARACTERS_MAX) + "…" : text;
        return bounded.replaceAll("\\p{Cntrl}", "?");
    }

    /** Lets through one of many, and counts the rest. */
    private static final class Pace {

        private final Clock clock;
        private boolean isFirst = true;
        private long toldNs;
        private long untold;

        Pace(Clock clock) {
            this.clock = clock;
        }

        synchronized boolean isDue() {
            long nowNs = clock.nanoTime();
            if (!isFirst && nowNs - toldNs < TELL_AGAIN_NS) {
                untold++;
                return false;
            }
            isFirst = false;
            toldNs = nowNs;
            return true;
        }

        synchronized String others() {
            long count = untold;
            untold = 0;
            return count == 0 ? "" : " (and " + count + " more since the last report)";
        }
    }
}
