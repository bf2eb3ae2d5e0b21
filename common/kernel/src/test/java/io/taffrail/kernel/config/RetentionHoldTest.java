package io.taffrail.kernel.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The groups and the time limit that follow from a topic's settings. */
class RetentionHoldTest {

    @ParameterizedTest
    @CsvSource({
        "1000, -2, 2592001000",
        "1000, -1, -1",
        "1000, 5000, 5000",
        "1000, 10, 1000",
        "-1, 5000, -1",
        "9223372036854775807, -2, 9223372036854775807"
    })
    void theLimitAppliesToNamedGroupsAndNeverShortensTheRetention(
            long retentionMs, long maxMs, long expectedMs) {
        var hold = RetentionHold.of("billing, webhook:orders:crm", retentionMs, maxMs);

        assertThat(hold.limitMsFor("webhook:orders:crm")).isEqualTo(expectedMs);
        assertThat(hold.limitMsFor("bill")).isEqualTo(retentionMs);
    }

    @Test
    void aLimitWithoutGroupsChangesNothing() {
        assertThat(RetentionHold.of(" , ", 1000, -1).extendsRetention()).isFalse();
    }

    @Test
    void aGroupWithACommaCannotBeNamed() {
        assertThat(RetentionHold.canName("a,b")).isFalse();
        assertThat(RetentionHold.canName("a b")).isTrue();
    }

    @Test
    void theCommandQuotesAGroupForTheShell() {
        assertThat(RetentionHold.command("orders", "a b"))
                .isEqualTo("taffrail topic alter orders --keep-for 'a b'");
    }
}
