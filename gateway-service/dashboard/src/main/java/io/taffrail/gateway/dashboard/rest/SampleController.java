package io.taffrail.gateway.dashboard.rest;

import static io.taffrail.gateway.http.ProblemException.orProblem;

import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.dashboard.sample.KeySampler;
import io.taffrail.gateway.dashboard.sample.KeyViews.KeySample;
import io.taffrail.gateway.dashboard.sample.SchemaSampler;
import io.taffrail.gateway.dashboard.sample.SchemaSampler.SuggestedSchema;
import io.taffrail.gateway.dashboard.sample.VolumeCounter;
import io.taffrail.gateway.dashboard.sample.VolumeCounter.RecordCount;
import io.taffrail.gateway.dashboard.sample.VolumeCounter.Volume;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.schema.SchemaType;
import io.taffrail.schema.suggest.NoSuggestion;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Samples of a topic, which are read on request and have no channel. */
@RestController
@RequestMapping(path = "/ui/v1", produces = "application/json")
@Tag(name = "dashboard")
public final class SampleController {

    private static final String RECORDS = "10000";

    private static final String RANGE_MS = "3600000";
    private static final String BUCKETS = "60";
    private static final long WAIT_S_MAX = 5;

    private final KeySampler keys;
    private final SchemaSampler schemas;
    private final VolumeCounter volumes;
    private final Clock clock;

    public SampleController(
            KeySampler keys, SchemaSampler schemas, VolumeCounter volumes, Clock clock) {
        this.keys = keys;
        this.schemas = schemas;
        this.volumes = volumes;
        this.clock = clock;
    }

    /** How the newest records of a topic are distributed over keys and partitions. */
    @GetMapping("/topics/{topic}/keys")
    KeySample keys(
            @PathVariable("topic") String topic,
            @Parameter(
                            description =
                                    "the maximum number of records to read, up to 10000; reading takes at most 2 s")
                    @RequestParam(defaultValue = RECORDS)
                    int records) {
        requireWithin("records", records, KeySampler.RECORDS_MAX);
        return query(() -> keys.sample(topic, records), topic);
    }

    /**
     * Suggests a schema that matches the newest records of a topic. It can be edited before it is
     * registered.
     */
    @GetMapping("/topics/{topic}/schema-suggestion")
    SuggestedSchema schemaSuggestion(
            @PathVariable("topic") String topic,
            @Parameter(description = "AVRO or JSON; by default, the type that suits the records")
                    @RequestParam(required = false)
                    @Nullable String type) {
        SchemaType wanted = type == null || type.isBlank() ? null : SchemaType.parse(type);
        if (wanted == null && type != null && !type.isBlank()) {
            throw new ProblemException(
                    Problem.badRequest("unknown schema type " + type + ": use AVRO or JSON"));
        }
        return query(
                () -> {
                    try {
                        return schemas.suggest(topic, wanted);
                    } catch (NoSuggestion e) {
                        throw new ProblemException(
                                Problem.unprocessable(String.valueOf(e.getMessage())));
                    }
                },
                topic);
    }

    /** How many records a topic received in each interval. */
    @GetMapping("/topics/{topic}/volume")
    Volume volume(
            @PathVariable("topic") String topic,
            @Parameter(description = "how far back to look, in ms; ignored if from is set")
                    @RequestParam(defaultValue = RANGE_MS)
                    long range,
            @Parameter(description = "the start time, in ms since the epoch")
                    @RequestParam(required = false)
                    @Nullable Long from,
            @Parameter(description = "the end time, exclusive; defaults to now")
                    @RequestParam(required = false)
                    @Nullable Long to,
            @Parameter(description = "the maximum number of intervals, up to 120")
                    @RequestParam(defaultValue = BUCKETS)
                    int buckets) {
        requireWithin("buckets", buckets, VolumeCounter.BUCKETS_MAX);
        long toMs = to == null ? clock.nowMs() : to;
        long fromMs = from == null ? Math.max(0, toMs - Math.max(0, range)) : from;
        if (fromMs < 0 || fromMs >= toMs) {
            throw new ProblemException(
                    Problem.badRequest(
                            "from " + fromMs + " must be at least 0 and before to " + toMs));
        }
        return query(
                () -> volumes.count(topic, fromMs, toMs, buckets).get(WAIT_S_MAX, TimeUnit.SECONDS),
                topic);
    }

    /** How many records a topic has. With exact=false, only offsets are looked up. */
    @GetMapping("/topics/{topic}/count")
    RecordCount recordCount(
            @PathVariable("topic") String topic,
            @RequestParam(name = "exact", defaultValue = "true") boolean mayRead) {
        return query(() -> volumes.total(topic, mayRead).get(WAIT_S_MAX, TimeUnit.SECONDS), topic);
    }

    private static void requireWithin(String name, int number, int max) {
        if (number < 1 || number > max) {
            throw new ProblemException(
                    Problem.badRequest(name + " " + number + " is not between 1 and " + max));
        }
    }

    private static <T> T query(Callable<CallResult<T>> query, String topic) {
        try {
            return orProblem(query.call());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ProblemException(Problem.overloaded("the gateway is shutting down"));
        } catch (TimeoutException e) {
            throw new ProblemException(
                    Problem.overloaded(
                            "the leaders of "
                                    + topic
                                    + " did not respond within "
                                    + WAIT_S_MAX
                                    + " s: retry"));
        } catch (ProblemException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException("reading a sample of " + topic + " failed", e);
        }
    }
}
