package io.taffrail.gateway.admin;

import static io.taffrail.plan.Effect.count;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.taffrail.gateway.admin.OperationResources.PlanEffect;
import io.taffrail.gateway.erasure.Eraser;
import io.taffrail.plan.Plan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The response to the dry run of an erasure: the usual plan, with its counts.
 *
 * @param keysWithoutRecords their indexes in the request
 */
record ErasurePlan(
        String kind,
        String operation,
        @JsonProperty("dry_run") boolean isDryRun,
        @JsonProperty("plan_id") String planId,
        List<Map<String, @Nullable Object>> targets,
        List<PlanEffect> effects,
        List<ErasedCounts> counts,
        @JsonProperty("keys_without_records") List<Integer> keysWithoutRecords,
        @JsonProperty("scan_token") String scanToken) {

    record ErasedCounts(
            @JsonProperty("topic_name") String topic,
            long records,
            @JsonProperty("scheduled_records") long scheduled,
            @JsonProperty("webhook_targets") long targets,
            @JsonProperty("webhook_events") long events) {}

    static ErasurePlan of(Plan plan, int keyCount, Eraser.Preview preview, List<String> copies) {
        List<Integer> missing =
                IntStream.range(0, keyCount).filter(i -> !preview.found().get(i)).boxed().toList();
        List<PlanEffect> effects = new ArrayList<>();
        preview.counts().forEach(each -> effects.add(effect(each)));
        List<String> notes = new ArrayList<>();
        if (!missing.isEmpty()) {
            notes.add(
                    (keyCount == 1
                                    ? "The key has"
                                    : "%d of the %d keys %s"
                                            .formatted(
                                                    missing.size(),
                                                    keyCount,
                                                    missing.size() == 1 ? "has" : "have"))
                            + " no records. Check the spelling and the key format.");
        }
        if (!preview.ambiguous().isEmpty()) {
            notes.add(
                    "The bytes of %s as a binary int or long are also another key, and are not erased. If the topic has binary integers as keys, set the key format to int or long."
                            .formatted(count(preview.ambiguous().cardinality(), "key")));
        }
        notes.addAll(copies);
        notes.forEach(each -> effects.add(new PlanEffect(each, false)));
        return new ErasurePlan(
                "KafkaPlan",
                plan.operation(),
                true,
                plan.id(),
                plan.targets(),
                effects,
                preview.counts().stream()
                        .map(each ->
                                new ErasedCounts(
                                        each.topic(),
                                        each.records(),
                                        each.scheduled(),
                                        each.targets(),
                                        each.events()))
                        .toList(),
                missing,
                preview.token().encode());
    }

    private static PlanEffect effect(Eraser.Count of) {
        List<String> parts =
                Stream.of(
                                count(of.records(), "record"),
                                of.scheduled() == 0
                                        ? ""
                                        : count(of.scheduled(), "scheduled record"),
                                of.targets() == 0 ? "" : count(of.targets(), "webhook target"),
                                of.events() == 0 ? "" : count(of.events(), "webhook event"))
                        .filter(part -> !part.isEmpty())
                        .toList();
        boolean isLoss = of.records() > 0 || parts.size() > 1;
        return new PlanEffect(
                "This erases from topic %s: %s.%s"
                        .formatted(
                                of.topic(),
                                String.join(", ", parts),
                                isLoss ? " This cannot be undone." : ""),
                isLoss);
    }
}
