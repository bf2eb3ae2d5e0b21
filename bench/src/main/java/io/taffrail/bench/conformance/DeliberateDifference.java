package io.taffrail.bench.conformance;

import io.taffrail.bench.conformance.TransactionSequence.Step;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The differences that docs/reference/kafka-compatibility.md lists. The rest of a sequence is still
 * compared, except after {@link #FENCED_END}.
 */
enum DeliberateDifference {
    COMMIT_AFTER_ABORT("EndTxn v5 commit .*", "TRANSACTION_ABORTABLE", "INVALID_TXN_STATE"),

    /** Kafka has a separate code for offsets beyond the last acquired one. */
    NEVER_ACQUIRED("ShareAcknowledge .*", "INVALID_RECORD_STATE", "INVALID_REQUEST"),
    /** Under concurrent load Kafka returns either code for any version. */
    PARTITION_NOT_ADDED(
            "(Produce|TxnOffsetCommit) .*",
            "INVALID_TXN_STATE|TRANSACTION_ABORTABLE",
            "INVALID_TXN_STATE|TRANSACTION_ABORTABLE"),
    DUPLICATE_AFTER_END(
            "Produce .* retry",
            "UNKNOWN_PRODUCER_ID",
            "INVALID_TXN_STATE|TRANSACTION_ABORTABLE|INVALID_PRODUCER_EPOCH"),
    /**
     * Applies only where Kafka returns the error and Taffrail an offset. The other partition must
     * be equal.
     */
    OVERTAKEN_OFFSET("OffsetFetch stable=true", ".*", ".*UNSTABLE_OFFSET_COMMIT.*"),
    /**
     * Kafka treats it as a retry and can return the successor's epoch, so the states may diverge.
     */
    FENCED_END("EndTxn v5 .*", "PRODUCER_FENCED", "INVALID_TXN_STATE|epoch=\\d+");

    private final Pattern pattern;

    DeliberateDifference(String request, String ofTaffrail, String ofKafka) {
        this.pattern = Pattern.compile("(%s)\t(%s)\t(%s)".formatted(request, ofTaffrail, ofKafka));
    }

    static @Nullable DeliberateDifference of(List<Step> before, Step step, String ofKafka) {
        String line = String.join("\t", step.request(), step.result(), ofKafka);
        return Arrays.stream(values())
                .filter(each -> each.pattern.matcher(line).matches())
                .filter(each ->
                        each != OVERTAKEN_OFFSET || isOvertaken(before, step.result(), ofKafka))
                .findFirst()
                .orElse(null);
    }

    /** Whether every offset that differs is that of an earlier OffsetCommit. */
    private static boolean isOvertaken(List<Step> before, String ofTaffrail, String ofKafka) {
        String[] ours = ofTaffrail.split(",", -1);
        String[] theirs = ofKafka.split(",", -1);
        return ours.length == theirs.length
                && IntStream.range(0, ours.length)
                        .allMatch(p ->
                                ours[p].equals(theirs[p])
                                        || (theirs[p].equals("UNSTABLE_OFFSET_COMMIT")
                                                && before.stream()
                                                        .map(Step::request)
                                                        .anyMatch(request ->
                                                                request.startsWith("OffsetCommit")
                                                                        && request.endsWith(
                                                                                "p"
                                                                                        + p
                                                                                        + "="
                                                                                        + ours[
                                                                                                p]))));
    }
}
