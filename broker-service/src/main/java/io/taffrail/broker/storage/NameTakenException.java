package io.taffrail.broker.storage;

import java.io.IOException;
import java.nio.file.Path;

/** A log cannot be created while another one has its directory. The disk works. */
public final class NameTakenException extends IOException {

    private static final long serialVersionUID = 1L;

    public NameTakenException(PartitionName wanted, PartitionName owner, Path logDirectory) {
        super(
                "topic '%s' collides with topic '%s', because the file system of %s ignores letter case: use another name, or delete one of them"
                        .formatted(wanted.topic(), owner.topic(), logDirectory));
    }
}
