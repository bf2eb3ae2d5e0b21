package io.taffrail.gateway.dashboard.rest;

import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.dashboard.BrokerViews.BrokerDetail;
import io.taffrail.gateway.dashboard.Channel;
import io.taffrail.gateway.dashboard.ClusterViews.Nodes;
import io.taffrail.gateway.dashboard.ClusterViews.Overview;
import io.taffrail.gateway.dashboard.EventViews.EventPage;
import io.taffrail.gateway.dashboard.GroupViews.GroupDetail;
import io.taffrail.gateway.dashboard.GroupViews.GroupPage;
import io.taffrail.gateway.dashboard.TopicViews.TopicDetail;
import io.taffrail.gateway.dashboard.TopicViews.TopicPage;
import io.taffrail.gateway.dashboard.TransactionViews.TransactionPage;
import io.taffrail.gateway.dashboard.series.SeriesBook.SeriesView;
import java.util.HashMap;
import java.util.Map;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The views of the dashboard as JSON. They may change with the dashboard. */
@RestController
@RequestMapping(path = "/ui/v1", produces = "application/json")
@Tag(name = "dashboard")
public final class DashboardController {

    private static final String LIMIT = "100";
    private static final String LAST = "9223372036854775807";

    private final BlockingViews views;

    public DashboardController(BlockingViews views) {
        this.views = views;
    }

    /** The cluster on one page: health, rates, lags, disks and the last events. */
    @GetMapping("/overview")
    Overview overview() {
        return views.get(new Channel.Overview(), Overview.class);
    }

    /** Controllers, brokers and gateways by their ids. */
    @GetMapping("/nodes")
    Nodes nodes() {
        return views.get(new Channel.Nodes(), Nodes.class);
    }

    /** A broker's JVM and request latency, and a page of its replicas. */
    @GetMapping("/brokers/{broker}")
    BrokerDetail broker(
            @PathVariable("broker") int broker,
            @Parameter(description = "a substring of the topic name")
                    @RequestParam(defaultValue = "")
                    String q,
            @Parameter(schema = @Schema(allowableValues = {"name", "size"}))
                    @RequestParam(defaultValue = "name")
                    String sort,
            @Parameter(schema = @Schema(allowableValues = {"asc", "desc"}))
                    @RequestParam(defaultValue = "asc")
                    String order,
            @Parameter(description = "the number of items to skip")
                    @RequestParam(defaultValue = "0")
                    int offset,
            @Parameter(description = "the maximum number of items, up to 1000")
                    @RequestParam(defaultValue = LIMIT)
                    int limit) {
        Map<String, String> query =
                Map.of(
                        "name",
                        Integer.toString(broker),
                        "q",
                        q,
                        "sort",
                        sort,
                        "order",
                        order,
                        "offset",
                        Integer.toString(offset),
                        "limit",
                        Integer.toString(limit));
        return views.get(Channel.parse("broker", query::get), BrokerDetail.class);
    }

    /** A page of topics. */
    @GetMapping("/topics")
    TopicPage topics(
            @Parameter(description = "a substring of the name") @RequestParam(defaultValue = "")
                    String q,
            @Parameter(
                            schema =
                                    @Schema(
                                            allowableValues = {
                                                "name",
                                                "partitions",
                                                "size",
                                                "records",
                                                "bytes",
                                                "lag"
                                            }))
                    @RequestParam(defaultValue = "name")
                    String sort,
            @Parameter(schema = @Schema(allowableValues = {"asc", "desc"}))
                    @RequestParam(defaultValue = "asc")
                    String order,
            @Parameter(description = "the number of items to skip")
                    @RequestParam(defaultValue = "0")
                    int offset,
            @Parameter(description = "the maximum number of items, up to 1000")
                    @RequestParam(defaultValue = LIMIT)
                    int limit,
            @Parameter(description = "whether to include internal topics")
                    @RequestParam(defaultValue = "false")
                    boolean internal) {
        Map<String, String> query = new HashMap<>();
        query.put("q", q);
        query.put("sort", sort);
        query.put("order", order);
        query.put("offset", Integer.toString(offset));
        query.put("limit", Integer.toString(limit));
        query.put("internal", Boolean.toString(internal));
        return views.get(Channel.parse("topics", query::get), TopicPage.class);
    }

    /** A topic with its partitions and the groups that read it. */
    @GetMapping("/topics/{topic}")
    TopicDetail topic(@PathVariable("topic") String topic) {
        return views.get(new Channel.Topic(topic), TopicDetail.class);
    }

    /** A page of consumer groups. */
    @GetMapping("/groups")
    GroupPage groups(
            @Parameter(description = "a substring of the name") @RequestParam(defaultValue = "")
                    String q,
            @Parameter(schema = @Schema(allowableValues = {"name", "lag", "seconds", "members"}))
                    @RequestParam(defaultValue = "name")
                    String sort,
            @Parameter(schema = @Schema(allowableValues = {"asc", "desc"}))
                    @RequestParam(defaultValue = "asc")
                    String order,
            @Parameter(description = "the number of items to skip")
                    @RequestParam(defaultValue = "0")
                    int offset,
            @Parameter(description = "the maximum number of items, up to 1000")
                    @RequestParam(defaultValue = LIMIT)
                    int limit) {
        Map<String, String> query = new HashMap<>();
        query.put("q", q);
        query.put("sort", sort);
        query.put("order", order);
        query.put("offset", Integer.toString(offset));
        query.put("limit", Integer.toString(limit));
        return views.get(Channel.parse("groups", query::get), GroupPage.class);
    }

    /** A group with its members, offsets and lags. */
    @GetMapping("/groups/{group}")
    GroupDetail group(@PathVariable("group") String group) {
        return views.get(new Channel.Group(group), GroupDetail.class);
    }

    /** Open transactions, and what they hold back from readers. */
    @GetMapping("/transactions")
    TransactionPage transactions() {
        return views.get(new Channel.Transactions(), TransactionPage.class);
    }

    /** Time series: the named ones, or those of the cluster and its brokers. */
    @GetMapping("/series")
    SeriesView series(
            @Parameter(schema = @Schema(allowableValues = {"15m", "24h", "30d"}))
                    @RequestParam(defaultValue = "15m")
                    String range,
            @Parameter(
                            description =
                                    "series names such as bytes_in,topic/orders/records_in; up to 50")
                    @RequestParam(defaultValue = "")
                    String names) {
        Map<String, String> query = Map.of("range", range, "names", names);
        return views.get(Channel.parse("series", query::get), SeriesView.class);
    }

    /** Events, newest first. */
    @GetMapping("/events")
    EventPage events(
            @Parameter(description = "only events with a lower index")
                    @RequestParam(defaultValue = LAST)
                    long before,
            @RequestParam(defaultValue = LIMIT) int limit,
            @Parameter(description = "types such as LEADER_CHANGED or kinds such as election")
                    @RequestParam(defaultValue = "")
                    String type,
            @Parameter(description = "a substring of the subject, the type or the principal")
                    @RequestParam(defaultValue = "")
                    String q,
            @Parameter(description = "the start time, in ms since the epoch")
                    @RequestParam(defaultValue = "0")
                    long from,
            @Parameter(description = "the end time, exclusive") @RequestParam(defaultValue = LAST)
                    long to) {
        return views.get(new Channel.Events(before, limit, type, q, from, to), EventPage.class);
    }
}
