package io.taffrail.cli;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.EventLines;
import io.taffrail.cli.command.EventLines.Event;
import io.taffrail.cli.command.GatewayClient;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Searches a range of a topic through a gateway, and passes on the matches. If the connection
 * breaks or a partition is temporarily without a leader, the search resumes from the last position.
 */
final class GatewaySearch {

    private static final int ATTEMPTS_MAX = 3;

    private final GatewayClient gateway;
    private final String topic;
    private final List<String> expressions;
    private final @Nullable Integer partition;
    private final String isolation;

    /**
     * @param isolation the gateway's isolation parameter: committed or uncommitted
     */
    GatewaySearch(
            GatewayClient gateway,
            String topic,
            List<String> expressions,
            @Nullable Integer partition,
            String isolation) {
        this.gateway = gateway;
        this.topic = topic;
        this.expressions = expressions;
        this.partition = partition;
        this.isolation = isolation;
    }

    /**
     * @param limit the maximum number of records
     * @param found receives a record, and returns whether to continue
     * @throws CommandFailure if the gateway rejects the search or remains unreachable
     */
    void run(
            Map<TopicPartition, Long> starts,
            Map<TopicPartition, Long> ends,
            long limit,
            Predicate<ConsumerRecord<byte[], byte[]>> found)
            throws InterruptedException {
        var run = new Run(token(starts), limit, found);
        try (run.progress) {
            for (int attempt = 1; !run.isDone && run.left > 0; attempt++) {
                String before = run.position;
                try (EventLines events = gateway.events(path(run, token(ends)))) {
                    run.take(events);
                } catch (UncheckedIOException e) {
                    // The connection broke.
                }
                attempt = run.position.equals(before) ? attempt : 1;
                if (!run.isDone && attempt == ATTEMPTS_MAX) {
                    throw new CommandFailure(
                            "The search stopped at " + run.position + ": " + run.failure);
                }
            }
        }
    }

    private String path(Run run, String to) {
        var path = new StringBuilder("/topics/").append(encoded(topic)).append("/records?");
        path.append("key_format=base64&value=base64&from=").append(encoded(run.position));
        path.append("&to=").append(encoded(to));
        path.append("&isolation=").append(isolation);
        if (partition != null) {
            path.append("&partition=").append(partition);
        }
        if (run.left < Long.MAX_VALUE) {
            path.append("&limit=").append(run.left);
        }
        expressions.forEach(each -> path.append("&search=").append(encoded(each)));
        return path.toString();
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Formats offsets as a gateway token: {@code orders:0=43,1=17}. */
    private String token(Map<TopicPartition, Long> offsets) {
        var byNumber = new TreeMap<Integer, Long>();
        offsets.forEach((each, offset) -> byNumber.put(each.partition(), offset));
        return byNumber.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .collect(Collectors.joining(",", topic + ":", ""));
    }

    /** The state of a search across all its connections. */
    private static final class Run {
        private final SearchProgressBar progress = new SearchProgressBar();
        private final Predicate<ConsumerRecord<byte[], byte[]>> found;
        private String position;
        private String failure = "the gateway closed the connection";
        private long left;
        private boolean isDone;

        Run(String position, long limit, Predicate<ConsumerRecord<byte[], byte[]>> found) {
            this.position = position;
            this.left = limit;
            this.found = found;
        }

        void take(EventLines events) {
            for (Event event = events.next(); event != null; event = events.next()) {
                JsonNode data = JsonMapper.shared().readTree(event.data());
                switch (event.type()) {
                    case "record" -> {
                        progress.clearLine();
                        left--;
                        isDone = !found.test(FoundRecord.read(data));
                    }
                    case "progress" -> progress.show(data);
                    case "done" -> {
                        progress.show(data);
                        isDone = true;
                    }
                    case "error" -> fail(data);
                    default -> {}
                }
                position = event.id().isEmpty() ? position : event.id();
                if (isDone) {
                    return;
                }
            }
        }

        /** Retriable errors are retried. */
        private void fail(JsonNode data) {
            JsonNode error = data.path("error");
            String message = error.path("message").asString("the search failed");
            if (!error.path("retryable").asBoolean(false)) {
                throw new CommandFailure(message);
            }
            position = data.path("next").asString(position);
            failure = message;
        }
    }
}
