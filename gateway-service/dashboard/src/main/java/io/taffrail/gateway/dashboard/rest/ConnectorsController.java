package io.taffrail.gateway.dashboard.rest;

import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.admin.StrictRequest;
import io.taffrail.gateway.dashboard.connect.ConnectClusters;
import io.taffrail.gateway.dashboard.connect.ConnectClusters.Change;
import io.taffrail.gateway.dashboard.connect.ConnectClusters.ConnectCluster;
import io.taffrail.gateway.dashboard.connect.ConnectorDefinitions;
import io.taffrail.gateway.dashboard.connect.ConnectorDefinitions.ConnectorPlugin;
import io.taffrail.gateway.http.PlanRequest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** The connectors of the Connect clusters that {@code taffrail.gateway.connect-url} names. */
@RestController
@RequestMapping(path = "/ui/v1/connectors", produces = "application/json")
@Tag(name = "dashboard")
public final class ConnectorsController {

    private static final String CLUSTER = "the index of the Connect cluster, starting at 0";

    private final ConnectClusters clusters;
    private final ConnectorDefinitions definitions;

    public ConnectorsController(ConnectClusters clusters) {
        this.clusters = clusters;
        this.definitions = new ConnectorDefinitions(clusters);
    }

    /** The list is empty if the setting is. */
    public record Connectors(List<ConnectCluster> clusters) {}

    /** Lists the connectors with their tasks and failure causes. */
    @GetMapping
    Connectors connectors() {
        return new Connectors(clusters.all());
    }

    /** The connector classes that are installed on the workers. */
    public record ConnectorPlugins(List<ConnectorPlugin> plugins) {}

    /** Lists the installed connector classes. */
    @GetMapping("/{cluster}/plugins")
    ConnectorPlugins connectorPlugins(@Parameter(description = CLUSTER) @PathVariable int cluster) {
        return new ConnectorPlugins(definitions.plugins(cluster));
    }

    /**
     * @param config the connector's settings, including {@code connector.class}
     */
    public record ConnectorSettings(@Nullable Map<String, String> config) implements StrictRequest {
        private Map<String, String> orEmpty() {
            return Objects.requireNonNullElse(config, Map.of());
        }
    }

    /** Validates and creates a connector. */
    @PostMapping
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void createConnector(
            @Parameter(description = CLUSTER) @RequestParam(defaultValue = "0") int cluster,
            @RequestParam String connector,
            @RequestBody ConnectorSettings body) {
        definitions.create(cluster, connector, body.orEmpty());
    }

    /** Returns a connector's settings. Values that may be secrets are masked. */
    @GetMapping("/{cluster}/config")
    ConnectorSettings connectorSettings(
            @Parameter(description = CLUSTER) @PathVariable int cluster,
            @RequestParam String connector) {
        return new ConnectorSettings(definitions.masked(cluster, connector));
    }

    /** Validates and replaces a connector's settings. Masked values are kept. */
    @PutMapping("/{cluster}/config")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void replaceConnectorSettings(
            @Parameter(description = CLUSTER) @PathVariable int cluster,
            @RequestParam String connector,
            @RequestBody ConnectorSettings body) {
        definitions.replace(cluster, connector, body.orEmpty(), PlanRequest.ofThread());
    }

    /** Pauses, resumes, restarts or deletes a connector. */
    @PostMapping("/{cluster}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void change(
            @Parameter(description = CLUSTER) @PathVariable int cluster,
            @RequestParam String connector,
            @RequestParam Change change) {
        clusters.change(cluster, connector, change, PlanRequest.ofThread());
    }
}
