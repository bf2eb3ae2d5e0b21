package io.taffrail.cli.command;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.jspecify.annotations.Nullable;

/** Waits for the results of Kafka's admin client. */
public final class Futures {

    private Futures() {}

    /**
     * @throws KafkaException the failure of the request itself
     */
    public static <T> T get(KafkaFuture<T> future) {
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof KafkaException cause
                    ? cause
                    : new KafkaException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure("Interrupted while waiting for the cluster.");
        }
    }

    /**
     * Reports every success, even after a failure, because the cluster applies each part
     * separately.
     *
     * @throws CommandFailure naming each part that failed
     */
    public static <K> void forEach(
            Collection<K> parts,
            Function<K, @Nullable KafkaFuture<?>> result,
            Consumer<K> onSuccess) {
        List<String> failures = new ArrayList<>();
        for (K part : parts) {
            try {
                get(Objects.requireNonNull(result.apply(part)));
                onSuccess.accept(part);
            } catch (KafkaException e) {
                if (parts.size() == 1) {
                    throw e;
                }
                failures.add(part + ": " + e.getMessage());
            }
        }
        if (!failures.isEmpty()) {
            throw new CommandFailure(
                    "%d of %d failed:\n%s"
                            .formatted(failures.size(), parts.size(), String.join("\n", failures)));
        }
    }
}
