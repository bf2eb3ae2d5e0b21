package io.taffrail.copy;

import io.taffrail.copy.run.CopyException;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.RulesLevels;

/** Unlike a node, the command line can connect to a cluster whose level it does not support. */
public final class TargetLevel {

    private TargetLevel() {}

    public static void require(MetadataImage target) {
        short level = target.featureLevel(RulesLevels.FEATURE);
        if (level < RulesLevels.SUPPORTED.min()) {
            throw new CopyException(
                    "The target is at %s level %d, but this command requires %d. Upgrade it, and run `taffrail cluster finalize-upgrade`.",
                    RulesLevels.FEATURE, level, RulesLevels.SUPPORTED.min());
        }
    }
}
