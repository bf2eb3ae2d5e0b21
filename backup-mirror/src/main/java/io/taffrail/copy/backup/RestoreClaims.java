package io.taffrail.copy.backup;

import io.taffrail.copy.run.CopyException;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Objects by which a restore tells the source cluster's schedule not to expire its backup. */
final class RestoreClaims {

    /** An interrupted restore can be continued for this long. */
    private static final long KEPT_MS = 7 * 24 * 3_600_000L;

    /** A read-only or full target must not delay a restore for long. */
    private static final long WRITE_MS = 10_000;

    private static final String PREFIX = "restores/";
    private static final Pattern NAME =
            Pattern.compile(PREFIX + "(" + Repository.ID + ")\\.[^./]+\\.(\\d{1,18})");

    private final Repository repository;

    RestoreClaims(Repository repository) {
        this.repository = repository;
    }

    /**
     * @throws CopyException if the target cannot be written
     */
    void add(String backupId, String clusterId, long nowMs) {
        repository.put(prefix(backupId, clusterId) + nowMs, new byte[0], 0, WRITE_MS);
    }

    /** Also removes the claims of the cluster's earlier attempts. */
    void remove(String backupId, String clusterId) {
        repository.sizes(PREFIX).keySet().stream()
                .filter(key -> key.startsWith(prefix(backupId, clusterId)))
                .forEach(repository::delete);
    }

    private static String prefix(String backupId, String clusterId) {
        return PREFIX + backupId + "." + clusterId.replaceAll("[^\\w-]", "_") + ".";
    }

    /** The claimed backups. Deletes the claims that have lapsed. */
    Set<String> backups(long nowMs) {
        Set<String> claimed = new HashSet<>();
        for (String key : repository.sizes(PREFIX).keySet()) {
            Matcher name = NAME.matcher(key);
            if (!name.matches()) {
                continue;
            }
            if (nowMs - Long.parseLong(name.group(2)) <= KEPT_MS) {
                claimed.add(name.group(1));
            } else {
                repository.delete(key);
            }
        }
        return claimed;
    }
}
