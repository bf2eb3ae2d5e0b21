package io.taffrail.broker.partition;

import io.taffrail.broker.storage.RecordCheck;
import io.taffrail.kernel.config.EffectiveConfigs;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Provides the schema validation that topics require, based on this broker's copy of the registry.
 */
public interface TopicSchemas {

    /** Validates nothing. */
    TopicSchemas NONE =
            new TopicSchemas() {
                @Override
                public @Nullable RecordCheck checkOf(
                        String storedIn, String topic, EffectiveConfigs configs) {
                    return null;
                }

                @Override
                public void forget(String topic) {}

                @Override
                public CompletableFuture<Boolean> catchUp() {
                    return CompletableFuture.completedFuture(true);
                }
            };

    /**
     * The check for the topic's records; null if its settings require no schema. Call on the thread
     * that applies metadata to the partitions.
     *
     * @param storedIn the topic itself or its schedule, for {@link #forget}
     */
    @Nullable RecordCheck checkOf(String storedIn, String topic, EffectiveConfigs configs);

    /** Called, on the same thread, when the topic has no partition on this broker. */
    void forget(String topic);

    /**
     * Reads all schemas registered so far. Thread-safe.
     *
     * @return whether it caught up; completes promptly either way
     */
    CompletableFuture<Boolean> catchUp();
}
