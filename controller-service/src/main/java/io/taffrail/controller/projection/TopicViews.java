package io.taffrail.controller.projection;

import java.util.List;
import org.springframework.data.jpa.repository.JpaSpecificationExecutor;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.repository.Repository;

/** Queries topics, with filtering, sorting and paging. */
public interface TopicViews
        extends Repository<TopicView, String>, JpaSpecificationExecutor<TopicView> {

    @Query("select t.name from TopicView t")
    List<String> names();
}
