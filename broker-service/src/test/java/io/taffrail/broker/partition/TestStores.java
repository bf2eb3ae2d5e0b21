package io.taffrail.broker.partition;

import io.taffrail.broker.logdirs.LogDirStore;
import io.taffrail.broker.recovery.DoubtLedger;
import io.taffrail.broker.recovery.StartCheck;
import io.taffrail.broker.storage.directory.DiskObserver;
import io.taffrail.broker.storage.directory.LogDirs;
import io.taffrail.broker.storage.directory.ThreadedCommit;
import io.taffrail.kernel.disk.Disk;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Clock;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** Real stores for tests that need no cluster. */
final class TestStores {

    private TestStores() {}

    static LogDirStore of(LogDirs dirs) throws IOException {
        var check = StartCheck.run(Disk.real(), List.of(), 1, MetadataImage.EMPTY, Set.of());
        return new LogDirStore(
                dirs,
                DoubtLedger.begin(dirs, check, UUID.randomUUID()),
                directory -> new ThreadedCommit(directory, Clock.system(), DiskObserver.NONE));
    }
}
