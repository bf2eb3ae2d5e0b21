package io.taffrail.gateway.registry;

import io.taffrail.gateway.clusterclient.MemoryCluster;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.ThreadLoop;
import io.taffrail.schema.rules.ParsedSchemas;
import io.taffrail.schema.rules.Parsing;
import java.util.concurrent.atomic.AtomicReference;

/** The registry of one gateway, on an in-memory cluster that several may share. */
public final class MemoryRegistry implements AutoCloseable {

    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private final Registry registry;
    private final Parsing parsing = new Parsing(new ParsedSchemas());

    public MemoryRegistry(MemoryCluster cluster) {
        var loop = new ThreadLoop("registry", 10_000, Clock.system(), failure::set);
        this.registry =
                new Registry(
                        cluster,
                        cluster,
                        cluster,
                        cluster,
                        loop,
                        Clock.system(),
                        () -> java.util.UUID.randomUUID().toString().getBytes());
    }

    public Registry registry() {
        return registry;
    }

    public Parsing parsing() {
        return parsing;
    }

    /** The exception of a failed loop task, which indicates a bug, or null. */
    public Throwable failure() {
        return failure.get();
    }

    @Override
    public void close() {
        registry.close();
    }
}
