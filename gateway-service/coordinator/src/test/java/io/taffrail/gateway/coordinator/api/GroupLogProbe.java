package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.coordinator.Reply;
import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerEntry;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Moment;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;

/** Lets tests outside of this package see entries as bytes. */
public final class GroupLogProbe {

    private GroupLogProbe() {}

    public static ByteBuffer key(GroupEntry entry) {
        return ConsumerRecords.key((ConsumerEntry) entry);
    }

    public static GroupEntry throughBytes(GroupEntry entry) {
        ByteBuffer key = key(entry);
        short type = key.getShort();
        return ConsumerRecords.read(type, key, ConsumerRecords.value((ConsumerEntry) entry));
    }

    /** A turn that only writes. */
    public static Turn<GroupEntry> turn(List<GroupEntry> log) {
        return new Turn<>() {
            @Override
            public Moment now() {
                return new Moment(0, 0);
            }

            @Override
            public MetadataImage image() {
                return MetadataImage.EMPTY;
            }

            @Override
            public UUID newId() {
                return new UUID(0, 0);
            }

            @Override
            public void write(GroupEntry entry) {
                log.add(entry);
            }

            @Override
            public <R> void respond(Reply<R> reply, CallResult<R> response) {
                throw new AssertionError("nobody asked");
            }

            @Override
            public <R> void respondIfCurrent(Reply<R> reply, CallResult<R> response) {
                throw new AssertionError("nobody asked");
            }

            @Override
            public void send(Object message) {}

            @Override
            public void schedule(Object timer, long delayMs) {}

            @Override
            public void cancel(Object timer) {}
        };
    }
}
