package io.taffrail.broker.schema;

import io.taffrail.broker.partition.TopicSchemas;
import io.taffrail.broker.schema.SubjectRule.Naming;
import io.taffrail.broker.storage.RecordCheck;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.SchemaConfigs;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Creates schema checks from topic settings. The registry is read while any topic requires one. */
public final class SchemaChecks implements TopicSchemas {

    private final RegistryReader registry;
    private final Set<String> topics = new HashSet<>();

    public SchemaChecks(RegistryReader registry) {
        this.registry = registry;
    }

    @Override
    public @Nullable RecordCheck checkOf(String storedIn, String topic, EffectiveConfigs configs) {
        boolean hasKeys = configs.topicBoolean(topic, SchemaConfigs.KEY_VALIDATION);
        boolean hasValues = configs.topicBoolean(topic, SchemaConfigs.VALUE_VALIDATION);
        if (!hasKeys && !hasValues) {
            forget(storedIn);
            return null;
        }
        if (topics.add(storedIn) && topics.size() == 1) {
            registry.begin();
        }
        return new SchemaCheck(
                hasKeys ? part(topic, true, configs, SchemaConfigs.KEY_STRATEGY) : null,
                hasValues ? part(topic, false, configs, SchemaConfigs.VALUE_STRATEGY) : null);
    }

    private SchemaIdValidator part(
            String topic, boolean isKey, EffectiveConfigs configs, String strategy) {
        Naming naming = Naming.of(configs.topicText(topic, strategy));
        return new SchemaIdValidator(registry::image, new SubjectRule(naming, topic, isKey));
    }

    @Override
    public void forget(String topic) {
        if (topics.remove(topic) && topics.isEmpty()) {
            registry.end();
        }
    }

    @Override
    public CompletableFuture<Boolean> catchUp() {
        return registry.catchUp();
    }
}
