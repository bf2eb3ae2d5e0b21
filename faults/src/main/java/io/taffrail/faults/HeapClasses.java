package io.taffrail.faults;

import io.taffrail.faults.GrowthChecker.Kind;
import java.util.List;
import java.util.regex.Pattern;

/** Decides how {@link GrowthChecker} treats the live objects of a class. */
final class HeapClasses {

    /** The entries of caches that have a limit, but take longer than a run to reach it. */
    private static final List<String> LIMITED =
            List.of(
                    // RecoveryImage keeps 10,000.
                    "io.taffrail.kernel.metadata.MetadataEvent$TopicDeleted",
                    // TimeSeriesStore keeps 400 series.
                    "io.taffrail.gateway.dashboard.series.",
                    // FirstUnread keeps 20,000 offsets.
                    "io.taffrail.gateway.lag.FirstUnread$",
                    // DownloadedTimes keeps 4,000 blocks.
                    "io.taffrail.gateway.lag.DownloadedTimes$",
                    // IndexFile keeps 512 pages.
                    "io.taffrail.broker.storage.segment.IndexFile$Page",
                    // SharedFetch keeps 512 chunks of each partition while it has a subscriber.
                    "io.taffrail.gateway.stream.FetchedChunk",
                    "io.taffrail.gateway.stream.ChunkSplitter$Range",
                    "io.taffrail.gateway.stream.RecordOffsets",
                    "io.taffrail.gateway.stream.SharedFetch$$Lambda",
                    "io.taffrail.gateway.clusterclient.Read$Records",
                    "io.taffrail.gateway.clusterclient.PartitionReader$Fetched",
                    // Ratis caches three log segments of 8 MB, and 1,028 samples for each timer.
                    "org.apache.ratis.server.raftlog.",
                    "org.apache.ratis.server.protocol.TermIndex",
                    "org.apache.ratis.proto.",
                    "org.apache.ratis.util.MemoizedSupplier",
                    "org.apache.ratis.thirdparty.com.",
                    // Ratis keeps the responses of the last minute for retries.
                    "io.taffrail.controller.command.CommandReply$",
                    "io.taffrail.controller.quorum.RatisStateMachine$ReplyMessage",
                    "org.apache.ratis.protocol.",
                    "org.apache.ratis.server.impl.RetryCacheImpl$",
                    // Netty limits the buffers and objects that each thread keeps for reuse.
                    "io.netty.buffer.PoolThreadCache$",
                    "io.netty.util.Recycler$",
                    "org.apache.ratis.thirdparty.io.netty.buffer.",
                    "org.apache.ratis.thirdparty.io.netty.util.Recycler$",
                    // Tomcat reuses 200 processors, and each keeps its largest set of headers.
                    "org.apache.tomcat.util.http.MimeHeaderField",
                    "org.apache.tomcat.util.buf.",
                    // The page cache has 16 MB.
                    "org.h2.");

    private static final Pattern OF_CONNECTIONS =
            Pattern.compile(
                    "io\\.netty\\.|io\\.taffrail\\.(protocol\\.(server|client|wire)|kernel\\.access)\\.");

    private static final Pattern SHARED =
            Pattern.compile("\\[|java\\.|jdk\\.|org\\.pcollections\\.");

    private HeapClasses() {}

    /**
     * @param name as in a class histogram
     */
    static Kind kindOf(String name) {
        String element = name.replaceFirst("^\\[+L", "");
        if (LIMITED.stream().anyMatch(element::startsWith)) {
            return Kind.LIMITED_OBJECTS;
        }
        if (OF_CONNECTIONS.matcher(element).lookingAt()) {
            return Kind.CONNECTION_OBJECTS;
        }
        return SHARED.matcher(element).lookingAt() ? Kind.SHARED_OBJECTS : Kind.OBJECTS;
    }
}
