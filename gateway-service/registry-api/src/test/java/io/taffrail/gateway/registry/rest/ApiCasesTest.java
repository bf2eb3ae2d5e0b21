package io.taffrail.gateway.registry.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.body.BodyReader;
import io.taffrail.gateway.clusterclient.MemoryCluster;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.memory.RequestMemory;
import io.taffrail.gateway.registry.MemoryRegistry;
import io.taffrail.kernel.runtime.Clock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Each response of the API has the status and error code that clients expect. */
class ApiCasesTest {

    private static final JsonMapper JSON = new JsonMapper();
    private static final String ANYTHING = "~";

    private record Case(String request, String response) {}

    private record Story(String title, List<Case> cases) {}

    @TestFactory
    Stream<DynamicTest> theApiRespondsAsDocumented() throws IOException {
        List<Story> stories = read("cases.txt");
        assertThat(stories.stream().mapToInt(story -> story.cases.size()).sum()).isGreaterThan(150);
        return stories.stream().map(story -> dynamicTest(story.title, () -> tell(story)));
    }

    private static List<Story> read(String name) throws IOException {
        List<Story> stories = new ArrayList<>();
        String request = "";
        byte[] text =
                Objects.requireNonNull(ApiCasesTest.class.getResourceAsStream(name)).readAllBytes();
        for (String line : new String(text, StandardCharsets.UTF_8).split("\n")) {
            if (line.startsWith("= ")) {
                stories.add(new Story(line.substring(2), new ArrayList<>()));
            } else if (line.matches("[0-9]{3} .*")) {
                stories.getLast().cases.add(new Case(request, line));
            } else if (!line.isBlank() && !line.startsWith("#")) {
                request = line;
            }
        }
        return stories;
    }

    private static void tell(Story story) throws Exception {
        try (var cluster = new MemoryCluster();
                var gateway = new MemoryRegistry(cluster)) {
            var servlet =
                    new RegistryServlet(
                            gateway.registry(),
                            gateway.parsing(),
                            new BodyReader(new RequestMemory(10 << 20), 1 << 20, Clock.system()),
                            "test");
            for (Case each : story.cases) {
                String response = ask(servlet, each.request);
                assertThat(fits(response, each.response))
                        .as("%s%nanswers %s%nand not  %s", each.request, response, each.response)
                        .isTrue();
            }
            assertThat(gateway.failure()).isNull();
        }
    }

    private static String ask(RegistryServlet servlet, String line) throws Exception {
        String[] parts = line.split(" ", 3);
        String[] address = parts[1].split("\\?", 2);
        var request = new MockHttpServletRequest(parts[0], address[0]);
        request.setQueryString(address.length > 1 ? address[1] : null);
        if (parts.length > 2) {
            request.setContent(parts[2].getBytes(StandardCharsets.UTF_8));
            request.setContentType("application/vnd.schemaregistry.v1+json");
        }
        HttpCall.setCaller(request, CallerAccess.unlimited());
        var response = new MockHttpServletResponse();
        servlet.service(request, response);
        return response.getStatus() + " " + response.getContentAsString(StandardCharsets.UTF_8);
    }

    private static boolean fits(String response, String expected) {
        return response.substring(0, 3).equals(expected.substring(0, 3))
                && fits(
                        JSON.readTree(response.substring(4)),
                        JSON.readTree(
                                expected.substring(4)
                                        .replaceAll("(^|:)~", "$1\"" + ANYTHING + "\"")));
    }

    /** Whether objects have at least the expected fields, and all other values are equal. */
    private static boolean fits(JsonNode response, JsonNode expected) {
        if (expected.isString() && expected.stringValue().equals(ANYTHING)) {
            return true;
        }
        if (expected.isObject()) {
            return response.isObject()
                    && expected.properties().stream()
                            .allMatch(member ->
                                    fits(response.path(member.getKey()), member.getValue()));
        }
        if (expected.isArray()) {
            boolean isSame = response.isArray() && response.size() == expected.size();
            for (int i = 0; isSame && i < expected.size(); i++) {
                isSame = fits(response.get(i), expected.get(i));
            }
            return isSame;
        }
        return response.equals(expected);
    }
}
