package io.taffrail.controller.projection;

import io.taffrail.kernel.metadata.MetadataEntry;
import io.taffrail.kernel.metadata.MetadataImage;

/** An update from the metadata log for the projection. */
sealed interface ProjectionUpdate {

    MetadataImage after();

    /** The share of the queue's capacity that it uses. */
    int weight();

    /** An entry with the images before and after it, which share their unchanged parts. */
    record Applied(MetadataEntry entry, MetadataImage before, MetadataImage after)
            implements ProjectionUpdate {
        @Override
        public int weight() {
            return 1 + entry.events().size();
        }
    }

    /** The state was replaced, or entries were skipped, so only the image is known. */
    record Replaced(MetadataImage after) implements ProjectionUpdate {
        @Override
        public int weight() {
            return 1;
        }
    }
}
