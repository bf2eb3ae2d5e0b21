package io.taffrail.gateway.coordinator.group.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.gateway.coordinator.group.consumer.ConsumerEntry.RegexResolved;
import io.taffrail.kernel.fault.ErrorCode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RegexSubscriptionTest {

    private final Stage stage =
            new Stage().topic("orders-eu", 2).topic("orders-us", 1).topic("x", 1);

    @Test
    void aMemberReadsEveryTopicThatItsExpressionFullyMatches() {
        Client member = stage.client("m1").joinRegex("orders-.*");

        assertThat(stage.named(member.owned())).isEqualTo("orders-eu[0,1] orders-us[0]");
        assertThat(stage.client("m2").joinRegex("orders").owned().isEmpty()).isTrue();
    }

    @Test
    void anExpressionMatchesNoTopicThatItsMemberMayNotDescribe() {
        Client member = stage.client("m1").seeing("orders-us", "orders-jp").joinRegex("orders-.*");
        assertThat(stage.named(member.owned())).isEqualTo("orders-us[0]");

        stage.topic("orders-jp", 1).topic("orders-zz", 1);
        member.beat();

        assertThat(stage.named(member.owned())).isEqualTo("orders-jp[0] orders-us[0]");
    }

    @Test
    void aTopicThatIsCreatedLaterIsMatched() {
        Client member = stage.client("m1").joinRegex("orders-.*");
        stage.topic("orders-jp", 1).topic("y", 1);

        member.beat();

        assertThat(stage.named(member.owned()))
                .isEqualTo("orders-eu[0,1] orders-jp[0] orders-us[0]");
        assertThat(stage.group().epoch()).isEqualTo(3);
    }

    @Test
    void replacingOneMatchingTopicWithAnotherIsDetected() {
        Client member = stage.client("m1").joinRegex("orders-.*");
        stage.delete("orders-us");
        stage.topic("orders-zz", 1);

        member.beat();
        member.beat();

        assertThat(stage.named(member.owned())).isEqualTo("orders-eu[0,1] orders-zz[0]");
    }

    @Test
    void membersThatShareAnExpressionResolveItOnce() {
        stage.client("m1").joinRegex("orders-.*");
        stage.client("m2").joinRegex("orders-.*");

        assertThat(stage.shard.log().stream().filter(RegexResolved.class::isInstance)).hasSize(1);
    }

    @Test
    void anExpressionIsRemovedWithItsLastMember() {
        Client first = stage.client("m1").joinRegex("orders-.*");
        Client second = stage.client("m2").joinRegex("orders-.*");
        first.leave();
        assertThat(stage.group().isSubscribedTo("orders-eu")).isTrue();

        second.leave();

        assertThat(stage.group().isSubscribedTo("orders-eu")).isFalse();
        assertThat(stage.shard.log()).contains(new RegexResolved(Stage.GROUP, "orders-.*", null));
    }

    @Test
    void namesAndAnExpressionAreCombined() {
        Client member = stage.client("m1").join("x");
        member.joinRegex("orders-us");

        assertThat(stage.named(member.owned())).isEqualTo("orders-us[0] x[0]");
    }

    @Test
    void changesDuringATakeoverAreDetectedAfterLoading() {
        Client member = stage.client("m1").joinRegex("orders-.*");
        stage.topic("orders-jp", 1);
        stage.shard.reload();

        member.beat();

        assertThat(stage.named(member.owned())).contains("orders-jp");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a(", "[a", "*a", "(?!a).*", "(?=a)", "(?<=a)b", "(?>a)", "(a)\\1", "a*+", "a++"
            })
    void anInvalidRe2ExpressionIsRejected(String regex) {
        assertThat(stage.client("m1").rejectedRegex(regex))
                .isEqualTo(ErrorCode.INVALID_REGULAR_EXPRESSION);
        assertThat(stage.hasGroup()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "(?P<where>orders)-eu",
                "orders[-+]eu",
                "[^]]*-eu",
                "\\Qorders\\E-eu",
                "(?i)ORDERS-eu"
            })
    void aValidRe2ExpressionIsAccepted(String regex) {
        assertThat(stage.named(stage.client("m1").joinRegex(regex).owned()))
                .isEqualTo("orders-eu[0,1]");
    }

    @Test
    void anExpressionIsMatchedWithoutBacktracking() throws UnusableRegex {
        String name = "a".repeat(200);

        assertThat(TopicRegex.parse("(a*)*(a*)*(a*)*b").matching(List.of(name, name + "b")))
                .containsExactly(name + "b");
    }

    @Test
    void anExpressionsLengthAndDepthAreLimited() {
        assertThatThrownBy(() -> TopicRegex.parse("a".repeat(5_000)))
                .hasMessageContaining("5000 characters exceed the limit of 4096");
        assertThatThrownBy(() -> TopicRegex.parse("(".repeat(2_040) + ")".repeat(2_041)))
                .isInstanceOf(UnusableRegex.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"(.{9}){99}.{999}(.{30}){30}.{999}", "(.{1,1000}|x{1000,}|y{1000}){9}"})
    void theExpansionOfRepetitionsIsLimited(String regex) {
        assertThatThrownBy(() -> TopicRegex.parse((regex + "|").repeat(30) + "a"))
                .isInstanceOf(UnusableRegex.class);
    }

    @Test
    void commonRepetitionsAreAccepted() throws UnusableRegex {
        assertThat(
                        TopicRegex.parse("[a-z]{1,249}-[0-9]{4}-[0-9]{2}-[0-9]{2}")
                                .matching(List.of("orders-2026-12-01", "orders-2026")))
                .containsExactly("orders-2026-12-01");
    }
}
