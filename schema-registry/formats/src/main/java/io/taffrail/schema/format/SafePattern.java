package io.taffrail.schema.format;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;

/**
 * A schema's regular expression, matched anywhere in a text. RE2 runs in linear time, but lacks
 * some features that schemas use, such as {@code (?!…)}. Those patterns use Java's engine, which is
 * stopped if it takes too long.
 */
interface SafePattern {

    double COPIES_MAX = 100_000;

    /** Captures the last number of a repetition such as {@code {2,5}}. */
    java.util.regex.Pattern REPETITION =
            java.util.regex.Pattern.compile("\\{(?:\\d{1,9},)?(\\d{1,9}),?\\}");

    boolean isFoundIn(String text);

    /** Throws an {@link IllegalArgumentException} if the pattern is invalid. */
    static SafePattern of(String pattern) {
        return compile(EcmaPatterns.forJava(pattern));
    }

    private static SafePattern compile(String regex) {
        if (copies(regex) > COPIES_MAX) {
            return stoppable(regex);
        }
        try {
            Pattern pattern = Pattern.compile(regex);
            return text -> pattern.matcher(text).find();
        } catch (PatternSyntaxException e) {
            return stoppable(regex);
        }
    }

    /**
     * Estimates how many copies of a subpattern RE2 makes, because it expands {@code (a{100}){100}}
     * in full.
     */
    private static double copies(String regex) {
        return REPETITION
                .matcher(regex)
                .results()
                .mapToDouble(found -> Double.parseDouble(found.group(1)))
                .filter(times -> times > 1)
                .reduce(1, (all, times) -> all * times);
    }

    private static SafePattern stoppable(String regex) {
        java.util.regex.Pattern pattern = java.util.regex.Pattern.compile(regex);
        return text -> {
            try {
                return pattern.matcher(new Counted(text)).find();
            } catch (StackOverflowError deep) {
                throw new TooSlow(regex);
            }
        };
    }

    /** The match would take too long. */
    final class TooSlow extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        TooSlow(String regex) {
            super(
                    "the pattern "
                            + ValueMismatch.truncate(regex)
                            + " takes too long to evaluate: simplify it");
        }
    }

    /** A text that limits the number of character reads, which stops excessive backtracking. */
    final class Counted implements CharSequence {

        private static final int READS_MIN = 100_000;
        private static final int READS_PER_CHARACTER = 100;

        private final String text;
        private long readsLeft;

        Counted(String text) {
            this.text = text;
            this.readsLeft = READS_MIN + (long) READS_PER_CHARACTER * text.length();
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public char charAt(int index) {
            if (--readsLeft < 0) {
                throw new TooSlow("of this schema");
            }
            return text.charAt(index);
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.substring(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
