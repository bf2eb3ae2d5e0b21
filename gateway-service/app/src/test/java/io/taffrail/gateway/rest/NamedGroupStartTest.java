package io.taffrail.gateway.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.app.MemoryGateway;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.ws.SocketProbe;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member of a group in {@code retention.groups} does not start after the kept records. */
@Tag("slow")
class NamedGroupStartTest {

    private static MemoryGateway gateway;

    @BeforeAll
    static void start() throws Exception {
        gateway = MemoryGateway.start(Map.of());
        new HttpProbe(gateway).post("/topics/kept/records?mode=array", "[1,2,3]");
        gateway.cluster().configure("kept", "retention.groups", "fresh,overtaken");
        gateway.cluster().deleteRecordsBefore(new TopicPartition("kept", 0), 1);
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @Test
    void latestAppliesOnlyToOtherGroups() throws Exception {
        for (String group : List.of("fresh", "other")) {
            try (var member =
                    SocketProbe.open(
                            gateway, "/topics/kept/ws?ack=manual&from=latest&group=" + group)) {
                member.hear("assigned");
            }
        }
        assertThat(gateway.groups().committed("fresh").values()).containsExactly(1L);
        assertThat(gateway.groups().committed("other").values()).containsExactly(3L);
    }

    @Test
    void anOvertakenGroupContinuesAtTheLogStart() throws Exception {
        gateway.cluster()
                .result(() ->
                        gateway.cluster()
                                .linked()
                                .groups()
                                .commit(
                                        "overtaken",
                                        "",
                                        -1,
                                        Map.of(new TopicPartition("kept", 0), 0L)));

        try (var member =
                SocketProbe.open(
                        gateway, "/topics/kept/ws?ack=manual&on_reset=latest&group=overtaken")) {
            assertThat(member.hear("record")).contains("\"offset\":1");
        }
    }
}
