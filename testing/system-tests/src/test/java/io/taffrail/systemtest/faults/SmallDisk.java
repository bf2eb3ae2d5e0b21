package io.taffrail.systemtest.faults;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A real 64 MB file system that a test can fill or break: ext4 in a file, mounted through a loop
 * device. Mounting requires root, so for other users the tests that need one are skipped with a
 * message.
 */
public final class SmallDisk implements AutoCloseable {

    private static final int SIZE_MB = 64;

    private final Path mountPoint;
    private final String device;

    private SmallDisk(Path mountPoint, String device) {
        this.mountPoint = mountPoint;
        this.device = device;
    }

    public static SmallDisk mount(Path directory, String name) throws Exception {
        return mount(directory, name, "ext4");
    }

    /**
     * @param kind ext4, xfs or btrfs; the last two need 320 MB
     */
    public static SmallDisk mount(Path directory, String name, String kind) throws Exception {
        return mount(directory, name, kind, kind.equals("ext4") ? SIZE_MB : 5 * SIZE_MB);
    }

    /** The image is sparse, so it may be larger than the machine's disk. */
    public static SmallDisk mount(Path directory, String name, String kind, int sizeMb)
            throws Exception {
        boolean isExt4 = kind.equals("ext4");
        Path image = directory.resolve(name + ".img");
        Path mountPoint = Files.createDirectories(directory.resolve(name));
        try {
            run("truncate", "-s", sizeMb + "M", image.toString());
            if (isExt4) {
                run("mkfs.ext4", "-q", "-m", "0", image.toString());
            } else {
                run("mkfs." + kind, "-q", image.toString());
            }
            run(
                    "mount",
                    "-o",
                    isExt4 ? "loop,errors=remount-ro" : "loop",
                    image.toString(),
                    mountPoint.toString());
        } catch (IOException e) {
            assumeTrue(
                    false,
                    "skipped: a file system needs root and its mkfs program: " + e.getMessage());
        }
        String source = run("findmnt", "-n", "-o", "SOURCE", mountPoint.toString()).strip();
        return new SmallDisk(mountPoint, Path.of(source).getFileName().toString());
    }

    public Path path() {
        return mountPoint;
    }

    /** Occupies space until the filler is deleted. */
    public Path fill(int megabytes) throws Exception {
        Path filler = mountPoint.resolve("filler");
        run("fallocate", "-l", megabytes + "M", filler.toString());
        return filler;
    }

    /** Occupies all free space, as a program that keeps writing does. */
    public void fillCompletely() throws Exception {
        run(
                "sh",
                "-c",
                "for i in 1 2 3; do cat /dev/zero; dd if=/dev/zero bs=1k; sync -f \"$0\"; done >> \"$0\"/rest; true",
                mountPoint.toString());
    }

    /** Blocks all writes for this time. A shell ends the stall even if the test is killed. */
    public void stall(int seconds) throws Exception {
        run(
                "sh",
                "-c",
                "fsfreeze -f \"$0\" && sleep $1 && fsfreeze -u \"$0\"",
                mountPoint.toString(),
                "" + seconds);
    }

    /** Makes the file system detect an error and reject all writes, as after a bad sector. */
    public void breakDown() throws IOException {
        Files.writeString(Path.of("/sys/fs/ext4", device, "trigger_fs_error"), "1");
    }

    @Override
    public void close() throws Exception {
        run("umount", "--lazy", mountPoint.toString());
    }

    private static String run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes());
        if (process.waitFor() != 0) {
            throw new IOException(List.of(command) + ": " + output.strip());
        }
        return output;
    }
}
