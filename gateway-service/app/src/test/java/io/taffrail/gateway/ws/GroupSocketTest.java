package io.taffrail.gateway.ws;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.app.MemoryGateway;
import io.taffrail.gateway.clusterclient.TopicPartition;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * WebSockets as group members: the frames that they receive, and the offsets that are committed for
 * them.
 */
@Tag("slow")
class GroupSocketTest {

    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final Duration SOON = Duration.ofSeconds(10);
    private static MemoryGateway gateway;

    @BeforeAll
    static void start() {
        gateway = MemoryGateway.start(Map.of());
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @Test
    void aMemberReceivesItsAssignmentAndItsRecordsAreCommitted() throws Exception {
        addTopic("auto", 1, 3);
        try (var probe =
                SocketProbe.open(gateway, "/topics/auto/ws?ack=auto&group=auto&from=earliest")) {
            assertThat(probe.hear("assigned"))
                    .contains("\"partitions\":[{\"topic\":\"auto\",\"partition\":0}]");
            for (int i = 0; i < 3; i++) {
                assertThat(probe.hear("record")).contains("\"offset\":" + i + ",");
            }
            awaitCommitted("auto", partition("auto", 0), 3);
        }
        await().atMost(SOON).until(() -> gateway.groups().memberCount("auto") == 0);
    }

    @Test
    void theNextMemberResumesAtTheCommittedOffset() throws Exception {
        addTopic("relay", 1, 2);
        try (var first =
                SocketProbe.open(gateway, "/topics/relay/ws?ack=auto&group=relay&from=earliest")) {
            first.hear("record");
            first.hear("record");
            // If a client disconnects immediately, it is unknown which records it received.
            awaitCommitted("relay", partition("relay", 0), 2);
        }
        post("relay", 0, "news");
        try (var second = SocketProbe.open(gateway, "/topics/relay/ws?ack=auto&group=relay")) {
            assertThat(second.hear("record")).contains("\"offset\":2,", "\"value\":\"news\"");
        }
    }

    @Test
    void twoMembersShareThePartitionsWithoutOverlap() throws Exception {
        addTopic("shared", 2, 0);
        try (var one =
                SocketProbe.open(
                        gateway, "/topics/shared/ws?ack=auto&group=shared&from=earliest")) {
            one.hear("assigned");
            try (var two =
                    SocketProbe.open(
                            gateway, "/topics/shared/ws?ack=auto&group=shared&from=earliest")) {
                String taken = one.hear("revoked");
                String given = two.hear("assigned");
                assertThat(given.substring(given.indexOf("\"partitions\"")))
                        .isEqualTo(taken.substring(taken.indexOf("\"partitions\"")));
                int moved = given.contains("\"partition\":0") ? 0 : 1;
                post("shared", moved, "two");
                post("shared", 1 - moved, "one");
                assertThat(two.hear("record")).contains("\"value\":\"two\"");
                assertThat(one.hear("record")).contains("\"value\":\"one\"");
            }
            assertThat(one.hear("assigned")).contains("\"partitions\":[{");
        }
    }

    @Test
    void aPartitionIsNotReleasedBeforeItsConsumedRecordsAreCommitted() throws Exception {
        addTopic("moved", 2, 2);
        post("moved", 1, "one");
        post("moved", 1, "two");
        String path = "/topics/moved/ws?ack=auto&group=moved&from=earliest";
        try (var one = SocketProbe.open(gateway, path)) {
            for (int i = 0; i < 4; i++) {
                one.hear("record");
            }
            gateway.groups().load(true);
            post("moved", 0, "three");
            post("moved", 1, "three");
            one.hear("record");
            one.hear("record");
            try (var two = SocketProbe.open(gateway, path)) {
                await().atMost(SOON).until(() -> gateway.groups().memberCount("moved") == 2);
                int rejected = gateway.groups().rejectedCommits();
                await().atMost(SOON).until(() -> gateway.groups().rejectedCommits() > rejected + 5);
                gateway.groups().load(false);
                int moved = two.hear("assigned").contains("\"partition\":0") ? 0 : 1;
                post("moved", moved, "news");
                assertThat(two.hear("record")).contains("\"offset\":3,", "\"value\":\"news\"");
            }
        } finally {
            gateway.groups().load(false);
        }
    }

    @Test
    void withManualAcksOnlyAcknowledgedRecordsAreCommitted() throws Exception {
        addTopic("manual", 1, 3);
        String path = "/topics/manual/ws?group=manual&ack=manual&from=earliest";
        try (var probe = SocketProbe.open(gateway, path)) {
            probe.hear("record");
            probe.hear("record");
            probe.say(
                    "{\"type\":\"ack\",\"offsets\":[{\"topic\":\"manual\",\"partition\":0,\"offset\":0}]}");
            assertThat(probe.hear("acked"))
                    .contains("\"offsets\":[{\"topic\":\"manual\",\"partition\":0,\"offset\":0}]");
        }
        assertThat(gateway.groups().committed("manual"))
                .containsExactly(Map.entry(partition("manual", 0), 1L));
        await().atMost(SOON).until(() -> gateway.groups().memberCount("manual") == 0);
        try (var next = SocketProbe.open(gateway, path)) {
            assertThat(next.hear("record")).contains("\"offset\":1,");
        }
    }

    @Test
    void anotherMembersPartitionCannotBeAcknowledged() throws Exception {
        addTopic("foreign", 1, 1);
        try (var probe = SocketProbe.open(gateway, "/ws")) {
            probe.say(
                    "{\"type\":\"subscribe\",\"id\":\"s\",\"topics\":[\"foreign\"],\"group\":\"foreign\",\"ack\":\"auto\",\"from\":\"committed\"}");
            assertThat(probe.hear("subscribed")).contains("\"group\":\"foreign\",\"member\":\"");
            probe.hear("assigned");
            probe.say(
                    "{\"type\":\"ack\",\"id\":\"s\",\"offsets\":[{\"topic\":\"foreign\",\"partition\":7,\"offset\":0}]}");
            assertThat(probe.hear("error"))
                    .contains("foreign-7 is not currently assigned to this member");
        }
    }

    @Test
    void aFencedMemberRejoinsWithoutAGap() throws Exception {
        addTopic("fenced", 1, 2);
        try (var probe =
                SocketProbe.open(
                        gateway, "/topics/fenced/ws?group=fenced&ack=manual&from=earliest")) {
            probe.hear("record");
            probe.hear("record");

            gateway.groups().fence("fenced");

            probe.hear("revoked");
            probe.hear("assigned");
            assertThat(probe.hear("record"))
                    .as("nothing was acknowledged, so it begins again")
                    .contains("\"offset\":0,");
        }
    }

    @Test
    void partitionsAndGroupsExcludeEachOther() throws Exception {
        addTopic("both", 1, 0);
        try (var probe = SocketProbe.open(gateway, "/ws")) {
            probe.say(
                    "{\"type\":\"subscribe\",\"id\":\"s\",\"topics\":[\"both\"],\"group\":\"g\",\"partitions\":[0]}");
            assertThat(probe.hear("error")).contains("the group assigns the partitions");
            probe.say("{\"type\":\"ack\",\"id\":\"none\",\"offsets\":[]}");
            assertThat(probe.hear("error")).contains("subscription", "does not exist");
        }
    }

    @Test
    void aStoppingGatewayRemovesItsMembersFromTheirGroups() throws Exception {
        MemoryGateway stopping = MemoryGateway.start(Map.of());
        var groups = stopping.groups();
        stopping.cluster().addTopic("stopping", 1);
        try (var probe =
                SocketProbe.open(stopping, "/topics/stopping/ws?ack=auto&group=stopping")) {
            probe.hear("assigned");
            assertThat(groups.memberCount("stopping")).isOne();

            stopping.stop();

            assertThat(groups.memberCount("stopping")).isZero();
            assertThat(probe.hear("going_away")).contains("reconnect_after_ms");
        } finally {
            stopping.close();
        }
    }

    @Test
    void aGatewayThatStopsEndsEventStreamsOfGroupsInOrder() throws Exception {
        MemoryGateway stopping = MemoryGateway.start(Map.of());
        var groups = stopping.groups();
        stopping.cluster().addTopic("ending", 1);
        var request =
                HttpRequest.newBuilder(stopping.uri("/topics/ending/sse?ack=auto&group=ending"))
                        .build();
        var stream = HTTP.sendAsync(request, BodyHandlers.ofString());
        await().atMost(SOON).until(() -> groups.memberCount("ending") == 1);

        stopping.node().closeStreams();

        assertThat(groups.memberCount("ending")).isZero();
        assertThat(stream).succeedsWithin(SOON);
        stopping.close();
    }

    @Test
    void anEventStreamCanBeAMemberToo() throws Exception {
        addTopic("events", 1, 2);
        var request =
                HttpRequest.newBuilder(
                                gateway.uri(
                                        "/topics/events/sse?ack=auto&group=events&from=earliest&limit=2"))
                        .build();

        String heard = HTTP.send(request, BodyHandlers.ofString()).body();

        assertThat(heard).contains("\"offset\":0,", "\"offset\":1,");
        awaitCommitted("events", partition("events", 0), 2);
    }

    @Test
    void aMemberThatIgnoresPingsCanAskForCommitsOnSending() throws Exception {
        addTopic("mute", 1, 40);
        try (var raw =
                RawSocket.open(gateway, "/topics/mute/ws?group=mute&ack=sent&from=earliest")) {
            assertThat(raw.readSkippingPings(0x81)).asString().contains("assigned");
            for (int i = 0; i < 40; i++) {
                assertThat(raw.readSkippingPings(0x81))
                        .asString()
                        .contains("\"offset\":" + i + ",");
            }
            awaitCommitted("mute", partition("mute", 0), 40);
        }
    }

    @Test
    void aMemberThatIgnoresPingsIsWarnedOnceAndCommitsOnlyWhatItAcknowledges() throws Exception {
        addTopic("deaf", 1, 40);
        try (var raw =
                RawSocket.open(gateway, "/topics/deaf/ws?ack=auto&group=deaf&from=earliest")) {
            List<String> frames = new ArrayList<>();
            for (int i = 0; i < 42; i++) {
                frames.add(new String(raw.readSkippingPings(0x81), UTF_8));
            }
            assertThat(frames).filteredOn(each -> each.contains("\"record\"")).hasSize(40);
            assertThat(frames)
                    .filteredOn(each -> each.contains("\"warning\""))
                    .singleElement()
                    .asString()
                    .contains("no_pong", "ack=sent");

            String ack =
                    "{\"type\":\"ack\",\"offsets\":[{\"topic\":\"deaf\",\"partition\":0,\"offset\":4}]}";
            raw.send(RawSocket.frame(0x81, ack.getBytes(UTF_8)));
            assertThat(raw.readSkippingPings(0x81)).asString().contains("acked");
        }
        await().atMost(SOON).until(() -> gateway.groups().memberCount("deaf") == 0);
        assertThat(gateway.groups().committed("deaf")).containsEntry(partition("deaf", 0), 5L);
    }

    @Test
    void aLateFirstPongCommitsTheRecordsBeforeItsPing() throws Exception {
        addTopic("late", 1, 1);
        try (var raw =
                RawSocket.open(gateway, "/topics/late/ws?ack=auto&group=late&from=earliest")) {
            assertThat(raw.readSkippingPings(0x81)).asString().contains("assigned");
            assertThat(raw.readSkippingPings(0x81)).asString().contains("\"offset\":0,");
            byte[] ping = raw.read(0x89);
            assertThat(raw.readSkippingPings(0x81)).asString().contains("no_pong");
            post("late", 0, "unconfirmed");
            assertThat(raw.readSkippingPings(0x81)).asString().contains("unconfirmed");

            raw.send(RawSocket.frame(0x8a, ping));

            awaitCommitted("late", partition("late", 0), 1);
        }
    }

    @Test
    void recordsThatWereWrittenButNotConfirmedAreNotCommitted() throws Exception {
        addTopic("unread", 1, 0);
        try (var raw = RawSocket.open(gateway, "/topics/unread/ws?ack=auto&group=unread")) {
            raw.send(RawSocket.frame(0x8a, raw.read(0x89)));
            post("unread", 0, "first");
            assertThat(raw.readSkippingPings(0x81)).asString().contains("assigned");
            assertThat(raw.readSkippingPings(0x81)).asString().contains("first");
        }
        await().atMost(SOON).until(() -> gateway.groups().memberCount("unread") == 0);
        assertThat(gateway.groups().committed("unread")).containsEntry(partition("unread", 0), 0L);
    }

    @Test
    void aNormalCloseCommitsExactlyTheConfirmedRecords() throws Exception {
        addTopic("closing", 1, 100);
        try (var raw =
                RawSocket.open(
                        gateway, "/topics/closing/ws?ack=auto&group=closing&from=earliest")) {
            assertThat(raw.readAnsweringPings(0x81)).asString().contains("assigned");
            for (int i = 0; i <= 20; i++) {
                assertThat(raw.readAnsweringPings(0x81))
                        .asString()
                        .contains("\"offset\":" + i + ",");
            }
            awaitCommitted("closing", partition("closing", 0), 20);
            raw.send(RawSocket.frame(0x88, new byte[] {3, (byte) 232}));
            await().atMost(SOON).until(() -> gateway.groups().memberCount("closing") == 0);
        }
        assertThat(gateway.groups().committed("closing"))
                .containsEntry(partition("closing", 0), 20L);
    }

    @Test
    void aSocketClosesWhenTheRecordsOfItsLimitAreAcknowledged() throws Exception {
        addTopic("limited", 1, 3);
        try (var probe =
                SocketProbe.open(
                        gateway,
                        "/topics/limited/ws?group=limited&ack=manual&from=earliest&limit=2&credit=1")) {
            probe.hear("record");
            probe.hearsNothingMore();
            probe.say("{\"type\":\"credit\",\"records\":5}");
            probe.hear("record");
            probe.say(
                    "{\"type\":\"ack\",\"offsets\":[{\"topic\":\"limited\",\"partition\":0,\"offset\":1}]}");
            assertThat(probe.hear()).contains("acked");
            assertThat(probe.closeCode()).isEqualTo(CloseCode.NORMAL);
        }
    }

    @Test
    void aResetToTheEndIsCommittedWithoutAnAcknowledgement() throws Exception {
        addTopic("purged", 1, 4);
        gateway.groups().commit("purged", "", -1, Map.of(partition("purged", 0), 1L)).join();
        gateway.cluster().deleteRecordsBefore(partition("purged", 0), 2);
        try (var probe =
                SocketProbe.open(
                        gateway, "/topics/purged/ws?group=purged&ack=manual&on_reset=latest")) {
            assertThat(probe.hear("reset")).contains("\"to\":4");
            awaitCommitted("purged", partition("purged", 0), 4);
        }
    }

    private static void awaitCommitted(String group, TopicPartition partition, long next) {
        await().atMost(SOON)
                .until(() ->
                        gateway.groups()
                                .committed(group)
                                .getOrDefault(partition, -1L)
                                .equals(next));
    }

    private static TopicPartition partition(String topic, int partition) {
        return new TopicPartition(topic, partition);
    }

    private static void addTopic(String name, int partitions, int records) throws Exception {
        gateway.cluster().addTopic(name, partitions);
        for (int i = 0; i < records; i++) {
            post(name, 0, "r" + i);
        }
    }

    private static void post(String topic, int partition, String value) throws Exception {
        var request =
                HttpRequest.newBuilder(
                                gateway.uri("/topics/" + topic + "/records?partition=" + partition))
                        .POST(BodyPublishers.ofString(value))
                        .build();
        assertThat(HTTP.send(request, BodyHandlers.ofString()).statusCode()).isEqualTo(201);
    }

    @Test
    void aCloseFrameWithAnErrorConfirmsNothing() throws Exception {
        addTopic("failed", 1, 0);
        try (var raw = RawSocket.open(gateway, "/topics/failed/ws?ack=auto&group=failed")) {
            raw.send(RawSocket.frame(0x8a, raw.read(0x89)));
            post("failed", 0, "first");
            assertThat(raw.readSkippingPings(0x81)).asString().contains("assigned");
            assertThat(raw.readSkippingPings(0x81)).asString().contains("first");
            raw.send(RawSocket.frame(0x88, CloseCode.payload(CloseCode.INTERNAL_ERROR, "")));
            await().atMost(SOON).until(() -> gateway.groups().memberCount("failed") == 0);
        }
        assertThat(gateway.groups().committed("failed")).containsEntry(partition("failed", 0), 0L);
    }

    @Test
    void anEventStreamThatIsResetAfterItsResponseCommitsItsStart() throws Exception {
        addTopic("brief", 1, 2);
        for (int i = 0; i < 5; i++) {
            try (var connection = new java.net.Socket("localhost", gateway.port())) {
                String request =
                        "GET /topics/brief/sse?ack=auto&group=brief"
                                + i
                                + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
                connection.setSoLinger(true, 0);
                connection.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
                assertThat(connection.getInputStream().readNBytes(12)).asString().endsWith("200");
            }
            awaitCommitted("brief" + i, partition("brief", 0), 2);
        }
    }
}
