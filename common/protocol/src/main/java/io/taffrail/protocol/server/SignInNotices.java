package io.taffrail.protocol.server;

import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.wire.Api;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts failures of authentication, encryption and authorization, and logs them at a limited rate,
 * because a client with a wrong password retries forever. Thread-safe.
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
     * @param how the SASL mechanism, "TLS" or "nothing"
     * @param why must not contain a secret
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

    /** Reports a request that the ACLs deny. */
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

    /** Reports a client that still connects without the required security during a transition. */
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

    /** Clients control some of this text, and must not be able to forge log lines. */
    private static String printable(String text) {
        String bounded =
                text.length() > CHARACTERS_MAX ? text.substring(0, CHARACTERS_MAX) + "…" : text;
        return bounded.replaceAll("\\p{Cntrl}", "?");
    }

    /** A rate limiter for log messages that counts the suppressed ones. */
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
