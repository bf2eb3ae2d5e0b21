package io.taffrail.gateway.app;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.kernel.access.Operation;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.health.actuate.endpoint.AdditionalHealthEndpointPath;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroup;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.boot.health.actuate.endpoint.HttpCodeStatusMapper;
import org.springframework.boot.health.actuate.endpoint.StatusAggregator;
import org.springframework.web.context.request.RequestContextHolder;

/** Health checks are public, but their details require the Describe permission on the cluster. */
record HealthDetails(HealthEndpointGroup group) implements HealthEndpointGroup {

    static HealthEndpointGroups guard(HealthEndpointGroups groups) {
        Map<String, HealthEndpointGroup> guarded = new HashMap<>();
        for (String name : groups.getNames()) {
            HealthEndpointGroup group = groups.get(name);
            if (group != null) {
                guarded.put(name, new HealthDetails(group));
            }
        }
        return HealthEndpointGroups.of(new HealthDetails(groups.getPrimary()), guarded);
    }

    private static boolean isAuthorized() {
        return RequestContextHolder.getRequestAttributes() != null
                && HttpCall.callerOfThread().rejectionOnCluster(Operation.DESCRIBE) == null;
    }

    @Override
    public boolean showComponents(SecurityContext context) {
        return group.showComponents(context) && isAuthorized();
    }

    @Override
    public boolean showDetails(SecurityContext context) {
        return group.showDetails(context) && isAuthorized();
    }

    @Override
    public boolean isMember(String name) {
        return group.isMember(name);
    }

    @Override
    public StatusAggregator getStatusAggregator() {
        return group.getStatusAggregator();
    }

    @Override
    public HttpCodeStatusMapper getHttpCodeStatusMapper() {
        return group.getHttpCodeStatusMapper();
    }

    @Override
    public @Nullable AdditionalHealthEndpointPath getAdditionalPath() {
        return group.getAdditionalPath();
    }
}
