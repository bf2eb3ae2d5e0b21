package io.taffrail.controller.projection;

import java.util.List;
import org.springframework.data.jpa.repository.JpaSpecificationExecutor;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.repository.Repository;

/** Queries the history, with filtering, sorting and paging. */
public interface HistoryViews
        extends Repository<HistoryView, Long>, JpaSpecificationExecutor<HistoryView> {

    @Query("select distinct h.resourceName from HistoryView h where h.resourceType = ?1")
    List<String> names(String resourceType);
}
