package io.taffrail.bench.subscribers;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The frames and records that all subscribers have received. Owned by the subscriber loop's thread.
 */
final class SubscriberTracker implements WebSocketSubscriber.Listener {

    private static final int UNEXPECTED_FRAMES_MAX = 10;

    private final SoloJournal[] solos;
    private final GroupJournal group;
    private final int[] owners;
    private final long[] resumedNs;
    private final boolean[] wasOnVictim;
    private final List<String> unexpectedFrames = new ArrayList<>();
    private final int members;
    private long openings;
    private long unexpected;
    private boolean hasKilled;
    private int victim;

    /** Subscribers numbered below {@code members} belong to the group; the others have no group. */
    SubscriberTracker(int members, int solos, int partitions, int gateways) {
        this.members = members;
        this.solos = new SoloJournal[solos];
        Arrays.setAll(this.solos, _ -> new SoloJournal(partitions));
        this.group = new GroupJournal(partitions, gateways);
        this.owners = new int[partitions];
        this.resumedNs = new long[members + solos];
        this.wasOnVictim = new boolean[members + solos];
    }

    @Override
    public void opened(WebSocketSubscriber subscriber) {
        openings++;
        if (subscriber.isMember()) {
            resumed(subscriber);
        }
    }

    @Override
    public void record(WebSocketSubscriber subscriber, int partition, long offset, long id) {
        if (subscriber.isMember()) {
            group.received(
                    subscriber.number(),
                    subscriber.gateway(),
                    partition,
                    offset,
                    id,
                    System.nanoTime());
        } else {
            solos[subscriber.number() - members].received(partition, offset, id);
            resumed(subscriber);
        }
    }

    private void resumed(WebSocketSubscriber subscriber) {
        int number = subscriber.number();
        boolean isElsewhere = hasKilled && subscriber.gateway() != victim;
        // Records that the killed gateway had sent may still arrive.
        if (isElsewhere && wasOnVictim[number] && resumedNs[number] == 0) {
            resumedNs[number] = System.nanoTime();
        }
    }

    @Override
    public void changed(WebSocketSubscriber subscriber, int partition, boolean isAssigned) {
        owners[partition] += isAssigned ? 1 : -1;
    }

    @Override
    public void unexpected(WebSocketSubscriber subscriber, String frame) {
        unexpected++;
        if (unexpectedFrames.size() < UNEXPECTED_FRAMES_MAX) {
            unexpectedFrames.add(subscriber + ": " + frame);
        }
    }

    /** Starts measuring the recovery of that gateway's subscribers. */
    void onKill(int gateway, List<WebSocketSubscriber> subscribers, long nextId) {
        hasKilled = true;
        victim = gateway;
        for (WebSocketSubscriber each : subscribers) {
            wasOnVictim[each.number()] = each.gateway() == gateway;
        }
        group.died(gateway, nextId);
    }

    /** Whether every partition is assigned to exactly one member. */
    boolean isFullyAssigned() {
        return Arrays.stream(owners).allMatch(count -> count == 1);
    }

    boolean haveAllResumed() {
        for (int i = 0; i < wasOnVictim.length; i++) {
            if (wasOnVictim[i] && resumedNs[i] == 0) {
                return false;
            }
        }
        return group.allResumedNs() != 0;
    }

    /**
     * When the last subscriber of that kind reconnected or received its next record; 0 if one has
     * not yet.
     */
    long lastResumedNs(boolean ofMembers) {
        long last = 0;
        for (int i = 0; i < wasOnVictim.length; i++) {
            if (wasOnVictim[i] && (i < members) == ofMembers) {
                if (resumedNs[i] == 0) {
                    return 0;
                }
                last = Math.max(last, resumedNs[i]);
            }
        }
        return last;
    }

    /** The number of subscribers that were connected to the killed gateway. */
    long countOnVictim(boolean asMembers) {
        return IntStream.range(0, wasOnVictim.length)
                .filter(i -> wasOnVictim[i] && (i < members) == asMembers)
                .count();
    }

    GroupJournal group() {
        return group;
    }

    long soloReceived() {
        return Arrays.stream(solos).mapToLong(SoloJournal::received).sum();
    }

    long soloMissed() {
        return Arrays.stream(solos).mapToLong(SoloJournal::missed).sum();
    }

    long soloRepeated() {
        return Arrays.stream(solos).mapToLong(SoloJournal::repeated).sum();
    }

    int soloComplete(Produced.Totals totals) {
        return (int) Arrays.stream(solos).filter(each -> each.isComplete(totals)).count();
    }

    long openings() {
        return openings;
    }

    long unexpectedFrameCount() {
        return unexpected;
    }

    /** The first frames that were not expected. */
    List<String> unexpectedFrames() {
        return List.copyOf(unexpectedFrames);
    }
}
