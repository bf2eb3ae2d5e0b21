package io.taffrail.connect;

import io.taffrail.connect.worker.RunningWorker;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.ConfigData;
import org.apache.kafka.common.config.provider.ConfigProvider;

/**
 * Resolves references such as {@code ${worker:sasl.jaas.config}}, for a connector that creates its
 * own Kafka clients.
 */
public final class WorkerSettings implements ConfigProvider {

    @Override
    public void configure(Map<String, ?> settings) {}

    @Override
    public ConfigData get(String path) {
        return new ConfigData(RunningWorker.current().connection());
    }

    @Override
    public ConfigData get(String path, Set<String> keys) {
        var found = new HashMap<>(get(path).data());
        found.keySet().retainAll(keys);
        return new ConfigData(found);
    }

    @Override
    public void close() {}
}
