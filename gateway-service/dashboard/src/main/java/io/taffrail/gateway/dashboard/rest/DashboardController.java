package io.taffrail.gateway.dashboard.rest;

import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.dashboard.BrokerViews.BrokerDetail;
import io.taffrail.gateway.dashboard.Channel;
import io.taffrail.gateway.dashboard.ClusterViews.Nodes;
import io.taffrail.gateway.dashboard.ClusterViews.Overview;
import io.taffrail.gateway.dashboard.EventViews.EventPage;
import io.taffrail.gateway.dashboard.GroupViews.GroupDetail;
import io.taffrail.gateway.dashboard.GroupViews.GroupPage;
import io.taffrail.gateway.dashboard.MirrorViews.MirrorPage;
import io.taffrail.gateway.dashboard.TopicPageViews.TopicDetail;
import io.taffrail.gateway.dashboard.TopicPageViews.TopicPage;
import io.taffrail.gateway.dashboard.TransactionViews.TransactionPage;
import io.taffrail.gateway.dashboard.series.TimeSeriesStore.SeriesView;
import jakarta.servlet.http.HttpServletRequest;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * The views of the dashboard as JSON. They may change with the dashboard. {@link Channel} validates
 * their parameters, as it does for the WebSocket.
 */
@RestController
@RequestMapping(path = "/ui/v1", produces = "application/json")
@Tag(name = "dashboard")
public final class DashboardController {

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
    BrokerDetail broker(@PathVariable("broker") int broker, HttpServletRequest request) {
        Channel.Parameters parameters =
                name -> name.equals("name") ? Integer.toString(broker) : request.getParameter(name);
        return views.get(Channel.parse("broker", parameters), BrokerDetail.class);
    }

    /** A page of topics. */
    @GetMapping("/topics")
    TopicPage topics(HttpServletRequest request) {
        return views.get(Channel.parse("topics", request::getParameter), TopicPage.class);
    }

    /** A topic with its partitions and the groups that read it. */
    @GetMapping("/topics/{topic}")
    TopicDetail topic(@PathVariable("topic") String topic) {
        return views.get(new Channel.Topic(topic), TopicDetail.class);
    }

    /** A page of consumer groups. */
    @GetMapping("/groups")
    GroupPage groups(HttpServletRequest request) {
        return views.get(Channel.parse("groups", request::getParameter), GroupPage.class);
    }

    /** A group with its members, offsets and lags. */
    @GetMapping("/groups/{group}")
    GroupDetail group(@PathVariable("group") String group) {
        return views.get(new Channel.Group(group), GroupDetail.class);
    }

    /** The sources of the mirrored topics, and a page of those topics with their lags. */
    @GetMapping("/mirror")
    MirrorPage mirror(HttpServletRequest request) {
        return views.get(Channel.parse("mirror", request::getParameter), MirrorPage.class);
    }

    /** Open transactions, and the records that they block. */
    @GetMapping("/transactions")
    TransactionPage transactions() {
        return views.get(new Channel.Transactions(), TransactionPage.class);
    }

    /** Time series: the named ones, or those of the cluster and its brokers. */
    @GetMapping("/series")
    SeriesView series(HttpServletRequest request) {
        return views.get(Channel.parse("series", request::getParameter), SeriesView.class);
    }

    /** Events, newest first. */
    @GetMapping("/events")
    EventPage events(HttpServletRequest request) {
        return views.get(Channel.parse("events", request::getParameter), EventPage.class);
    }
}
