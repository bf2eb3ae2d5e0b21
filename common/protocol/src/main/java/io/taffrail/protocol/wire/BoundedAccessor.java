package io.taffrail.protocol.wire;

import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.jspecify.annotations.Nullable;

/**
 * Reads a message from untrusted bytes. Generated readers compare an array's length with {@link
 * #remaining()} before they allocate it. That method reports at most a million, so a 100 MB frame
 * cannot make them allocate an array of a hundred million references.
 */
public final class BoundedAccessor extends ByteBufferAccessor {

    /** As in Kafka 4.4: no request that a client sends has arrays anywhere near this long. */
    static final int ARRAY_ELEMENTS_MAX = 1_000_000;

    private final int elementsMax;
    private int lastNumber;
    private long elements;
    private @Nullable Runnable check;

    /**
     * @param elementsMax the limit for all arrays of the message together
     */
    public BoundedAccessor(ByteBuffer buffer, int elementsMax) {
        super(buffer);
        this.elementsMax = elementsMax;
    }

    /** The array elements that were read: topics, partitions, groups and so on. */
    public long elements() {
        return elements;
    }

    /**
     * Runs the check once, before enough elements are read to need it. Most requests have fewer.
     */
    public void beforeManyElements(Runnable check) {
        this.check = check;
    }

    @Override
    public int readInt() {
        lastNumber = super.readInt();
        return lastNumber;
    }

    @Override
    public int readUnsignedVarint() {
        int number = super.readUnsignedVarint();
        // A compact array's length is stored plus one.
        lastNumber = number - 1;
        return number;
    }

    /** Readers call this once per array, right after they have read its length. */
    @Override
    public int remaining() {
        int remaining = Math.min(super.remaining(), ARRAY_ELEMENTS_MAX);
        if (lastNumber > 0 && lastNumber <= remaining) {
            elements += lastNumber;
        }
        if (elements > KeyedLists.UNCHECKED_ELEMENTS_MAX && check != null) {
            check.run();
            check = null;
        }
        lastNumber = 0;
        if (elements > elementsMax) {
            throw new IllegalArgumentException(
                    "it lists more than %d topics, partitions or other elements, the limit for this node's heap: send smaller requests, or increase TAFFRAIL_HEAP"
                            .formatted(elementsMax));
        }
        return remaining;
    }
}
