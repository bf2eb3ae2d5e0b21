package io.taffrail.gateway.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ChannelTest {

    @Test
    void aGroupNameMayHaveCommas() {
        var requested = Map.of("names", "group/a\\,b/lag_records,records_in");
        assertThat(Channel.parse("series", requested::get))
                .isInstanceOfSatisfying(
                        Channel.Series.class,
                        series ->
                                assertThat(series.names())
                                        .containsExactly("group/a,b/lag_records", "records_in"));
    }
}
