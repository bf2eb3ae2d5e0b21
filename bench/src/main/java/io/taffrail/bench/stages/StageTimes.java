package io.taffrail.bench.stages;

import io.taffrail.bench.stages.StageDurations.Call;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedMethod;
import jdk.jfr.consumer.RecordingFile;

/**
 * Prints the duration of each stage of produce and fetch requests, from the method trace in a
 * node's flight recording (JEP 520). {@code bench/stages} creates the recording.
 */
public final class StageTimes {

    private static final String TRACE = "jdk.MethodTrace";

    private StageTimes() {}

    public static void main(String[] arguments) throws IOException {
        List<Call> calls = calls(Path.of(arguments[0]));
        print("produce", StageDurations.of(Stage.PRODUCE, calls));
        print("fetch", StageDurations.of(Stage.FETCH, calls));
    }

    private static List<Call> calls(Path recording) throws IOException {
        List<Call> calls = new ArrayList<>();
        for (RecordedEvent event : RecordingFile.readAllEvents(recording)) {
            if (event.getEventType().getName().equals(TRACE)) {
                calls.add(call(event));
            }
        }
        calls.sort(Comparator.comparingLong(Call::enteredNs));
        return calls;
    }

    private static Call call(RecordedEvent event) {
        RecordedMethod method = event.getValue("method");
        String type = method.getType().getName();
        long enteredNs =
                event.getStartTime().getEpochSecond() * 1_000_000_000
                        + event.getStartTime().getNano();
        return new Call(
                type.substring(type.lastIndexOf('.') + 1) + "." + method.getName(),
                enteredNs,
                enteredNs + event.getDuration().toNanos());
    }

    private static void print(String kind, StageDurations budget) {
        if (budget.requests() == 0) {
            System.err.printf(
                    "stages: the recording has no %s that went through all stages: have methods"
                            + " that Stage names been renamed?%n",
                    kind);
            System.exit(1);
        }
        System.out.printf("%n%s, %d requests (µs)%n%n", kind, budget.requests());
        System.out.println("| stage | median | p99 |");
        System.out.println("|---|---:|---:|");
        budget.rows().forEach(System.out::println);
    }
}
