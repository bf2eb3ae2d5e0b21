package io.taffrail.gateway.rest.v3;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.body.Body;
import io.taffrail.gateway.body.RequestBody;
import io.taffrail.gateway.body.TextBody;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.JsonStream;
import io.taffrail.gateway.rest.GrowingRecord;
import io.taffrail.gateway.rest.ReportWindow;
import io.taffrail.gateway.rest.RequestKey;
import io.taffrail.gateway.rest.RequestSchemas;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.metadata.TopicImage;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;
import java.util.zip.ZipException;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Records by version 3: JSON objects that follow each other, each answered in its turn while more
 * may come, or a few of them as one batch.
 */
@RestController
@RequestMapping("/v3/clusters/{cluster}/topics/{topic}")
@Tag(name = "records (v3)")
public final class RecordsController {

    private final RecordSender sender;

    public RecordsController(RecordSender sender) {
        this.sender = sender;
    }

    /** 200 once the first byte is read, whatever becomes of the records: each has its own code. */
    @PostMapping("/records")
    @Operation(summary = "Produce records from a stream of JSON objects")
    void stream(
            HttpServletRequest request,
            HttpServletResponse response,
            @PathVariable("cluster") String clusterId,
            @PathVariable("topic") String topicName)
            throws IOException, InterruptedException {
        requireJson(request);
        RequestBody.requireKnownEncoding(request);
        TextBody.requireKnownCharset(request);
        TopicImage topic = sender.topic(clusterId, topicName);
        var call = new HttpCall(request, response);
        RequestKey key = RequestKey.of(call);
        if (key != null) {
            try (Body body = sender.bodies().readText(request)) {
                key.take(body.bytes());
                byte[] answer =
                        new KeyedStream(sender, clusterId, topic).send(call, key, body.bytes());
                call.json(200, answer);
            }
            return;
        }
        response.setStatus(200);
        response.setContentType("application/json");
        HttpCall.streams(response);
        response.flushBuffer();
        CallerAccess caller = sender.cluster().caller();
        var reports = new RecordReports(clusterId, topic.name());
        var window = new ReportWindow(response.getOutputStream(), reports);
        Thread writer = Thread.ofVirtual().name("reports-" + topic.name()).start(window::run);
        try (InputStream body = TextBody.open(request);
                var record = new GrowingRecord(sender.bodies().memory())) {
            var objects = new JsonStream(body, sender.bodies().bytesMax(), record);
            send(objects, caller, topic, reports, window);
        } catch (ZipException e) {
            window.endWith(RequestBody.notAsEncoded(request).problem());
        } catch (ProblemException e) {
            window.endWith(e.problem());
        } finally {
            window.end();
            writer.join();
        }
    }

    private void send(
            JsonStream objects,
            CallerAccess caller,
            TopicImage topic,
            RecordReports reports,
            ReportWindow window)
            throws IOException, InterruptedException {
        long count = 0;
        RequestSchemas schemas = sender.schemas(topic);
        try {
            for (byte[] object = objects.next();
                    object != null && window.awaitRoom(1) > 0;
                    object = objects.next()) {
                count++;
                Rejected objection = RecordSender.objection(caller, topic);
                if (objection != null) {
                    window.endWith(Problem.of(objection));
                    return;
                }
                if (sender.producer().isCrowded()) {
                    window.awaitAll();
                }
                send(object, caller, topic, schemas, reports, window);
            }
        } catch (JsonStream.Malformed e) {
            String detail =
                    "Record "
                            + count
                            + " cannot be parsed, and the rest of the request was not read: "
                            + e.getMessage();
            window.endWith(e.isTooLong() ? Problem.tooLarge(detail) : Problem.badRequest(detail));
            return;
        }
        if (count == 0) {
            window.endWith(RecordSender.payload("The request body contains no records."));
        }
    }

    private void send(
            byte[] object,
            CallerAccess caller,
            TopicImage topic,
            RequestSchemas schemas,
            RecordReports reports,
            ReportWindow window) {
        try {
            RecordBody body = RecordBody.read(object, 0, object.length, sender.nowMs(), schemas);
            reports.next(body);
            int tag = window.expect(List.of(body.record()));
            sender.send(caller, topic, body.record(), window, tag);
        } catch (RecordBody.Malformed e) {
            int tag = window.expect(List.of(ReportWindow.UNREADABLE));
            window.refused(tag, e.problem());
        }
    }

    /** 207 with what became of each entry. */
    @PostMapping("/records:batch")
    @Operation(summary = "Produce up to ten records, each with an id that identifies its result")
    void batch(
            HttpServletRequest request,
            HttpServletResponse response,
            @PathVariable("cluster") String clusterId,
            @PathVariable("topic") String topicName)
            throws IOException, InterruptedException {
        requireJson(request);
        TopicImage topic = sender.topic(clusterId, topicName);
        var call = new HttpCall(request, response);
        RequestKey key = RequestKey.of(call);
        byte[] answer;
        try (Body body = sender.bodies().readText(request)) {
            var batch = new RecordBatch(sender, sender.cluster().caller(), clusterId, topic);
            if (key == null) {
                answer = batch.send(body.bytes());
            } else {
                key.take(body.bytes());
                answer = batch.sendOnce(call, key, body.bytes());
            }
        }
        response.setStatus(207);
        response.setContentType("application/json");
        response.setContentLength(answer.length);
        response.getOutputStream().write(answer);
    }

    private static void requireJson(HttpServletRequest request) {
        String type = request.getContentType();
        if (type != null && !type.toLowerCase(Locale.ROOT).contains("json")) {
            throw new ProblemException(Problem.isNotJson(type));
        }
    }
}
