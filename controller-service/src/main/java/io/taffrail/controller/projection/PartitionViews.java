package io.taffrail.controller.projection;

import org.springframework.data.jpa.repository.JpaSpecificationExecutor;
import org.springframework.data.repository.Repository;

/** Queries partitions, with filtering, sorting and paging. */
public interface PartitionViews
        extends Repository<PartitionView, String>, JpaSpecificationExecutor<PartitionView> {}
