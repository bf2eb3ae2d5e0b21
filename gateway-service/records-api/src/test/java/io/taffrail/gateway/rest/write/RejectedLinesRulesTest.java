package io.taffrail.gateway.rest.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.http.Problem;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Clock;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RejectedLinesRulesTest {
    private static final TopicImage TOPIC =
            new TopicImage(new UUID(0, 1), "logs", false, List.of());

    private long timeMs;
    private final RejectedLines lines =
            new RejectedLines(
                    new Clock() {
                        @Override
                        public long nowMs() {
                            return timeMs;
                        }

                        @Override
                        public long nanoTime() {
                            return timeMs * 1_000_000;
                        }
                    },
                    _ -> true);

    @Test
    void retriableAndOccasionalErrorsAreNotReported() {
        for (int i = 0; i < 10; i++) {
            lines.ofRequest(TOPIC).accept(Problem.overloaded("no leader"));
        }
        assertThat(lines.notices()).isEmpty();

        for (int i = 0; i < 10; i++) {
            timeMs += 7_200_000;
            lines.ofRequest(TOPIC).accept(Problem.badRequest("typo"));
        }
        assertThat(lines.notices()).isEmpty();
    }

    @Test
    void anOpenUploadIsReportedForAnHourWithoutItsData() {
        var upload = lines.ofRequest(TOPIC);
        for (int i = 0; i < 3; i++) {
            timeMs += 10_000;
            upload.accept(Problem.unprocessable("secret is not a number"));
        }

        assertThat(lines.notices())
                .singleElement()
                .asString()
                .contains("schema")
                .doesNotContain("secret");
        timeMs += 3_600_001;
        assertThat(lines.notices()).isEmpty();
    }
}
