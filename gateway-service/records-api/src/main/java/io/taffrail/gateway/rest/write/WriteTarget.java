package io.taffrail.gateway.rest.write;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.produce.TopicDirectory;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A request's topic. A new one is created on first use, so an invalid request leaves none. */
public final class WriteTarget {
    private final TopicDirectory topics;
    private final String name;
    private final CallerAccess caller;
    private final Supplier<TopicImage> findOrCreate;
    private @Nullable TopicImage found;

    /**
     * @param findOrCreate throws the problem of the request's API
     */
    public WriteTarget(
            TopicDirectory topics,
            String name,
            CallerAccess caller,
            Supplier<TopicImage> findOrCreate) {
        this.topics = topics;
        this.name = name;
        this.caller = caller;
        this.findOrCreate = findOrCreate;
    }

    /** Rejects the request now if its topic can be neither written nor created. */
    public WriteTarget checked() {
        if (!isNew()) {
            get();
        }
        return this;
    }

    public String name() {
        return name;
    }

    /** Whether {@link #get} would create the topic. */
    boolean isNew() {
        return found == null && topics.wouldCreate(name, caller);
    }

    public TopicImage get() {
        if (found == null) {
            found = findOrCreate.get();
        }
        return found;
    }
}
