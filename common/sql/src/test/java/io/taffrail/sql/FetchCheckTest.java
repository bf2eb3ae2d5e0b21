package io.taffrail.sql;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class FetchCheckTest {

    @Test
    void aDriverWithoutThePrivateMethodIsRejectedBeforeAnyQuery() {
        assertThatThrownBy(() -> new FetchCheck(Object.class))
                .isInstanceOf(SqlFailure.class)
                .hasMessageContainingAll("checkError", "Use the driver of this release");
    }
}
