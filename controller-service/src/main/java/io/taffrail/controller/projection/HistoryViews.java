package io.taffrail.controller.projection;

import java.util.List;
import org.springframework.data.jpa.repository.JpaSpecificationExecutor;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.repository.Repository;

/** Reads the history; filtered, sorted and by the page. */
public interface HistoryViews
        extends Repository<HistoryView, Long>, JpaSpecificationExecutor<HistoryView> {

    @Query("select distinct h.resourceName from HistoryView h where h.resourceType = ?1")
    List<String> names(String resourceType);
}
