package io.taffrail.gateway.consume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class TopicPatternTest {

    private static final String LONG_NAME = "billing_invoices_north_america_settled_2031_v7";
    private static final List<String> NAMES =
            List.of("a", "AA", "a-1", "eu.eu", "eu.us", "orders", "orders.dlq", "7", LONG_NAME);

    @ParameterizedTest
    @ValueSource(
            strings = {
                ".*",
                "(?!.*\\.dlq$).+",
                "(\\w+)\\.\\1",
                "(?<region>eu|us)\\.\\k<region>",
                ".*(?<!\\.dlq|v\\d{1,2})",
                "(?i)a{1,5000}?",
                "[?-z]++|[*+|-]",
                "\\x{41}+|\\p{Lower}{6}",
                "\\Qa+\\E?|\\Qeu.us",
                "a?-\\d|",
                "(?x) orders (?: \\. dlq )? # comment?",
                "(\\w+\\.?)+\\.dlq"
            })
    void matchesTheSameNamesAsJava(String pattern) {
        assertThat(NAMES.stream().filter(new TopicPattern(pattern).newMatcher()))
                .isNotEmpty()
                .isEqualTo(
                        NAMES.stream()
                                .filter(Pattern.compile(pattern).asMatchPredicate())
                                .toList());
    }

    static Stream<String> endless() {
        return Stream.of(
                "((\\w+_?)+)+\\.retry",
                "(.*)*\\1!",
                "^?".repeat(100) + "(?!)",
                ".*" + "(|)".repeat(70) + "!",
                "((((^){9}){999}){999}){999}");
    }

    @ParameterizedTest
    @MethodSource("endless")
    @Tag("slow")
    void endlessBacktrackingIsRejectedAlsoWhenItReadsNoCharacter(String pattern) {
        assertThatThrownBy(() -> new TopicPattern(pattern).newMatcher().test(LONG_NAME))
                .isInstanceOf(PullRejectedException.class)
                .hasMessageContainingAll(pattern, "5005000 steps", LONG_NAME, "list the topics");
    }

    @Test
    void theLimitCoversAllTopicsOfAPass() {
        var pattern = new TopicPattern(".*.*.*.*!");
        assertThat(pattern.newMatcher().test(LONG_NAME)).isFalse();
        assertThatThrownBy(() -> countMatches(pattern.newMatcher()))
                .hasMessageContaining("too complex");
        assertThat(countMatches(new TopicPattern(".*_v7\\d*").newMatcher())).isEqualTo(100_000);
    }

    @Test
    void invalidPatternsAreRejectedWithTheReason() {
        assertThatThrownBy(() -> new TopicPattern("a(")).hasMessageContaining("Unclosed group");
        assertThatThrownBy(() -> new TopicPattern("^{2000000000}"))
                .hasMessageContaining("2000000000 repetitions and the limit is 999");
    }

    private static long countMatches(Predicate<String> matcher) {
        return IntStream.range(0, 100_000).mapToObj(n -> LONG_NAME + n).filter(matcher).count();
    }
}
