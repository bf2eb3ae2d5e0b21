package io.taffrail.faults;

import io.taffrail.faults.GrowthChecker.Kind;
import io.taffrail.faults.GrowthChecker.Measure;
import java.util.List;
import java.util.regex.Pattern;

/** Decides how {@link GrowthChecker} treats the live objects of a class. */
final class HeapClasses {

    /**
     * @param objectsMax applies to each class on each node
     */
    private record Cache(long objectsMax, List<String> prefixes) {
        Cache(long objectsMax, String... prefixes) {
            this(objectsMax, List.of(prefixes));
        }
    }

    /** The caches that can take longer than a run to fill. */
    private static final List<Cache> CACHES =
            List.of(
                    // RecoveryImage keeps 10,000, and an older image may still be in use.
                    new Cache(11_000, "io.taffrail.kernel.metadata.MetadataEvent$TopicDeleted"),
                    // TimeSeriesStore keeps 400 series in three resolutions.
                    new Cache(1_200, "io.taffrail.gateway.dashboard.series."),
                    // FirstUnread keeps 20,000 offsets, beside those that it is reading.
                    new Cache(21_000, "io.taffrail.gateway.lag.FirstUnread$"),
                    // DownloadedTimes keeps 4,000 blocks.
                    new Cache(4_000, "io.taffrail.gateway.lag.DownloadedTimes$"),
                    // LeaderTurns keeps 10,000 addresses, beside those of the workers.
                    new Cache(
                            11_000,
                            "io.taffrail.gateway.clusterclient.kafka.LeaderTurns$",
                            "io.taffrail.gateway.clusterclient.kafka.QueueAddress"),
                    // ShareSessions watches the 8 queue connections of each gateway, and consumers.
                    new Cache(32, "io.taffrail.broker.queue.api.ShareSessions$$Lambda"),
                    // IndexFile keeps 512 pages, beside those that it is reading.
                    new Cache(520, "io.taffrail.broker.storage.segment.IndexFile$Page"),
                    // SharedFetch keeps 512 chunks of each partition that has a subscriber.
                    new Cache(
                            8 * 512,
                            "io.taffrail.gateway.stream.FetchedChunk",
                            "io.taffrail.gateway.stream.ChunkSplitter$Range",
                            "io.taffrail.gateway.stream.RecordOffsets",
                            "io.taffrail.gateway.stream.SharedFetch$$Lambda",
                            "io.taffrail.gateway.clusterclient.Read$Records",
                            "io.taffrail.gateway.clusterclient.PartitionReader$Fetched"),
                    // Ratis keeps 1,028 samples for each timer.
                    new Cache(20 * 1_028, "org.apache.ratis.thirdparty.com.codahale."),
                    // Ratis caches three log segments of 8 MB, at about 100 bytes per entry.
                    new Cache(
                            250_000,
                            "org.apache.ratis.server.raftlog.",
                            "org.apache.ratis.server.protocol.TermIndex",
                            "org.apache.ratis.proto.",
                            "org.apache.ratis.util.MemoizedSupplier",
                            "org.apache.ratis.thirdparty.com.google."),
                    // Ratis keeps the responses of a minute: at most eight weeks with 300 each.
                    new Cache(
                            2_400,
                            "io.taffrail.controller.command.CommandReply$",
                            "io.taffrail.controller.quorum.RatisStateMachine$ReplyMessage",
                            "org.apache.ratis.protocol.",
                            "org.apache.ratis.server.impl.RetryCacheImpl$"),
                    // An HTTP/2 connection between controllers keeps 128 headers in each direction.
                    new Cache(
                            16 * 128,
                            "org.apache.ratis.thirdparty.io.netty.handler.codec.http2.Hpack"),
                    // Netty's pools grow with the threads. Two cores need 700 objects.
                    new Cache(
                            10_000,
                            "org.apache.ratis.thirdparty.io.netty.buffer.",
                            "org.apache.ratis.thirdparty.io.netty.util.Recycler$"),
                    // Tomcat reuses 200 processors, and each keeps its largest set of headers.
                    new Cache(200 * 32, "org.apache.tomcat.util.http.MimeHeaderField"),
                    // A processor has two buffers for each header, and others for its request.
                    new Cache(200 * 100, "org.apache.tomcat.util.buf."),
                    // H2's page cache has 16 MB, at about 50 bytes per value.
                    new Cache(330_000, "org.h2.mvstore.", "org.h2.result.", "org.h2.value."));

    private static final Pattern OF_CONNECTIONS =
            Pattern.compile(
                    "io\\.netty\\.|io\\.taffrail\\.(protocol\\.(server|client|wire)|kernel\\.access)\\.");

    private static final Pattern SHARED =
            Pattern.compile("\\[|java\\.|jdk\\.|org\\.pcollections\\.");

    private HeapClasses() {}

    /**
     * @param name as in a class histogram
     */
    static Measure measure(String node, String name) {
        String element = name.replaceFirst("^\\[+L", "");
        for (Cache each : CACHES) {
            if (each.prefixes().stream().anyMatch(element::startsWith)) {
                return new Measure(node, Kind.LIMITED_OBJECTS, name, each.objectsMax());
            }
        }
        return new Measure(node, kindOf(element), name);
    }

    private static Kind kindOf(String element) {
        if (OF_CONNECTIONS.matcher(element).lookingAt()) {
            return Kind.CONNECTION_OBJECTS;
        }
        return SHARED.matcher(element).lookingAt() ? Kind.SHARED_OBJECTS : Kind.OBJECTS;
    }
}
