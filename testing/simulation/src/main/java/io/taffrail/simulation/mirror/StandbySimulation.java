package io.taffrail.simulation.mirror;

import io.taffrail.copy.mirror.ForcedPromotion;
import io.taffrail.copy.mirror.Mirror;
import io.taffrail.copy.mirror.MirrorOptions;
import io.taffrail.copy.mirror.Overview;
import io.taffrail.copy.mirror.Promotion;
import io.taffrail.copy.run.CopyException;
import io.taffrail.copy.run.Limits;
import io.taffrail.simulation.backup.Site;
import io.taffrail.simulation.cluster.Violation;
import io.taffrail.simulation.mirror.OperatedCluster.Kind;
import io.taffrail.simulation.mirror.OperatedCluster.Subject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Operators change a primary and its standby in any order. Whenever the status is healthy, the
 * standby has the primary's state, and a promotion keeps it. A pair becomes healthy by itself, or
 * else after the remedies for deleted and promoted topics.
 */
public final class StandbySimulation {

    /** Every kind of state is compared and reported within this time. */
    private static final long SETTLE_MS = 16_000;

    private static final int NEVER = Integer.MAX_VALUE;
    private static final Limits LIMITS = new Limits(1, 100_000, 0, 0, 10_000, 0, 0, 0);

    /** The last topic is neither deleted nor promoted early, so that the pair remains a standby. */
    private static final List<String> DISPOSABLE = OperatedCluster.TOPICS.subList(0, 2);

    private final Random random;
    private final Site source;
    private final Site target;
    private final List<String> history = new ArrayList<>();

    /** The topics that an operator has deleted in the primary or tried to promote. */
    private final Set<String> disturbed = new TreeSet<>();

    /**
     * The topics that a planned promotion may have handed over, with their webhooks and endpoints.
     */
    private final Set<String> handedOver = new TreeSet<>();

    private @Nullable SimCommand mirror;
    private int healthy;
    private int unhealthy;

    private enum Step {
        WRITE,
        ERASE,
        DELETE,
        DELETE_COPY,
        RETIRE,
        KEEP,
        COMMIT,
        WORK,
        DELETE_GROUP,
        TRY_CONSUMER,
        USER,
        WEBHOOK,
        ENDPOINT,
        DRILL,
        MOVE,
        DRY_RUN,
        KILL_MIRROR,
        START_MIRROR
    }

    /** How often the status had each result. */
    public record Tally(int healthy, int unhealthy, List<String> history) {}

    public StandbySimulation(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
        source = new Site(random, 1);
        target = new Site(random, 1, source);
    }

    public Tally run() {
        try (source) {
            source.start(() -> operate(new OperatedCluster(source), new OperatedCluster(target)));
            source.join();
        }
        return new Tally(healthy, unhealthy, history);
    }

    private void operate(OperatedCluster primary, OperatedCluster standby) {
        for (String topic : OperatedCluster.TOPICS) {
            primary.write(topic);
            primary.move("g", false, topic, 1);
            primary.toggleWebhook(topic);
            primary.toggleEndpoint(topic);
        }
        primary.toggleUser("a");
        startMirror(MirrorOptions.ALL);
        source.sleeper.sleep(5_000);
        // With few kinds of steps, the same ones meet more often.
        List<Step> steps = new ArrayList<>(List.of(Step.values()));
        Collections.shuffle(steps, random);
        for (int round = 0; round < 3; round++) {
            for (int i = 0; i < 5; i++) {
                take(pick(steps.subList(0, 6)), primary, standby);
                source.sleeper.sleep(random.nextInt(2_500));
            }
            if (isHealthy()) {
                requireEqual(primary, standby, promotedIn(standby));
            } else {
                copyAgain(standby);
                require(isHealthy(), "the remedies have not made the pair healthy");
                requireEqual(primary, standby, Set.of());
            }
        }
        Set<String> earlier = promotedIn(standby);
        boolean isForced = random.nextBoolean();
        if (!isForced && random.nextBoolean()) {
            killMirror();
            history.add("an outstanding erasure");
            primary.erase(OperatedCluster.TOPICS.getLast(), pick(OperatedCluster.KEYS));
        }
        promote(MirrorOptions.ALL, isForced, random.nextInt(150));
        String failure = promote(MirrorOptions.ALL, isForced, NEVER);
        require(failure == null, "a healthy standby is not promoted: " + failure);
        source.sleeper.sleep(3_000);
        requireEqual(primary, standby, earlier);
        killMirror();
    }

    private void take(Step step, OperatedCluster primary, OperatedCluster standby) {
        String topic = pick(DISPOSABLE);
        String group = pick(OperatedCluster.GROUPS);
        history.add(step + " " + topic + " " + group);
        switch (step) {
            case WRITE -> primary.write(topic);
            case ERASE -> {
                // A promoted topic has its own erasures.
                if (!standby.isPromoted(topic)) {
                    if (random.nextBoolean()) {
                        primary.write(topic);
                    }
                    primary.erase(topic, pick(OperatedCluster.KEYS));
                }
            }
            case DELETE, RETIRE, KEEP -> {
                disturbed.add(topic);
                primary.delete(topic);
                if (step == Step.RETIRE) {
                    standby.delete(topic);
                } else if (step == Step.KEEP) {
                    source.sleeper.sleep(5_000);
                    promote(only(List.of(topic)), true, NEVER);
                }
            }
            case DELETE_COPY -> standby.delete(topic);
            case COMMIT, WORK -> {
                if (primary.has(topic)) {
                    primary.move(
                            group,
                            step == Step.WORK,
                            topic,
                            random.nextLong(primary.end(topic) + 1));
                }
            }
            case DELETE_GROUP -> primary.deleteGroup(group);
            case TRY_CONSUMER -> {
                if (standby.has(topic)
                        && hasConsumers(primary, group)
                        && hasConsumers(standby, group)) {
                    standby.consume(group, topic);
                }
            }
            case USER -> primary.toggleUser(topic);
            case WEBHOOK -> primary.toggleWebhook(topic);
            case ENDPOINT -> primary.toggleEndpoint(topic);
            case DRILL, MOVE -> {
                disturbed.add(topic);
                if (step == Step.MOVE) {
                    handedOver.add(topic);
                }
                promote(
                        only(List.of(topic)),
                        step == Step.DRILL,
                        random.nextInt(3) == 0
                                ? random.nextInt(step == Step.DRILL ? 25 : 200)
                                : NEVER);
            }
            case DRY_RUN -> requireHarmlessDryRun(primary, standby);
            case KILL_MIRROR -> killMirror();
            case START_MIRROR -> startMirror(MirrorOptions.ALL);
        }
    }

    private static boolean hasConsumers(OperatedCluster cluster, String group) {
        return cluster.state()
                .containsKey(new Subject(Kind.OFFSET, OperatedCluster.TOPICS.getLast(), group));
    }

    private void requireHarmlessDryRun(OperatedCluster primary, OperatedCluster standby) {
        killMirror();
        source.sleeper.sleep(500);
        standby.awaitErasures();
        Supplier<List<Object>> both =
                () -> List.of(primary.state(), standby.state(), promotedIn(standby));
        List<Object> before = both.get();
        attempt(
                newCommand(NEVER),
                command -> promotion(command, MirrorOptions.ALL).promote(0, 2, true));
        require(both.get().equals(before), "a dry run has changed a cluster");
    }

    private boolean isHealthy() {
        if (mirror == null) {
            startMirror(MirrorOptions.ALL);
        }
        source.sleeper.sleep(SETTLE_MS);
        Overview status = Overview.read(target.connect(), MirrorOptions.ALL, target.newRun(1_000));
        if (!status.needsAttention()) {
            history.add("healthy");
            healthy++;
            return true;
        }
        history.add(
                Stream.concat(
                                status.topics().stream().flatMap(each -> each.problems().stream()),
                                status.kinds().stream().flatMap(each -> each.problems().stream()))
                        .toList()
                        .toString());
        unhealthy++;
        require(!disturbed.isEmpty(), "the pair is unhealthy without a cause");
        return false;
    }

    /** The remedy of the manual for every problem of a topic. */
    private void copyAgain(OperatedCluster standby) {
        disturbed.forEach(standby::delete);
        startMirror(only(List.copyOf(disturbed)));
        source.sleeper.sleep(3_000);
        killMirror();
        disturbed.clear();
        handedOver.clear();
    }

    private static Set<String> promotedIn(OperatedCluster standby) {
        return new TreeSet<>(OperatedCluster.TOPICS.stream().filter(standby::isPromoted).toList());
    }

    private void requireEqual(
            OperatedCluster primary, OperatedCluster standby, Set<String> promoted) {
        Map<Subject, Object> expected = primary.state();
        Map<Subject, Object> found = standby.state();
        Set<Subject> subjects = new LinkedHashSet<>(expected.keySet());
        subjects.addAll(found.keySet());
        for (Subject each : subjects) {
            // A promoted topic has its own positions, and can outlive its original.
            boolean mayDiffer =
                    promoted.contains(each.topic())
                            && switch (each.kind()) {
                                case RECORDS -> !expected.containsKey(each);
                                case WEBHOOK, ENDPOINT ->
                                        handedOver.contains(each.topic())
                                                || !(found.containsKey(each)
                                                        || primary.has(each.topic()));
                                default ->
                                        handedOver.contains(each.topic())
                                                || !primary.has(each.topic());
                            };
            require(
                    mayDiffer || Objects.equals(expected.get(each), found.get(each)),
                    "a healthy standby has %s instead of %s as %s"
                            .formatted(found.get(each), expected.get(each), each));
        }
    }

    private void require(boolean condition, String violation) {
        if (!condition) {
            throw new Violation("%s, after %s", violation, history);
        }
    }

    private void startMirror(MirrorOptions options) {
        killMirror();
        SimCommand started = newCommand(NEVER);
        mirror = started;
        source.start(() ->
                attempt(
                        started,
                        command ->
                                new Mirror(
                                                command.source,
                                                command.target,
                                                options,
                                                1,
                                                command.run,
                                                _ -> {})
                                        .run()));
    }

    private void killMirror() {
        if (mirror != null) {
            mirror.kill();
            mirror = null;
        }
    }

    private @Nullable String promote(MirrorOptions options, boolean isForced, int crashStep) {
        return attempt(
                newCommand(crashStep),
                command -> {
                    if (isForced) {
                        ForcedPromotion.promote(
                                command.target, options, command.run, _ -> {}, false);
                    } else {
                        promotion(command, options).promote(0, 2, false);
                    }
                });
    }

    private static Promotion promotion(SimCommand command, MirrorOptions options) {
        return new Promotion(command.source, command.target, options, command.run, _ -> {});
    }

    private SimCommand newCommand(int crashStep) {
        return new SimCommand(
                source,
                Release.TAFFRAIL.of(source),
                Release.TAFFRAIL.of(target),
                LIMITS,
                new Random(random.nextLong()),
                crashStep);
    }

    /** Returns why the command has failed, or null. */
    private static @Nullable String attempt(SimCommand command, Consumer<SimCommand> action) {
        try {
            action.accept(command);
            return null;
        } catch (SimCommand.Crash | CopyException e) {
            return e.toString();
        } finally {
            command.kill();
        }
    }

    private static MirrorOptions only(List<String> topics) {
        return new MirrorOptions(topics, List.of(), List.of(), true);
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
