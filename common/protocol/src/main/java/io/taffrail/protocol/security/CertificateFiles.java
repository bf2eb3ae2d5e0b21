package io.taffrail.protocol.security;

import io.taffrail.certificate.FailureCauses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reloads certificates when their files change. It polls, because a file that is mounted by itself
 * changes without an event in its directory. Thread-safe.
 */
public final class CertificateFiles {

    /** How often to call {@link #refresh}. */
    public static final int POLL_INTERVAL_S = 5;

    private static final Logger LOG = LoggerFactory.getLogger(CertificateFiles.class);

    private final String owner;
    private final List<Path> files;
    private List<Stamp> loaded;
    private List<Stamp> rejected = List.of();

    /** Reads the files and puts them into use, or throws. */
    @FunctionalInterface
    public interface Reload {
        void run() throws GeneralSecurityException, IOException;
    }

    /** The attributes that change when a file is replaced; empty for a missing file. */
    private record Stamp(@Nullable FileTime modified, long bytes, @Nullable Object key) {}

    /**
     * Create it before the files are first read, so that no change is missed.
     *
     * @param owner the name of their user, for messages
     */
    public CertificateFiles(String owner, List<Path> files) {
        this.owner = owner;
        this.files = List.copyOf(files);
        this.loaded = stamps();
    }

    /**
     * Rejected files are tried again, because a certificate may not be valid yet. It blocks, so do
     * not call it on an event loop.
     */
    public synchronized void refresh(Reload reload) {
        List<Stamp> now = stamps();
        if (now.equals(loaded)) {
            return;
        }
        try {
            reload.run();
            loaded = now;
        } catch (RuntimeException | GeneralSecurityException | IOException e) {
            if (!now.equals(rejected)) {
                rejected = now;
                LOG.error(
                        "{} keeps its current certificates, because the changed files cannot be used: {}",
                        owner,
                        FailureCauses.reason(e));
            }
        }
    }

    private List<Stamp> stamps() {
        return files.stream().map(CertificateFiles::stamp).toList();
    }

    private static Stamp stamp(Path file) {
        try {
            var found = Files.readAttributes(file, BasicFileAttributes.class);
            return new Stamp(found.lastModifiedTime(), found.size(), found.fileKey());
        } catch (IOException e) {
            return new Stamp(null, 0, null);
        }
    }
}
