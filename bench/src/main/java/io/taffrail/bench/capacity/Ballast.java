package io.taffrail.bench.capacity;

import java.util.ArrayList;
import java.util.List;

/** A Java agent that fills half of a node's heap with small objects, as many clients would. */
public final class Ballast {
    private static final int CHUNK_OBJECTS = 10_000;
    private static final int OBJECT_BYTES = 128;
    private static final int ARRAY_HEADER_BYTES = 16;
    private static final List<byte[][]> KEPT = new ArrayList<>();

    private Ballast() {}

    public static void premain(String unused) {
        long chunks = Runtime.getRuntime().maxMemory() / 2 / CHUNK_OBJECTS / OBJECT_BYTES;
        while (KEPT.size() < chunks) {
            KEPT.add(new byte[CHUNK_OBJECTS][OBJECT_BYTES - ARRAY_HEADER_BYTES]);
        }
    }
}
