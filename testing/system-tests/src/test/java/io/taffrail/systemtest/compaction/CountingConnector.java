package io.taffrail.systemtest.compaction;

import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;

/** Writes 0, 1, 2 … to a topic. Its position is stored only in Connect's own topics. */
public final class CountingConnector extends SourceConnector {

    public static final String TOPIC = "topic";

    private static final String VERSION = "1";

    private Map<String, String> settings = Map.of();

    @Override
    public void start(Map<String, String> given) {
        settings = given;
    }

    @Override
    public Class<? extends Task> taskClass() {
        return Counting.class;
    }

    @Override
    public List<Map<String, String>> taskConfigs(int tasksMax) {
        return List.of(settings);
    }

    @Override
    public void stop() {}

    @Override
    public ConfigDef config() {
        return new ConfigDef()
                .define(TOPIC, ConfigDef.Type.STRING, ConfigDef.Importance.HIGH, "Where to");
    }

    @Override
    public String version() {
        return VERSION;
    }

    /** Continues after the last number that Connect has stored for it. */
    public static final class Counting extends SourceTask {

        private static final Map<String, String> SOURCE = Map.of("source", "numbers");
        private static final String NEXT = "next";
        private static final long PAUSE_NS = 5_000_000;

        private String topic = "";
        private long next;

        @Override
        public void start(Map<String, String> settings) {
            topic = settings.get(TOPIC);
            Map<String, Object> stored = context.offsetStorageReader().offset(SOURCE);
            next = stored == null ? 0 : ((Number) stored.get(NEXT)).longValue();
        }

        @Override
        public List<SourceRecord> poll() {
            LockSupport.parkNanos(PAUSE_NS);
            long number = next++;
            return List.of(
                    new SourceRecord(
                            SOURCE,
                            Map.of(NEXT, next),
                            topic,
                            0,
                            Schema.INT64_SCHEMA,
                            number,
                            Schema.INT64_SCHEMA,
                            number));
        }

        @Override
        public void stop() {}

        @Override
        public String version() {
            return VERSION;
        }
    }
}
