package io.taffrail.systemtest;

import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/** Exhausts the memory of another process, as overload does. */
public final class FullMemory {

    private static final String HEAP = "heap";
    private static final String DIRECT = "direct";
    private static final String MOST = "most";
    private static final int PIECE_BYTES = 1 << 20;
    private static final List<byte[]> RETAINED = new ArrayList<>();

    private FullMemory() {}

    /**
     * @param directory the directory for the agent that the process loads
     */
    public static void ofHeap(long pid, Path directory) throws Exception {
        fill(HEAP, pid, directory);
    }

    /** Like {@link #ofHeap}, but fills the direct buffer memory. */
    public static void ofBuffers(long pid, Path directory) throws Exception {
        fill(DIRECT, pid, directory);
    }

    /** Keeps 95% of the serial collector's old generation, which the process survives. */
    public static void ofMostOfTheHeap(long pid, Path directory) throws Exception {
        fill(MOST, pid, directory);
    }

    private static void fill(String memory, long pid, Path directory) throws Exception {
        Path jar = directory.resolve("full-memory.jar");
        write(jar);
        VirtualMachine process = VirtualMachine.attach(Long.toString(pid));
        try {
            process.loadAgent(jar.toString(), memory);
        } catch (IOException e) {
            // The process exits before it responds.
        }
    }

    /**
     * The agent's entry point in the other process. It uses a new thread, so that nothing catches
     * the error.
     */
    public static void agentmain(String memory) {
        new Thread(memory.equals(MOST) ? FullMemory::retainMost : () -> fill(memory)).start();
    }

    private static void retainMost() {
        System.gc();
        MemoryUsage old =
                ManagementFactory.getMemoryPoolMXBeans().stream()
                        .filter(pool -> pool.getName().equals("Tenured Gen"))
                        .findFirst()
                        .orElseThrow()
                        .getUsage();
        for (long used = old.getUsed(); used < old.getMax() * 0.95; used += PIECE_BYTES) {
            RETAINED.add(new byte[PIECE_BYTES]);
        }
        System.gc();
    }

    private static void fill(String memory) {
        List<Object> all = new ArrayList<>();
        while (true) {
            all.add(
                    memory.equals(HEAP)
                            ? new byte[PIECE_BYTES]
                            : ByteBuffer.allocateDirect(PIECE_BYTES));
        }
    }

    private static void write(Path jar) throws IOException {
        String file = FullMemory.class.getName().replace('.', '/') + ".class";
        var manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Agent-Class", FullMemory.class.getName());
        try (var out = new JarOutputStream(Files.newOutputStream(jar), manifest);
                InputStream code = FullMemory.class.getResourceAsStream("/" + file)) {
            out.putNextEntry(new JarEntry(file));
            code.transferTo(out);
        }
    }
}
