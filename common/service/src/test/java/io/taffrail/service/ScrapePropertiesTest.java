package io.taffrail.service;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class ScrapePropertiesTest {

    @Test
    void aNegativeLimitIsRejectedWithTheRemedy() {
        assertThatThrownBy(() -> new ScrapeProperties(-1))
                .hasMessage(
                        "taffrail.metrics.partitions-max -1 is negative: use 0 for totals only");
    }
}
