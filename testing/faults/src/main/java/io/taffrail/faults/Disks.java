package io.taffrail.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Gives nodes dedicated disks for fault injection. Requires root. */
final class Disks implements AutoCloseable {

    /** Slightly above the minimum size of XFS. */
    static final int FILLABLE_BYTES = 320 << 20;

    private static final List<String> FILE_SYSTEMS = List.of("ext4", "xfs", "btrfs");
    private static final Disk SMALL = new Disk("tmpfs", 400 << 20);
    private static final long LOOP_BYTES = 2L << 30;

    /**
     * EXT4_IOC_SHUTDOWN or XFS_IOC_GOINGDOWN, with NOLOGFLUSH: stops all writes, as a power loss
     * does.
     */
    private static final String SHUT_DOWN =
            "import fcntl,os,struct,sys;"
                    + "fcntl.ioctl(os.open(sys.argv[1],os.O_RDONLY),0x8004587d,struct.pack('I',2))";

    private final FaultCluster cluster;
    private final Disk fillable;
    private final Disk loop;
    private final Map<Node, Disk> moved = new LinkedHashMap<>();

    private record Disk(String fileSystem, long bytes) {}

    /**
     * @param fileSystem the file system of the loop devices
     */
    Disks(FaultCluster cluster, String fileSystem) {
        this.cluster = cluster;
        this.fillable = new Disk(fileSystem, FILLABLE_BYTES);
        // btrfs cannot be shut down.
        this.loop = new Disk(fileSystem.equals("xfs") ? "xfs" : "ext4", LOOP_BYTES);
    }

    static boolean areAvailable() {
        return "root".equals(System.getProperty("user.name"))
                && Files.exists(Path.of("/dev/loop-control"));
    }

    static String requireSupported(String fileSystem) {
        if (!FILE_SYSTEMS.contains(fileSystem)) {
            throw new IllegalArgumentException(
                    "unknown file system %s: use one of %s".formatted(fileSystem, FILE_SYSTEMS));
        }
        return fileSystem;
    }

    /** Restarts the nodes with their data on small in-memory disks. */
    void moveToSmall(List<Node> nodes) throws IOException, InterruptedException {
        move(nodes, SMALL);
    }

    /** Restarts the nodes with their data on file systems that can be frozen and shut down. */
    void moveToLoop(List<Node> nodes) throws IOException, InterruptedException {
        move(nodes, loop);
    }

    /** Restarts the nodes with their data on small disks with the selected file system. */
    void moveToFillable(List<Node> nodes) throws IOException, InterruptedException {
        move(nodes, fillable);
    }

    boolean hasOwnDisk(Node node) {
        return moved.containsKey(node);
    }

    private void move(List<Node> nodes, Disk disk) throws IOException, InterruptedException {
        for (Node each : nodes) {
            Disk present = moved.get(each);
            if (present == null) {
                move(each, disk);
            } else if (!present.equals(disk)) {
                throw new IllegalStateException(
                        "%s cannot have both %s and %s: run these faults separately"
                                .formatted(each.name(), present, disk));
            }
        }
        cluster.startAll();
    }

    private void move(Node node, Disk disk) throws IOException, InterruptedException {
        if (!disk.equals(SMALL)) {
            Files.deleteIfExists(image(node));
            ExternalCommand.run(
                    "truncate", "-s", Long.toString(disk.bytes()), image(node).toString());
            ExternalCommand.run("mkfs." + disk.fileSystem(), "-q", image(node).toString());
        }
        kill(node);
        Path before = node.data().resolveSibling("data-before");
        ExternalCommand.run("rm", "-rf", before.toString());
        Files.move(Files.createDirectories(node.data()), before);
        Files.createDirectories(node.data());
        mount(node, disk);
        moved.put(node, disk);
        Files.deleteIfExists(node.data().resolve("lost+found"));
        ExternalCommand.run("cp", "-a", before + "/.", node.data().toString());
        // The node counts these files as durable, so a simulated power loss must not delete them.
        ExternalCommand.run("sync", "-f", node.data().toString());
        ExternalCommand.run("rm", "-rf", before.toString());
    }

    private static Path image(Node node) {
        return node.data().resolveSibling("disk.img");
    }

    private static void mount(Node node, Disk disk) throws IOException, InterruptedException {
        String options =
                switch (disk.fileSystem()) {
                    case "tmpfs" -> "size=" + disk.bytes();
                    case "ext4" -> "loop,errors=remount-ro";
                    default -> "loop";
                };
        String source = disk.equals(SMALL) ? "tmpfs" : image(node).toString();
        ExternalCommand.run(
                "mount", "-t", disk.fileSystem(), "-o", options, source, node.data().toString());
    }

    private static void kill(Node node) throws IOException, InterruptedException {
        node.signal("KILL");
        FaultCluster.await(node.name() + " to go", () -> node.handle().isEmpty());
    }

    void fill(Node node) throws IOException, InterruptedException {
        requireMoved(node);
        Path ballast = node.data().resolve("ballast");
        ExternalCommand.run(
                "bash", "-c", "cat /dev/zero > \"$0\" 2>/dev/null || true", ballast.toString());
    }

    void empty(Node node) throws IOException {
        Files.deleteIfExists(node.data().resolve("ballast"));
    }

    /**
     * Discards unsynced data. The processes are stopped first, because a sync that runs while the
     * file system shuts down sometimes reports success although it failed.
     */
    void stopWriting(Node node) throws IOException, InterruptedException {
        requireMoved(node);
        node.signal("STOP");
        ExternalCommand.run("python3", "-c", SHUT_DOWN, node.data().toString());
    }

    /** Triggers an error in the node's file system, so that the kernel makes it read-only. */
    void makeReadOnly(Node node) throws IOException, InterruptedException {
        requireMoved(node);
        if (loop.fileSystem().equals("xfs")) {
            // XFS responds to an error by shutting down.
            ExternalCommand.run("python3", "-c", SHUT_DOWN, node.data().toString());
            return;
        }
        String device =
                ExternalCommand.run("findmnt", "-n", "-o", "SOURCE", node.data().toString())
                        .strip();
        Path trigger = Path.of("/sys/fs/ext4", device.replace("/dev/", ""), "trigger_fs_error");
        Files.writeString(trigger, "the matrix wants it");
    }

    /** Blocks every write and sync of the node's file system until {@link #thaw} is called. */
    void freeze(Node node) throws IOException, InterruptedException {
        requireMoved(node);
        ExternalCommand.run("fsfreeze", "-f", node.data().toString());
    }

    void thaw(Node node) throws IOException, InterruptedException {
        ExternalCommand.run("fsfreeze", "-u", node.data().toString());
    }

    private void requireMoved(Node node) {
        if (!hasOwnDisk(node)) {
            throw new IllegalStateException(
                    node.name() + " has no disk of its own: the harm would be the machine's");
        }
    }

    /** Checks the file system of a stopped node, as at boot, and mounts it again. */
    void remount(Node node) throws IOException, InterruptedException {
        unmount(node);
        if (loop.fileSystem().equals("ext4")) {
            // Exit statuses 1 and 2 mean that errors were corrected.
            ExternalCommand.run(
                    "bash", "-c", "e2fsck -fy \"$0\" || [ $? -le 2 ]", image(node).toString());
        }
        mount(node, loop);
    }

    /** A killed process keeps its files open for a moment after it has left the process list. */
    private static void unmount(Node node) {
        FaultCluster.await(
                "no process to use " + node.data(),
                () -> {
                    try {
                        ExternalCommand.run("umount", node.data().toString());
                        return true;
                    } catch (IOException | InterruptedException e) {
                        return false;
                    }
                });
    }

    /** Removes the disks, and restarts the nodes with the data that was on them. */
    void moveBack() throws IOException, InterruptedException {
        close();
        cluster.startAll();
    }

    private void removeDisk(Node node) throws IOException, InterruptedException {
        kill(node);
        Path back = node.data().resolveSibling("data-back");
        ExternalCommand.run("cp", "-a", node.data().toString(), back.toString());
        Files.deleteIfExists(back.resolve("ballast"));
        unmount(node);
        Files.deleteIfExists(image(node));
        Files.delete(node.data());
        Files.move(back, node.data());
        moved.remove(node);
    }

    @Override
    public void close() throws IOException, InterruptedException {
        for (Node each : List.copyOf(moved.keySet())) {
            removeDisk(each);
        }
    }
}
