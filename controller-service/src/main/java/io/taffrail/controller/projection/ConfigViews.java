package io.taffrail.controller.projection;

import org.springframework.data.jpa.repository.JpaSpecificationExecutor;
import org.springframework.data.repository.Repository;

/** Queries settings, with filtering, sorting and paging. */
public interface ConfigViews
        extends Repository<ConfigView, String>, JpaSpecificationExecutor<ConfigView> {}
