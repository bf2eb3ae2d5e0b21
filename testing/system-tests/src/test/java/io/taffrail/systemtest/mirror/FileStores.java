package io.taffrail.systemtest.mirror;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.StateStoreContext;
import org.apache.kafka.streams.state.KeyValueBytesStoreSupplier;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.internals.InMemoryKeyValueStore;

/**
 * Stores that Kafka Streams keeps in its state directory, without the native library of RocksDB.
 */
record FileStores(String name) implements KeyValueBytesStoreSupplier {

    @Override
    public String metricsScope() {
        return "file";
    }

    @Override
    public KeyValueStore<Bytes, byte[]> get() {
        return new InMemoryKeyValueStore(name) {
            private Path file;

            @Override
            public boolean persistent() {
                return true;
            }

            @Override
            public void init(StateStoreContext context, StateStore root) {
                file = context.stateDir().toPath().resolve("entries");
                try {
                    for (String line :
                            Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
                        String[] entry = line.split(" ");
                        put(
                                Bytes.wrap(HexFormat.of().parseHex(entry[0])),
                                HexFormat.of().parseHex(entry[1]));
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
                super.init(context, root);
            }

            @Override
            public void close() {
                try {
                    if (isOpen()) {
                        Files.write(file, lines());
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
                super.close();
            }

            private List<String> lines() {
                List<String> lines = new ArrayList<>();
                try (var entries = all()) {
                    entries.forEachRemaining(each ->
                            lines.add(
                                    HexFormat.of().formatHex(each.key.get())
                                            + " "
                                            + HexFormat.of().formatHex(each.value)));
                }
                return lines;
            }
        };
    }
}
