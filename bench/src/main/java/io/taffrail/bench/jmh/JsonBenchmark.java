package io.taffrail.bench.jmh;

import io.taffrail.text.JsonScanner;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** Checks that a record's value is JSON, with the gateway's scanner and with Jackson's parser. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 4, time = 1)
@Measurement(iterations = 5, time = 1)
public class JsonBenchmark {

    private static final JsonFactory JACKSON = new JsonFactory();

    /** The items of an order, of 50 bytes each. */
    @Param({"1", "20"})
    public int items = 1;

    private byte[] value = {};

    @Setup
    public void createOrder() {
        value =
                IntStream.range(0, items)
                        .mapToObj(i ->
                                "{\"sku\":\"article-%04d\",\"quantity\":2,\"price\":12.50}"
                                        .formatted(i))
                        .collect(
                                Collectors.joining(
                                        ",",
                                        "{\"id\":1234567,\"city\":\"Zürich\",\"paid\":true,\"items\":[",
                                        "]}"))
                        .getBytes(StandardCharsets.UTF_8);
    }

    @Benchmark
    public boolean scanner() {
        return JsonScanner.isJson(value, 0, value.length);
    }

    @Benchmark
    public boolean jackson() {
        try (JsonParser parser = JACKSON.createParser(ObjectReadContext.empty(), value)) {
            parser.nextToken();
            return parser.skipChildren().nextToken() == null;
        }
    }
}
