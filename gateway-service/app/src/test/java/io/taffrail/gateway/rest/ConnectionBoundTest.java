package io.taffrail.gateway.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.app.FileDescriptorLimits;
import io.taffrail.gateway.app.MemoryShares;
import io.taffrail.gateway.rest.connection.ConnectionLimit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The connection limits, and the response to a connection that exceeds them. */
class ConnectionBoundTest {

    private static final String SETTING = "taffrail.gateway.sockets-max";
    private static final long DEFAULT_HEAP = 256L << 20;

    @Test
    void theDefaultLimitDependsOnTheHeap() {
        ConnectionLimit bound = sockets(null, 500, 1_000);
        assertThat(bound.max()).isEqualTo(500);
        assertThat(bound.rejection().status()).isEqualTo(503);
        assertThat(bound.rejection().detail()).contains("500 sockets", "TAFFRAIL_HEAP", SETTING);
    }

    @Test
    void aConfiguredLimitAppliesRegardlessOfTheHeap() {
        ConnectionLimit bound = sockets(700, 500, 1_000);
        assertThat(bound.max()).isEqualTo(700);
        assertThat(bound.rejection().status()).isEqualTo(429);
        assertThat(bound.rejection().detail()).contains("700 sockets", SETTING);
    }

    @Test
    void theFileDescriptorLimitCapsAConfiguredLimit() {
        ConnectionLimit bound = sockets(2_000, 500, 1_000);
        assertThat(bound.max()).isEqualTo(1_000);
        assertThat(bound.rejection().status()).isEqualTo(503);
        assertThat(bound.rejection().detail()).contains("1000 sockets", "ulimit -n");
    }

    @Test
    void theDefaultsAllowTenThousandSocketsAndFiveThousandStreams() {
        var heap = new MemoryShares(DEFAULT_HEAP);
        assertThat(heap.sockets()).isGreaterThan(10_000);
        assertThat(heap.streams()).isGreaterThan(5_000);
    }

    @Test
    void fileDescriptorsAreReservedForRejectedConnectionsAndLogs() {
        var files = new FileDescriptorLimits(20_000);
        int connections = files.connections(files.sockets());
        assertThat(connections).isGreaterThan(files.sockets()).isLessThan(20_000);
    }

    private static ConnectionLimit sockets(@Nullable Integer given, int inHeap, int inFiles) {
        return ConnectionLimit.of("sockets", SETTING, given, inHeap, inFiles);
    }
}
