package io.taffrail.gateway.access;

import io.taffrail.kernel.runtime.Clock;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What has been used of what may be used in a second, by whom. A user who was idle may use the same
 * of some seconds at once. Any thread may ask.
 */
final class Allowances {

    /** Above it, those are forgotten who were idle for a while. */
    private static final int OWNERS_MAX = 10_000;

    private static final long IDLE_NS = 60_000_000_000L;
    private static final double NS_PER_S = 1e9;
    private static final double MS_PER_S = 1e3;

    private final ConcurrentHashMap<Object, Balance> balances = new ConcurrentHashMap<>();
    private final Clock clock;

    /** What is left at a time; below 0 when more was used. */
    private record Balance(double left, long atNs) {

        double leftAt(long nowNs, double perS, double most) {
            return Math.min(most, left + perS * (nowNs - atNs) / NS_PER_S);
        }
    }

    /**
     * A rate that a user may use.
     *
     * @param owner equal objects share it
     * @param burstS of how many seconds it may be used at once
     */
    record Rate(Object owner, double perS, int burstS) {

        double most() {
            return perS * burstS;
        }
    }

    Allowances(Clock clock) {
        this.clock = clock;
    }

    /** After how many milliseconds more may be used; 0 for now. */
    long waitMs(Rate rate) {
        Balance known = balances.get(rate.owner());
        if (known == null) {
            return 0;
        }
        double left = known.leftAt(clock.nanoTime(), rate.perS(), rate.most());
        return left >= 0 ? 0 : (long) Math.ceil(-left / rate.perS() * MS_PER_S);
    }

    void use(Rate rate, double amount) {
        long nowNs = clock.nanoTime();
        if (balances.size() >= OWNERS_MAX) {
            balances.values().removeIf(balance -> nowNs - balance.atNs() > IDLE_NS);
        }
        balances.compute(
                rate.owner(),
                (_, known) -> {
                    double left =
                            known == null
                                    ? rate.most()
                                    : known.leftAt(nowNs, rate.perS(), rate.most());
                    return new Balance(left - amount, nowNs);
                });
    }
}
