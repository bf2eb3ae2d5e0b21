package io.taffrail.gateway.consume;

import io.taffrail.gateway.consume.PullRejectedException.Reason;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * A consumer's {@code topic_pattern}: a Java regular expression with a limit on its work. RE2 would
 * need no limit, but has no lookahead and no backreferences. A Java matcher cannot be interrupted,
 * so the text that it reads counts its steps. Immutable.
 */
public final class TopicPattern {

    private static final int CHARS_MAX = 249;

    /** The steps of one pass over all topics: tens of milliseconds, and more for each topic. */
    private static final long STEPS_MAX = 5_000_000;

    private static final long STEPS_PER_TOPIC = 5_000;

    /** Quoted text, escapes and group openers, or in group 1 a quantifier or an alternative. */
    private static final Pattern TOKEN =
            Pattern.compile(
                    "(?s)\\\\Q.*?(?:\\\\E|\\z)|\\\\x\\{\\w+}|\\\\c?.|\\(\\?"
                            + "|(\\||(?:[?*+]|\\{([\\d\\s]+)[\\d\\s,]*})[?+]?+)(?!-)");

    /**
     * Matches everywhere, and calls {@link CharSequence#length}. It follows every choice, since
     * backtracking over empty matches reads no character.
     */
    private static final String STEP = "(?=)";

    private final String text;
    private final Pattern counted;

    /**
     * @throws PullRejectedException when the text is too long or is not a regular expression
     */
    public TopicPattern(String text) {
        this.text = text;
        if (text.length() > CHARS_MAX) {
            throw PullRejectedException.of(
                    Reason.INVALID,
                    "topic_pattern has "
                            + text.length()
                            + " characters and the limit is "
                            + CHARS_MAX);
        }
        try {
            var _ = Pattern.compile(text);
            counted = Pattern.compile(TOKEN.matcher(text).replaceAll(this::withStep));
        } catch (PatternSyntaxException e) {
            throw invalid("is not a regular expression: " + e.getDescription());
        }
    }

    private String withStep(MatchResult token) {
        String repeats = token.group(2);
        // The required repetitions of an empty match are not counted as steps.
        if (repeats != null && repeats.replaceAll("^[0\\s]+|\\s", "").length() > 3) {
            throw invalid(
                    "requires "
                            + repeats
                            + " repetitions and the limit is 999: a topic name has at most "
                            + CHARS_MAX
                            + " characters");
        }
        return Matcher.quoteReplacement(token.group()) + (token.group(1) == null ? "" : STEP);
    }

    /**
     * Tests whole topic names, for one pass over the topics on one thread. The predicate throws
     * {@link PullRejectedException} when the pass exceeds its limit.
     */
    public Predicate<String> newMatcher() {
        return new CountedName()::matches;
    }

    private PullRejectedException invalid(String why) {
        return PullRejectedException.of(Reason.INVALID, "topic_pattern " + text + " " + why);
    }

    private final class CountedName implements CharSequence {

        private String name = "";
        private long stepsMax = STEPS_MAX;
        private long steps;

        boolean matches(String topic) {
            name = topic;
            stepsMax += STEPS_PER_TOPIC;
            try {
                // Only with transparent bounds does a lookahead read the length.
                return counted.matcher(this).useTransparentBounds(true).matches();
            } catch (StackOverflowError e) {
                throw tooComplex();
            }
        }

        private void step() {
            if (++steps > stepsMax) {
                throw tooComplex();
            }
        }

        private PullRejectedException tooComplex() {
            return invalid(
                    "is too complex: it did not finish within the limit of "
                            + stepsMax
                            + " steps, at topic "
                            + name
                            + ". Remove nested repetitions such as (a+)+, or list the topics");
        }

        @Override
        public int length() {
            step();
            return name.length();
        }

        @Override
        public char charAt(int index) {
            step();
            return name.charAt(index);
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return name.subSequence(start, end);
        }

        @Override
        public String toString() {
            return name;
        }
    }
}
