package io.taffrail.broker.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.tier.MarkReview.Verdict;
import io.taffrail.kernel.metadata.EntryTimes;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each row has the listings of broker 1, one per interval, separated by semicolons. A letter and a
 * sequence number stand for a mark: {@code o} is an old one of its own, {@code p} is of a
 * registered peer, {@code s} of a stranger, and {@code f} of one with a foreign history.
 */
class MarkReviewTest {
    private static final long INTERVAL_MS = 30_000;
    private static final MetadataImage IMAGE =
            registered(2, registered(1, MetadataImage.EMPTY))
                    .evolve(
                            new MetadataEvent.RecoveryRestored(
                                    List.of(),
                                    List.of(),
                                    List.of(),
                                    EntryTimes.of(1_000, List.of())),
                            2);

    private static MetadataImage registered(int id, MetadataImage image) {
        return registered(id, id, image);
    }

    private static MetadataImage registered(int id, int process, MetadataImage image) {
        var node =
                new NodeImage(
                        id,
                        NodeRole.BROKER,
                        id,
                        new UUID(0, process),
                        List.of(),
                        null,
                        false,
                        false,
                        List.of());
        return image.evolve(new MetadataEvent.NodeRegistered(node), id);
    }

    private static BrokerMark mark(int node, int process, long metadataMs, String word) {
        return new BrokerMark(
                node,
                new UUID(0, process),
                metadataMs,
                INTERVAL_MS,
                Long.parseLong(word.substring(1)));
    }

    private static String name(String word) {
        return switch (word.charAt(0)) {
            case 'o' -> mark(1, 1, 0, word).toString();
            case 'p' -> mark(2, 2, 0, word).toString();
            case 's' -> mark(2, 9, 0, word).toString();
            case 'f' -> mark(2, 8, Long.MAX_VALUE / 100, word).toString();
            case 'r' -> MarkReview.COPY_RECORD + "x";
            default -> word;
        };
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "no other mark, -, ALONE, ''",
        "a registered peer, p0, ALONE, ''",
        "a file that no broker wrote, README, ALONE, ''",
        "its own earlier mark, o0, ALONE, o0",
        "a peer that has stopped, p0;p0;p0;p0;p0;p0, ALONE, p0",
        "its own mark is not listed, unlisted, UNKNOWN, ''",
        "its own process was replaced, unregistered, UNKNOWN, ''",
        "no controller, behind p0, UNKNOWN, ''",
        "no controller and a foreign mark, behind f0, UNKNOWN, ''",
        "no controller and an old mark, s0;s0;s0;s0;s0;behind s0, UNKNOWN, ''",
        "a predecessor, s0, UNKNOWN, ''",
        "a predecessor after four intervals, s0;s0;s0;s0;s0, UNKNOWN, ''",
        "a predecessor after five intervals, s0;s0;s0;s0;s0;s0, UNKNOWN, s0",
        "a predecessor that is gone, s0;-, ALONE, ''",
        "a predecessor with leftovers, s0 s9;s0 s9, UNKNOWN, ''",
        "a predecessor's last marks, s0;s4, UNKNOWN, ''",
        "a predecessor that was replaced long after a listing, replaced s0;s9;s9, UNKNOWN, ''",
        "a process that began and ended during a round, twice s0;s9;s9, UNKNOWN, ''",
        "a stranger that goes on after a restart of its broker, twice s0;s1;s6, COPY_FOUND, ''",
        "a stranger that goes on, s0;s5, COPY_FOUND, ''",
        "a stranger that was first seen without a controller, behind s0;s5, UNKNOWN, ''",
        "a foreign history, f0, COPY_FOUND, ''",
        "a foreign mark is never removed, f0;f0;f0;f0;f0;f0, COPY_FOUND, ''",
        "a copy that is gone before it is recorded, f0;-, COPY_FOUND, ''",
        "a recorded copy, r, COPY_RECORDED, ''",
        "a record that an operator has removed, f0;f0 r;-, ALONE, ''",
        "a record that was removed too early, f0;f0 r;f1, COPY_FOUND, ''"
    })
    void decides(String what, String listings, Verdict verdict, String obsolete) {
        MarkReview review = MarkReview.NONE;
        long nowMs = 0;
        for (String listing : listings.split(";", -1)) {
            List<String> words = List.of(listing.split(" ", -1));
            BrokerMark own =
                    mark(1, words.contains("unregistered") ? 7 : 1, 0, "o" + (100 + nowMs));
            var names = new ArrayList<>(words.stream().map(MarkReviewTest::name).toList());
            if (!words.contains("unlisted")) {
                names.add(own.toString());
            }
            int processBefore = words.contains("replaced") ? 9 : words.contains("twice") ? 6 : 2;
            MetadataImage before = registered(2, processBefore, MetadataImage.EMPTY);
            review =
                    review.next(
                            new MarkReview.Round(
                                    own,
                                    names,
                                    before,
                                    IMAGE,
                                    !words.contains("behind"),
                                    nowMs,
                                    nowMs));
            nowMs += INTERVAL_MS;
        }

        assertThat(review.verdict()).as(what).isEqualTo(verdict);
        assertThat(review.obsolete())
                .isEqualTo(obsolete.isEmpty() ? List.of() : List.of(name(obsolete)));
    }
}
