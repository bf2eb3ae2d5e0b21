package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.alerts.Observation;
import io.taffrail.gateway.clusterclient.BrokerProbe;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterHistory;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.ClusterOperations;
import io.taffrail.gateway.clusterclient.GroupAdmin;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.clusterclient.TransactionDirectory;
import io.taffrail.gateway.dashboard.CachedQuorum.QuorumResponse;
import io.taffrail.gateway.dashboard.EventViews.Event;
import io.taffrail.gateway.dashboard.EventViews.EventPage;
import io.taffrail.gateway.dashboard.series.TimeSeriesStore;
import io.taffrail.gateway.dashboard.series.TimeSeriesStore.SeriesView;
import io.taffrail.gateway.lag.GroupLags;
import io.taffrail.gateway.lag.IncrementalLags;
import io.taffrail.gateway.lag.TopicChanges;
import io.taffrail.gateway.mirror.MirrorMonitor;
import io.taffrail.kernel.Release;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Moment;
import io.taffrail.protocol.wire.HistoryLine;
import io.taffrail.protocol.wire.HistoryQuery;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves all dashboard views. Broker counters are polled once a second, with one request to each
 * broker. All other data is requested only while a page shows it, and is shared between pages.
 */
public final class Dashboard {

    /** The maximum age of group data on a group page. */
    private static final long GROUPS_AGE_MS = 900;

    /** The maximum age of group data on other pages, which do not wait for newer data. */
    private static final long GROUPS_AGE_MS_MAX = 15_000;

    /** The maximum age of group data for the series, which are recorded even if no page is open. */
    private static final long UNWATCHED_GROUPS_AGE_MS = 10_000;

    /**
     * The wait for a controller is short, because the overview is most needed when there is none.
     */
    static final long CONTROLLER_MS_MAX = 2_000;

    private static final int OVERVIEW_EVENTS = 20;
    private static final int HISTORY_LINES = 100;

    private final ClusterMetadata metadata;
    private final ClusterHistory history;

    private final Clock clock;
    private final BrokerPolls brokers;
    private final CachedQuorum quorum;
    private final GroupSnapshots groups;
    private final TopicLookup topics;
    private final GroupLookup groupLookup;
    private final BrokerLookup brokerLookup;
    private final TransactionLookup transactions;
    private final HangingTransactions hanging;
    private final OtherProblems others;
    private final MirrorMonitor mirrors;
    private final int partitionsMax;
    private final OpenListeners.Bound listensOn;
    private final TimeSeriesStore store = new TimeSeriesStore();
    private final SeriesRecorder recorder = new SeriesRecorder(store);
    private final AtomicBoolean isRecording = new AtomicBoolean();
    private final AtomicBoolean hasQueriedFencingTimes = new AtomicBoolean();
    private final NodeStateTimes states = new NodeStateTimes();
    private final ProblemTimes problemTimes = new ProblemTimes();
    private volatile List<HistoryLine> lastEvents = List.of();
    private volatile ImageTally tally = ImageTally.of(MetadataImage.EMPTY);

    /** The clients of the cluster that the views are built from. */
    public record Sources(
            ClusterMetadata metadata,
            PartitionReader reader,
            ClusterOperations operations,
            GroupAdmin groups,
            BrokerProbe brokers,
            ClusterHistory history,
            TransactionDirectory transactions) {}

    /**
     * @param partitionsMax topics with more partitions show only the offsets of open logs, because
     *     requesting an end offset opens the log
     * @param readsMax how many records one snapshot may read for their timestamps
     * @param listensOn the addresses that the listeners of this process are bound to
     */
    public Dashboard(
            Sources sources,
            GroupLags lags,
            OtherProblems others,
            MirrorMonitor mirrors,
            int partitionsMax,
            int readsMax,
            OpenListeners.Bound listensOn,
            Clock clock) {
        this.listensOn = listensOn;
        this.others = others;
        this.mirrors = mirrors;
        this.metadata = sources.metadata();
        this.history = new SearchedHistory(sources.history());
        this.clock = clock;
        this.brokers = new BrokerPolls(sources.brokers(), metadata, clock);
        this.quorum = new CachedQuorum(sources.operations(), clock);
        var incremental =
                new IncrementalLags(lags, metadata, new TopicChanges(metadata, sources.brokers()));
        this.groups = new GroupSnapshots(sources.groups(), metadata, incremental, clock, readsMax);
        this.groupLookup = new GroupLookup(sources.groups(), metadata, lags, clock, readsMax);
        this.brokerLookup = new BrokerLookup(sources.brokers(), brokers, clock);
        this.transactions =
                new TransactionLookup(
                        sources.transactions(), sources.reader(), partitionsMax, clock);
        this.hanging =
                new HangingTransactions(
                        sources.transactions(),
                        partition -> tally().isUnwritable(partition),
                        clock);
        this.partitionsMax = partitionsMax;
        this.topics = new TopicLookup(sources.reader(), sources.brokers(), brokers, partitionsMax);
    }

    /** Called once a second by one thread; never blocks. */
    public void tick() {
        brokers.tick();
        mirrors.tick();
        var _ = groups.notOlderThan(UNWATCHED_GROUPS_AGE_MS);
        if (isRecording.compareAndSet(false, true)) {
            Thread.ofVirtual().name("series").start(this::record);
        }
    }

    private void record() {
        try {
            Moment now = clock.now();
            states.update(metadata.image(), now);
            recorder.record(tally(), brokers, groups.last(), now);
            // Runs even if no page is open, so that the next page can show when each problem began.
            var views = views(new QuorumResponse(null), groups.last());
            problemTimes.update(views.diagnosis(quorum.last()).keys(), now);
            if (problemTimes.hasOlder() && hasQueriedFencingTimes.compareAndSet(false, true)) {
                queryFencingTimes();
            }
        } finally {
            isRecording.set(false);
        }
    }

    /**
     * Queries the history, once, for the fencing times of brokers that were down before this
     * gateway started.
     */
    private void queryFencingTimes() {
        history.lines(newestOf(ClusterFindings.FENCED_EVENT))
                .thenAccept(response -> {
                    if (response instanceof CallResult.Success<List<HistoryLine>> given) {
                        // The newest event comes first and is used, because a broker may have been
                        // down earlier too.
                        given.value()
                                .forEach(line ->
                                        problemTimes.learn(
                                                ClusterFindings.downKey(line.resourceName()),
                                                line.timeMs()));
                    }
                });
    }

    private static HistoryQuery newestOf(String type) {
        return new HistoryQuery(Long.MAX_VALUE, -1, HISTORY_LINES, type, null, 0, Long.MAX_VALUE);
    }

    /** The end of the last point of these series, in epoch milliseconds. */
    public long endMs(Channel.Series requested) {
        return store.endMs(requested.resolution());
    }

    /** All points of these series. */
    public SeriesView whole(Channel.Series requested) {
        return store.whole(requested.resolution(), names(requested));
    }

    /** The points of these series after a time. */
    public SeriesView since(Channel.Series requested, long endMs) {
        return store.since(requested.resolution(), names(requested), endMs);
    }

    private Collection<String> names(Channel.Series requested) {
        return requested.names().isEmpty()
                ? SeriesRecorder.clusterSeries(store.names())
                : requested.names();
    }

    /**
     * Builds a view of the data that the caller may see. Completes on any thread. The view is
     * serialized as JSON.
     */
    public CompletableFuture<? extends CallResult<?>> view(Channel channel, CallerAccess caller) {
        Rejection rejection = ViewPermissions.denial(channel, caller);
        return rejection == null
                ? view(channel, caller.now())
                : CompletableFuture.completedFuture(CallResult.failure(rejection));
    }

    private CompletableFuture<? extends CallResult<?>> view(Channel channel, Access access) {
        return switch (channel) {
            case Channel.Overview _ -> overview(access);
            case Channel.Nodes _ ->
                    quorum.newest().thenApply(seen -> CallResult.of(views(seen, null).nodes()));
            case Channel.Broker requested ->
                    brokerLookup.detail(requested, metadata.image(), access);
            case Channel.Topics requested ->
                    newestGroups(access)
                            .thenApply(snapshot ->
                                    CallResult.of(
                                            topicViews(tally(), snapshot).page(requested, access)));
            case Channel.Topic topic ->
                    newestGroups(access)
                            .thenCompose(snapshot -> {
                                ImageTally now = tally();
                                return topics.detail(
                                        topic.name(), topicViews(now, snapshot), snapshot, access);
                            });
            case Channel.Groups requested ->
                    groups.notOlderThan(GROUPS_AGE_MS)
                            .thenApply(response ->
                                    response.map(snapshot ->
                                            GroupViewBuilder.page(
                                                    ViewPermissions.filtered(snapshot, access),
                                                    requested)));
            case Channel.Group group ->
                    newestGroups()
                            .thenCompose(snapshot -> groupLookup.detail(group.name(), snapshot))
                            .thenApply(response ->
                                    response.map(
                                            detail -> ViewPermissions.filtered(detail, access)));
            case Channel.Mirror requested ->
                    CompletableFuture.completedFuture(
                            CallResult.of(
                                    new MirrorPageBuilder(metadata.image(), mirrors.last(), access)
                                            .page(requested)));
            case Channel.Transactions _ ->
                    newestGroups()
                            .thenCompose(transactions::page)
                            .thenApply(response ->
                                    response.map(page -> ViewPermissions.filtered(page, access)));
            case Channel.Series requested ->
                    CompletableFuture.completedFuture(CallResult.of(whole(requested)));
            case Channel.Events requested -> events(requested, access);
        };
    }

    private CompletableFuture<CallResult<ClusterViews.Overview>> overview(Access access) {
        var visible = new VisibleHistory(history, access);
        CompletableFuture<List<Event>> events =
                history.lines(HistoryQuery.newest(OVERVIEW_EVENTS))
                        .handle((response, _) -> eventsOf(response))
                        .completeOnTimeout(lastEvents, CONTROLLER_MS_MAX, TimeUnit.MILLISECONDS)
                        .thenApply(lines ->
                                lines.stream()
                                        .filter(visible::isVisible)
                                        .map(EventSentences::event)
                                        .toList());
        return newestViews()
                .thenCombine(
                        events,
                        (views, newest) ->
                                CallResult.of(
                                        views.overview(
                                                Release.VERSION,
                                                newest,
                                                problemTimes,
                                                listensOn,
                                                others.alertTopic(),
                                                access)));
    }

    /** The problems of the whole cluster, regardless of permissions. Blocks. */
    public Observation problems() {
        return new ClusterAlerts(newestViews().join(), others.thresholds()).observe();
    }

    private CompletableFuture<ClusterViewBuilder> newestViews() {
        CompletableFuture<?> measured = others.refresh();
        CompletableFuture<@Nullable GroupSnapshot> searched =
                newestGroups()
                        .thenCompose(snapshot ->
                                hanging.refresh(() -> partitionsInUse(snapshot))
                                        .thenCompose(_ -> measured)
                                        .thenApply(_ -> snapshot));
        return quorum.newest().thenCombine(searched, (seen, snapshot) -> views(seen, snapshot));
    }

    /**
     * The partitions in which a hanging transaction would matter. Querying any other partition
     * would open its log.
     */
    private Collection<TopicPartition> partitionsInUse(@Nullable GroupSnapshot snapshot) {
        MetadataImage image = metadata.image();
        if (image.topic(CoordinatedTopics.TRANSACTION_STATE) == null) {
            return List.of();
        }
        Stream<TopicPartition> consumed =
                snapshot == null
                        ? Stream.empty()
                        : snapshot.groups().values().stream()
                                .flatMap(group -> group.lags().stream())
                                .map(lag -> lag.partition());
        Stream<TopicPartition> written =
                brokers.topics().entrySet().stream()
                        .filter(each ->
                                each.getValue().recordsIn() > 0
                                        && !CoordinatedTopics.contains(each.getKey()))
                        .flatMap(each -> Stream.ofNullable(image.topic(each.getKey())))
                        .flatMap(topic ->
                                topic.partitions().stream()
                                        .map(each ->
                                                new TopicPartition(
                                                        topic.name(), each.partition())));
        return Stream.concat(consumed, written).distinct().limit(partitionsMax).toList();
    }

    /** Falls back to the last known events if no controller responds. */
    private List<HistoryLine> eventsOf(@Nullable CallResult<List<HistoryLine>> response) {
        if (response instanceof CallResult.Success<List<HistoryLine>> given) {
            lastEvents = given.value();
        }
        return lastEvents;
    }

    private CompletableFuture<CallResult<EventPage>> events(
            Channel.Events requested, Access access) {
        return new VisibleHistory(history, access)
                .lines(query(requested))
                .thenApply(response ->
                        response.map(lines ->
                                new EventPage(
                                        lines.stream()
                                                .limit(requested.limit())
                                                .map(EventSentences::event)
                                                .toList(),
                                        lines.size() == query(requested).limit())));
    }

    /**
     * Requests one more event than a page shows, to detect whether there are older ones. At the
     * controller's limit, a full page counts as having older ones.
     */
    private static HistoryQuery query(Channel.Events requested) {
        return new HistoryQuery(
                requested.before(),
                -1,
                Math.min(requested.limit() + 1, Channel.LIMIT_MAX),
                EventSentences.types(requested.type()),
                requested.q().isEmpty() ? null : requested.q(),
                requested.fromMs(),
                requested.toMs());
    }

    /**
     * The groups, or null if their coordinators do not respond. Topics are then shown without them.
     */
    private CompletableFuture<@Nullable GroupSnapshot> newestGroups() {
        return groups.cachedOrNew(GROUPS_AGE_MS_MAX, GROUPS_AGE_MS)
                .handle((response, _) ->
                        response instanceof CallResult.Success<GroupSnapshot> given
                                ? given.value()
                                : null);
    }

    private CompletableFuture<@Nullable GroupSnapshot> newestGroups(Access access) {
        return newestGroups()
                .thenApply(all -> all == null ? null : ViewPermissions.filtered(all, access));
    }

    private ClusterViewBuilder views(QuorumResponse seen, @Nullable GroupSnapshot snapshot) {
        return new ClusterViewBuilder(
                tally(),
                brokers,
                states,
                seen,
                snapshot,
                hanging.last(),
                others.last().and(mirrors.last().alerts()),
                others.thresholds(),
                clock.now());
    }

    private TopicViewBuilder topicViews(ImageTally now, @Nullable GroupSnapshot snapshot) {
        return new TopicViewBuilder(
                now,
                EffectiveConfigs.ofCluster(now.image()),
                brokers.topics(),
                snapshot == null ? Map.of() : snapshot.worstOfTopic(),
                mirrors.last().topics());
    }

    private ImageTally tally() {
        MetadataImage image = metadata.image();
        ImageTally known = tally;
        if (known.image() != image) {
            known = ImageTally.of(image);
            tally = known;
        }
        return known;
    }
}
