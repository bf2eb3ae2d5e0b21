package io.taffrail.kernel.metadata;

import io.taffrail.kernel.metadata.MetadataEvent.FeatureLevelChanged;
import java.util.Map;
import org.pcollections.TreePMap;

/** The finalized feature levels in a {@link MetadataImage}; disabled features are absent. */
final class FeaturesImage {

    static final FeaturesImage EMPTY = new FeaturesImage(TreePMap.empty());

    private final TreePMap<String, Short> levels;

    private FeaturesImage(TreePMap<String, Short> levels) {
        this.levels = levels;
    }

    Map<String, Short> levels() {
        return levels;
    }

    FeaturesImage evolve(FeatureLevelChanged changed) {
        return new FeaturesImage(
                changed.level() == 0
                        ? levels.minus(changed.feature())
                        : levels.plus(changed.feature(), changed.level()));
    }
}
