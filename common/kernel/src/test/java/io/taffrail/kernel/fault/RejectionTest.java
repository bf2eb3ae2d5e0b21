package io.taffrail.kernel.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class RejectionTest {

    @Test
    void aMessageThatQuotesALongNameFitsInAResponseAndKeepsItsRemedy() {
        String message =
                new Rejection(
                                ErrorCode.GROUP_ID_NOT_FOUND,
                                "group " + "€".repeat(32_767) + " is unknown: retry")
                        .message();

        assertThat(message).startsWith("group €").endsWith("is unknown: retry");
        assertThat(message.getBytes(StandardCharsets.UTF_8)).hasSizeLessThan(Short.MAX_VALUE);
    }
}
