package io.taffrail.gateway.dashboard.rest;

import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.dashboard.connect.ConnectClusters;
import io.taffrail.gateway.dashboard.connect.ConnectClusters.Change;
import io.taffrail.gateway.dashboard.connect.ConnectClusters.ConnectCluster;
import io.taffrail.gateway.http.PlanRequest;
import java.util.List;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** The connectors of the Connect clusters that {@code taffrail.gateway.connect-url} names. */
@RestController
@RequestMapping(path = "/ui/v1/connectors", produces = "application/json")
@Tag(name = "dashboard")
public final class ConnectorsController {

    private final ConnectClusters clusters;

    public ConnectorsController(ConnectClusters clusters) {
        this.clusters = clusters;
    }

    /** The list is empty if the setting is. */
    public record Connectors(List<ConnectCluster> clusters) {}

    /** Lists the connectors with their tasks and failure causes. */
    @GetMapping
    Connectors connectors() {
        return new Connectors(clusters.all());
    }

    /** Pauses, resumes or restarts a connector. */
    @PostMapping("/{cluster}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void change(
            @Parameter(description = "the index of the Connect cluster, starting at 0")
                    @PathVariable
                    int cluster,
            @RequestParam String connector,
            @RequestParam Change change) {
        clusters.change(cluster, connector, change, PlanRequest.ofThread());
    }
}
