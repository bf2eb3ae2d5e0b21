package io.taffrail.systemtest.queues;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.webhook.AllowList;
import io.taffrail.standalone.Standalone;
import io.taffrail.systemtest.Node;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.TaffrailCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands for a webhook's options, its targets, and the records of webhooks and queues. */
@Tag("system")
class WebhookCommandsTest {

    @TempDir private static Path data;
    private static WebhookReceiver receiver;
    private static Standalone node;

    @BeforeAll
    static void start() throws Exception {
        receiver = new WebhookReceiver();
        System.setProperty(AllowList.SETTING, receiver.origin());
        node = Standalone.start(Node.options(data));
    }

    @AfterAll
    static void stop() {
        System.clearProperty(AllowList.SETTING);
        node.close();
        receiver.close();
    }

    /** In the line, @ stands for the receiver's address. */
    private static String run(int exitCode, String line) {
        Program run =
                TaffrailCommand.run(
                        (line.replace("@", receiver.origin()) + " --http " + node.httpUrl())
                                .split(" "));
        assertThat(run.exitCode()).as("%s: %s", line, run.output()).isEqualTo(exitCode);
        return run.output();
    }

    private static String run(String line) {
        return run(0, line);
    }

    private static void topic(String name) {
        run("topic create " + name + " -b " + node.bootstrapServers());
    }

    private static void produce(String topic, String key, String value) {
        Program.run(
                "curl",
                "-sf",
                "-H",
                "Kafka-Key: " + key,
                "-d",
                value,
                node.httpUrl() + "/topics/" + topic + "/records");
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().pollInSameThread().atMost(Duration.ofSeconds(40)).untilAsserted(assertion);
    }

    private static List<WebhookReceiver.Request> awaitRequests(String path, int count) {
        eventually(() -> assertThat(receiver.requests(path)).hasSize(count));
        return receiver.requests(path);
    }

    @Test
    void aWebhookGetsItsOptionsAndAnswersForItsRecords() {
        topic("one");
        String home = System.getenv("HOME");
        assertThat(
                        run(
                                "webhook set one w @/one/{key} --filter /n>1 --rate-limit 100 --body value --header X-A=b=c --header-env X-B=HOME"))
                .contains("secret: whsec_");
        produce("one", "k", "{\"n\":1}");
        produce("one", "k", "{\"n\":2}");

        WebhookReceiver.Request request = awaitRequests("one/k", 1).getFirst();
        assertThat(request.body()).isEqualTo("{\"n\":2}");
        assertThat(Stream.of("X-A", "X-B").map(request.headers()::getFirst))
                .containsExactly("b=c", home);
        assertThat(run("webhook describe one w"))
                .contains("filter: /n>1\n", "rate_limit: 100\n", "body: value\n")
                .containsIgnoringCase("header_names: x-a, x-b\n")
                .doesNotContain("b=c");
        eventually(() ->
                assertThat(run("webhook record one w 0 0"))
                        .contains(
                                "with key k, was not delivered, because it did not match the filter."));
        eventually(() ->
                assertThat(run("webhook record one w 0 1")).contains("with key k, was delivered."));

        assertThat(run("webhook resend one w 0 1"))
                .contains("resending offset 1 of partition 0 to webhook w");
        awaitRequests("one/k", 2);
        eventually(() -> assertThat(run("webhook describe one w")).contains("accepted: 2\n"));
        run("webhook set one w @/all --no-filter --no-headers --rate-limit 0");
        assertThat(run("webhook replay one w --since 1h --dry-run")).contains("would replay");
        assertThat(run("webhook replay one w --since 1h")).contains("partition 0: from offset 0");
        assertThat(awaitRequests("all", 2)).noneMatch(each -> each.headers().containsKey("X-A"));
    }

    @Test
    void aTargetIsManagedByItsKey() {
        topic("many");
        String target = " many w a/b?c";
        assertThat(run("webhook set many w --targets")).doesNotContain("secret");
        assertThat(run("webhook target set" + target + " @/a --filter /n=1 --dry-run"))
                .contains("would set target a/b?c of webhook w", "filter: - -> /n=1");
        String secret =
                run("webhook target set" + target + " @/a --header X-A=b")
                        .replaceAll("(?s).*secret: (\\S+).*", "$1");
        run("webhook target set many w other @/other --filter /n=1 --rate-limit 0.5");
        produce("many", "a/b?c", "1");
        assertThat(awaitRequests("a", 1).getFirst().isSignedWith(secret)).isTrue();
        assertThat(run("webhook target list many w"))
                .containsPattern("a/b\\?c +active .*\nother +active .* 0.5 +/n=1");
        assertThat(run("webhook target list many w --prefix o"))
                .contains("other")
                .doesNotContain("a/b");
        assertThat(run("webhook list many")).contains("total 2, failing 0, disabled 0");

        receiver.on("a", WebhookReceiver.status(500));
        produce("many", "a/b?c", "2");
        eventually(() ->
                assertThat(run("webhook target describe" + target))
                        .contains("state: failing", "failing_record: partition 0, offset 1"));
        assertThat(run("webhook target list many w --state failing"))
                .contains("a/b")
                .doesNotContain("other");
        assertThat(run("webhook target attempts" + target)).contains("500");
        assertThat(run("webhook record many w 0 1"))
                .contains("could not be delivered (status 500)");
        run(1, "webhook target test" + target);
        assertThat(run("webhook target skip" + target + " 0 1")).contains("moved the record");

        receiver.on("b", WebhookReceiver.status(204));
        run("webhook target set" + target + " @/b");
        assertThat(run("webhook target resume" + target)).contains("resumed target");
        String rotated =
                run("webhook target rotate" + target).replaceAll("(?s).*secret: (\\S+).*", "$1");
        run("webhook target replay" + target + " --since 1h");
        assertThat(awaitRequests("b", 2)).allMatch(each -> each.isSignedWith(rotated));
        assertThat(run("webhook target delete" + target)).contains("deleted target");
        run(1, "webhook target describe" + target);
    }

    @Test
    void aQueueAnswersForItsRecords() {
        topic("jobs");
        produce("jobs", "k", "1");
        run("queue create jobs g --filter key=other");
        assertThat(run("queue record jobs g 0 0"))
                .contains("is ready for delivery.", "does not match the current filter");
        Program.run("curl", "-sf", "-X", "POST", node.httpUrl() + "/topics/jobs/queues/g/receive");
        assertThat(run("queue record jobs g 0 0")).contains("is finished");

        run("queue alter jobs g --no-filter");
        assertThat(run("queue replay jobs g --since 1h")).contains("partition 0: from offset 0");
        assertThat(run("queue record jobs g 0 0")).contains("is ready for delivery.");
        assertThat(run("queue resend jobs g 0 0")).contains("nothing to do");
        run(1, "queue record jobs g 0 7");
    }

    @Test
    void conflictingOptionsAreRejectedWithoutPrintingAHeaderValue() {
        assertThat(run(1, "webhook set t w")).contains("either a URL or --targets");
        assertThat(run(1, "webhook set t w @ --targets")).contains("either a URL or --targets");
        assertThat(run(1, "webhook set t w @ --filter key=a --no-filter"))
                .contains("only one of them");
        assertThat(run(1, "webhook set t w @ --header-env X-A=UNSET_VARIABLE"))
                .contains("UNSET_VARIABLE", "not set");
        assertThat(run(1, "webhook set t w @ --header X-A:s3cret=="))
                .contains("header name")
                .doesNotContain("s3cret");
    }
}
