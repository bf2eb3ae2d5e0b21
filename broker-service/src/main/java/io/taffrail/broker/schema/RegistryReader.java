package io.taffrail.broker.schema;

import io.taffrail.broker.schema.SchemaLog.Bounds;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.schema.RegistryImage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the topic of the schema registry: some seconds after each other while a topic here asks for
 * schemas, and at once for those who ask. Who asks may refuse a record by the answer, so all that
 * was registered before the question must be known: the controller is asked who leads now, then the
 * leader where the topic ends, and then it is read up to there.
 *
 * <p>Any thread asks; all else happens on its loop.
 */
public final class RegistryReader {

    /** For a new leader to be elected; producers send again what was refused for its want. */
    private static final long WAIT_MS_MAX = 5_000;

    private static final long RETRY_MS = 50;

    /** Between two answers, since a producer may go on sending what is registered nowhere. */
    private static final long REST_MS = 5;

    /** Only what was deleted for good is found by it. */
    private static final long REFRESH_MS = 5_000;

    private static final Logger LOG = LoggerFactory.getLogger(RegistryReader.class);

    private final Loop loop;
    private final SchemaLog log;
    private final Supplier<CompletableFuture<Boolean>> news;

    private final List<Question> questions = new ArrayList<>();
    private RegistryCopy copy = RegistryCopy.NOTHING;
    private boolean isFollowing;
    private boolean isReading;
    private boolean isFailing;
    private Loop.Timer refreshing = () -> {};

    /** Written by the loop, read by any thread. */
    private volatile RegistryImage image = RegistryImage.EMPTY;

    private record Question(CompletableFuture<Boolean> answer, Loop.Timer limit) {}

    /**
     * @param loop for reading alone, since the first time may take long
     * @param news asks the controller whether anything has changed; completes with false without an
     *     answer
     */
    public RegistryReader(Loop loop, SchemaLog log, Supplier<CompletableFuture<Boolean>> news) {
        this.loop = loop;
        this.log = log;
        this.news = news;
    }

    /** What was read last. */
    RegistryImage image() {
        return image;
    }

    /** A topic asks for schemas. */
    void begin() {
        loop.execute(() -> {
            isFollowing = true;
            refresh();
        });
    }

    /** No topic does any more. */
    void end() {
        loop.execute(() -> {
            isFollowing = false;
            refreshing.cancel();
            copy = RegistryCopy.NOTHING;
            image = RegistryImage.EMPTY;
        });
    }

    private void refresh() {
        refreshing.cancel();
        refreshing = loop.schedule(REFRESH_MS, this::refresh);
        if (!isReading) {
            read();
        }
    }

    /** Completes with true when all that is registered by now is known, and soon in any case. */
    CompletableFuture<Boolean> catchUp() {
        var answer = new CompletableFuture<Boolean>();
        loop.execute(() -> {
            questions.add(new Question(answer, loop.schedule(WAIT_MS_MAX, () -> giveUp(answer))));
            if (!isReading) {
                read();
            }
        });
        return answer;
    }

    private void giveUp(CompletableFuture<Boolean> answer) {
        questions.removeIf(question -> question.answer() == answer);
        answer.complete(false);
    }

    private void read() {
        isReading = true;
        List<Question> asked = List.copyOf(questions);
        CompletableFuture<Boolean> whoLeads =
                asked.isEmpty() ? CompletableFuture.completedFuture(true) : news.get();
        whoLeads.thenCompose(isKnown ->
                        isKnown
                                ? log.bounds()
                                : CompletableFuture.<Optional<Bounds>>failedFuture(
                                        new IllegalStateException("no controller is responding")))
                .whenComplete((bounds, failure) ->
                        loop.execute(() -> {
                            if (failure == null) {
                                readOn(asked, bounds, copy.within(bounds));
                            } else {
                                tryAgain(failure);
                            }
                        }));
    }

    private void readOn(List<Question> asked, Optional<Bounds> bounds, RegistryCopy soFar) {
        if (isFollowing) {
            copy = soFar;
        }
        if (bounds.isEmpty() || soFar.nextOffset() >= bounds.get().endOffset()) {
            finish(asked);
            return;
        }
        // An exception on the way is a failure to read, too, and no bug of the loop.
        CompletableFuture.completedFuture(bounds.get())
                .thenCompose(within -> log.read(within, soFar.nextOffset()))
                .whenComplete((batches, failure) ->
                        loop.execute(() -> {
                            if (failure == null) {
                                take(asked, bounds, soFar, batches);
                            } else {
                                tryAgain(failure);
                            }
                        }));
    }

    private void take(
            List<Question> asked, Optional<Bounds> bounds, RegistryCopy soFar, ByteBuffer batches) {
        try {
            RegistryCopy next = soFar.with(batches);
            if (next.nextOffset() > soFar.nextOffset()) {
                readOn(asked, bounds, next);
            } else {
                tryAgain(
                        new IllegalStateException(
                                "no data was returned at offset " + soFar.nextOffset()));
            }
        } catch (CorruptBatchException e) {
            tryAgain(e);
        }
    }

    private void finish(List<Question> asked) {
        image = copy.image();
        isFailing = false;
        if (asked.isEmpty()) {
            rest();
            return;
        }
        loop.schedule(REST_MS, this::rest);
        questions.removeAll(asked);
        for (Question question : asked) {
            question.limit().cancel();
            question.answer().complete(true);
        }
    }

    private void rest() {
        isReading = false;
        if (!questions.isEmpty()) {
            read();
        }
    }

    /** At once where an answer is waited for, and otherwise at the next time. */
    private void tryAgain(Throwable failure) {
        if (!isFailing) {
            isFailing = true;
            Throwable cause = failure.getCause() == null ? failure : failure.getCause();
            LOG.warn("{} is currently unreadable: {}", SchemaLog.TOPIC, cause.toString());
        }
        if (questions.isEmpty()) {
            isReading = false;
        } else {
            loop.schedule(RETRY_MS, this::read);
        }
    }
}
