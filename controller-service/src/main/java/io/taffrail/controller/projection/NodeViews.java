package io.taffrail.controller.projection;

import org.springframework.data.jpa.repository.JpaSpecificationExecutor;
import org.springframework.data.repository.Repository;

/** Queries nodes, with filtering, sorting and paging. */
public interface NodeViews
        extends Repository<NodeView, Integer>, JpaSpecificationExecutor<NodeView> {}
