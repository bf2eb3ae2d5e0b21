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
final class SecurityFailureLog {

    private static final Logger LOG = LoggerFactory.getLogger(SecurityFailureLog.class);
    private static final long LOG_INTERVAL_NS = 30_000_000_000L;
    private static final int CHARACTERS_MAX = 300;

    private final RequestObserver observer;
    private final LogThrottle rejections;
    private final LogThrottle unsecured;
    private final LogThrottle denials;

    SecurityFailureLog(Clock clock, RequestObserver observer) {
        this.observer = observer;
        this.rejections = new LogThrottle(clock);
        this.unsecured = new LogThrottle(clock);
        this.denials = new LogThrottle(clock);
    }

    /**
     * @param how the SASL mechanism, "TLS" or "nothing"
     * @param why must not contain a secret
     */
    void onRejected(String listener, String host, String how, String why) {
        observer.onAuthenticationFailed();
        if (rejections.isDue()) {
            LOG.warn(
                    "rejected a client at {} on listener {} (using {}): {}{}",
                    host,
                    listener,
                    printable(how),
                    printable(why),
                    rejections.suppressedSuffix());
        }
    }

    /** Reports a request that the ACLs deny. */
    void onDenied(String listener, Caller caller, Api api) {
        observer.onDenied();
        if (denials.isDue()) {
            LOG.info(
                    "{} at {} lacks a permission required for {} on listener {}: add an ACL to grant it{}",
                    printable(caller.principal().toString()),
                    caller.host(),
                    api.name(),
                    listener,
                    denials.suppressedSuffix());
        }
    }

    /** Reports a client that still connects without the required security during a transition. */
    void onUnsecured(String listener, String host) {
        if (unsecured.isDue()) {
            LOG.warn(
                    "a client at {} connected to listener {} without its required security, and will be rejected"
                            + " once taffrail.security.transition is disabled{}",
                    host,
                    listener,
                    unsecured.suppressedSuffix());
        }
    }

    /** Clients control some of this text, and must not be able to forge log lines. */
    private static String printable(String text) {
        String truncated =
                text.length() > CHARACTERS_MAX ? text.substring(0, CHARACTERS_MAX) + "…" : text;
        return truncated.replaceAll("\\p{Cntrl}", "?");
    }

    /** A rate limiter for log messages that counts the suppressed ones. */
    private static final class LogThrottle {

        private final Clock clock;
        private boolean isFirst = true;
        private long loggedNs;
        private long suppressed;

        LogThrottle(Clock clock) {
            this.clock = clock;
        }

        synchronized boolean isDue() {
            long nowNs = clock.nanoTime();
            if (!isFirst && nowNs - loggedNs < LOG_INTERVAL_NS) {
                suppressed++;
                return false;
            }
            isFirst = false;
            loggedNs = nowNs;
            return true;
        }

        synchronized String suppressedSuffix() {
            long count = suppressed;
            suppressed = 0;
            return count == 0 ? "" : " (and " + count + " more since the last report)";
        }
    }
}
