package io.taffrail.gateway.app.routes;

import jakarta.servlet.http.HttpServletRequest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The right that each route needs, as Kafka asks for it at the API that does the same. What Spring
 * routes is refused by {@link RouteGuard}; servlets of our own ask by themselves, since a record's
 * topic is a part of their work. A test goes through all of it.
 */
public final class RouteTable {

    /** Those of a body are asked for when it is read; {@code *} stands for every method. */
    private static final String ROUTES =
            """
            GET    /topics                                               listed DESCRIBE TOPIC
            GET    /topics/{topic}                                       DESCRIBE TOPIC topic
            POST   /topics/{topic}                                       WRITE TOPIC topic
            GET    /topics/{topic}/records                               READ TOPIC topic
            POST   /topics/{topic}/records                               WRITE TOPIC topic
            DELETE /topics/{topic}/records                               WRITE TOPIC topic
            GET    /topics/{topic}/table                                 READ TOPIC topic
            GET    /topics/{topic}/table/{key}                           READ TOPIC topic
            PUT    /topics/{topic}/table/{key}                           WRITE TOPIC topic
            DELETE /topics/{topic}/table/{key}                           WRITE TOPIC topic
            GET    /topics/{topic}/sse                                   READ TOPIC topic
            GET    /topics/{topic}/ws                                    READ TOPIC topic
            GET    /topics/{topic}/produce                               WRITE TOPIC topic
            GET    /topics/{topic}/partitions                            DESCRIBE TOPIC topic
            GET    /topics/{topic}/partitions/{partition}                DESCRIBE TOPIC topic
            POST   /topics/{topic}/partitions/{partition}                WRITE TOPIC topic
            GET    /topics/{topic}/partitions/{partition}/offsets        DESCRIBE TOPIC topic
            GET    /topics/{topic}/partitions/{partition}/records        READ TOPIC topic
            GET    /topics/{topic}/partitions/{partition}/records/{offset} READ TOPIC topic
            GET    /topics/{topic}/queues                               DESCRIBE TOPIC topic
            GET    /topics/{topic}/queues/{group}                       DESCRIBE GROUP group
            PUT    /topics/{topic}/queues/{group}                       READ GROUP group
            DELETE /topics/{topic}/queues/{group}                       DELETE GROUP group
            POST   /topics/{topic}/queues/{group}/receive               READ GROUP group
            POST   /topics/{topic}/queues/{group}/ack                   READ GROUP group
            POST   /topics/{topic}/queues/{group}/nack                  READ GROUP group
            POST   /topics/{topic}/queues/{group}/reject                READ GROUP group
            POST   /topics/{topic}/queues/{group}/renew                 READ GROUP group
            POST   /topics/{topic}/queues/{group}/redrive               READ GROUP group
            GET    /topics/{topic}/queues/{group}/ws                    READ GROUP group
            GET    /topics/{topic}/webhooks                              DESCRIBE TOPIC topic
            GET    /topics/{topic}/webhooks/{name}                       DESCRIBE TOPIC topic
            PUT    /topics/{topic}/webhooks/{name}                       READ TOPIC topic
            DELETE /topics/{topic}/webhooks/{name}                       READ TOPIC topic
            POST   /topics/{topic}/webhooks/{name}/rotate                READ TOPIC topic
            POST   /topics/{topic}/webhooks/{name}/test                  READ TOPIC topic
            GET    /topics/{topic}/webhooks/{name}/attempts              READ TOPIC topic
            GET    /ws                                                   user
            GET    /ui/v1/live                                           user
            GET    /brokers                                              user
            POST   /tokens                                               body READ TOPIC
            POST   /transactions                                         body WRITE TOPIC

            GET    /subjects                                             listed DESCRIBE TOPIC
            POST   /subjects/{subject}                                   DESCRIBE TOPIC subject
            DELETE /subjects/{subject}                                   DELETE TOPIC subject
            GET    /subjects/{subject}/versions                          DESCRIBE TOPIC subject
            POST   /subjects/{subject}/versions                          WRITE TOPIC subject
            GET    /subjects/{subject}/versions/{version}                DESCRIBE TOPIC subject
            DELETE /subjects/{subject}/versions/{version}                DELETE TOPIC subject
            GET    /subjects/{subject}/versions/{version}/schema         DESCRIBE TOPIC subject
            GET    /subjects/{subject}/versions/{version}/referencedby   DESCRIBE TOPIC subject
            GET    /subjects/{subject}/metadata                          DESCRIBE TOPIC subject
            GET    /schemas                                              listed DESCRIBE TOPIC
            GET    /schemas/types                                        user
            GET    /schemas/ids/{id}                                     user
            GET    /schemas/ids/{id}/schema                              user
            GET    /schemas/ids/{id}/subjects                            user
            GET    /schemas/ids/{id}/versions                            user
            GET    /schemas/guids/{guid}                                 user
            GET    /schemas/guids/{guid}/ids                             user
            GET    /config                                               user
            PUT    /config                                               ALTER_CONFIGS CLUSTER
            DELETE /config                                               ALTER_CONFIGS CLUSTER
            GET    /config/{subject}                                     user
            PUT    /config/{subject}                                     ALTER_CONFIGS TOPIC subject
            DELETE /config/{subject}                                     ALTER_CONFIGS TOPIC subject
            GET    /mode                                                 user
            PUT    /mode                                                 ALTER_CONFIGS CLUSTER
            DELETE /mode                                                 ALTER_CONFIGS CLUSTER
            GET    /mode/{subject}                                       user
            PUT    /mode/{subject}                                       ALTER_CONFIGS TOPIC subject
            DELETE /mode/{subject}                                       ALTER_CONFIGS TOPIC subject
            POST   /compatibility/subjects/{subject}/versions            DESCRIBE TOPIC subject
            POST   /compatibility/subjects/{subject}/versions/{version}  DESCRIBE TOPIC subject
            GET    /contexts                                             user
            DELETE /contexts/{context}                                   ALTER CLUSTER
            GET    /v1/metadata/id                                       user
            GET    /v1/metadata/version                                  user

            *      /consumers/**                                         user
            POST   /consumers/{group}                                    READ GROUP group
            DELETE /consumers/{group}/instances/{instance}               READ GROUP group
            GET    /consumers/{group}/instances/{instance}/subscription  READ GROUP group
            POST   /consumers/{group}/instances/{instance}/subscription  READ GROUP group
            DELETE /consumers/{group}/instances/{instance}/subscription  READ GROUP group
            GET    /consumers/{group}/instances/{instance}/assignments   READ GROUP group
            POST   /consumers/{group}/instances/{instance}/assignments   READ GROUP group
            GET    /consumers/{group}/instances/{instance}/records       READ GROUP group
            GET    /consumers/{group}/instances/{instance}/offsets       READ GROUP group
            POST   /consumers/{group}/instances/{instance}/offsets       READ GROUP group
            POST   /consumers/{group}/instances/{instance}/positions     READ GROUP group
            POST   /consumers/{group}/instances/{instance}/positions/beginning READ GROUP group
            POST   /consumers/{group}/instances/{instance}/positions/end READ GROUP group

            GET    /v3/clusters                                          user
            GET    /v3/clusters/{cluster}                                user
            GET    /v3/clusters/{cluster}/acls                           DESCRIBE CLUSTER
            POST   /v3/clusters/{cluster}/acls                           ALTER CLUSTER
            POST   /v3/clusters/{cluster}/acls:batch                     ALTER CLUSTER
            DELETE /v3/clusters/{cluster}/acls                           ALTER CLUSTER
            GET    /v3/clusters/{cluster}/users                          DESCRIBE CLUSTER
            PUT    /v3/clusters/{cluster}/users/{user}                   ALTER CLUSTER
            DELETE /v3/clusters/{cluster}/users/{user}                   ALTER CLUSTER
            GET    /v3/clusters/{cluster}/user-groups                    DESCRIBE CLUSTER
            PUT    /v3/clusters/{cluster}/user-groups/{group}/members/{user} ALTER CLUSTER
            DELETE /v3/clusters/{cluster}/user-groups/{group}/members/{user} ALTER CLUSTER
            POST   /v3/clusters/{cluster}/account/password               user
            GET    /v3/clusters/{cluster}/api-keys                       listed CREATE_TOKENS USER
            POST   /v3/clusters/{cluster}/api-keys                       user
            DELETE /v3/clusters/{cluster}/api-keys/{id}                  user
            GET    /v3/clusters/{cluster}/quotas                         DESCRIBE_CONFIGS CLUSTER
            POST   /v3/clusters/{cluster}/quotas:alter                   ALTER_CONFIGS CLUSTER
            GET    /v3/clusters/{cluster}/brokers                        user
            GET    /v3/clusters/{cluster}/brokers/{broker}               user
            DELETE /v3/clusters/{cluster}/brokers/{broker}               ALTER CLUSTER
            GET    /v3/clusters/{cluster}/brokers/{broker}/partition-replicas listed DESCRIBE TOPIC
            GET    /v3/clusters/{cluster}/brokers/-/drain                DESCRIBE CLUSTER
            GET    /v3/clusters/{cluster}/brokers/{broker}/drain         DESCRIBE CLUSTER
            POST   /v3/clusters/{cluster}/brokers/{broker}/drain         ALTER_CONFIGS CLUSTER
            DELETE /v3/clusters/{cluster}/brokers/{broker}/drain         ALTER_CONFIGS CLUSTER
            GET    /v3/clusters/{cluster}/brokers/-/configs              DESCRIBE_CONFIGS CLUSTER
            GET    /v3/clusters/{cluster}/brokers/{broker}/configs       DESCRIBE_CONFIGS CLUSTER
            GET    /v3/clusters/{cluster}/brokers/{broker}/configs/{name} DESCRIBE_CONFIGS CLUSTER
            PUT    /v3/clusters/{cluster}/brokers/{broker}/configs/{name} ALTER_CONFIGS CLUSTER
            DELETE /v3/clusters/{cluster}/brokers/{broker}/configs/{name} ALTER_CONFIGS CLUSTER
            POST   /v3/clusters/{cluster}/brokers/{broker}/configs:alter ALTER_CONFIGS CLUSTER
            GET    /v3/clusters/{cluster}/broker-configs                 DESCRIBE_CONFIGS CLUSTER
            GET    /v3/clusters/{cluster}/broker-configs/{name}          DESCRIBE_CONFIGS CLUSTER
            PUT    /v3/clusters/{cluster}/broker-configs/{name}          ALTER_CONFIGS CLUSTER
            DELETE /v3/clusters/{cluster}/broker-configs/{name}          ALTER_CONFIGS CLUSTER
            POST   /v3/clusters/{cluster}/broker-configs:alter           ALTER_CONFIGS CLUSTER
            POST   /v3/clusters/{cluster}/leader-elections               ALTER CLUSTER
            GET    /v3/clusters/{cluster}/stray-logs                     DESCRIBE CLUSTER
            POST   /v3/clusters/{cluster}/stray-logs:adopt               ALTER CLUSTER
            POST   /v3/clusters/{cluster}/stray-logs:remove              ALTER CLUSTER
            GET    /v3/clusters/{cluster}/quorum                         DESCRIBE CLUSTER
            POST   /v3/clusters/{cluster}/quorum/voters                  ALTER CLUSTER
            DELETE /v3/clusters/{cluster}/quorum/voters/{controller}     ALTER CLUSTER
            POST   /v3/clusters/{cluster}/members                        ALTER CLUSTER
            GET    /v3/clusters/{cluster}/fault-tolerance                DESCRIBE CLUSTER
            GET    /v3/clusters/{cluster}/rebalance                      DESCRIBE CLUSTER
            POST   /v3/clusters/{cluster}/rebalance                      ALTER CLUSTER
            DELETE /v3/clusters/{cluster}/rebalance                      ALTER CLUSTER
            POST   /v3/clusters/{cluster}/brokers/{broker}/decommission  ALTER CLUSTER

            GET    /v3/clusters/{cluster}/topics                         listed DESCRIBE TOPIC
            POST   /v3/clusters/{cluster}/topics                         body CREATE TOPIC
            GET    /v3/clusters/{cluster}/topics/{topic}                 DESCRIBE TOPIC topic
            PATCH  /v3/clusters/{cluster}/topics/{topic}                 ALTER TOPIC topic
            DELETE /v3/clusters/{cluster}/topics/{topic}                 DELETE TOPIC topic
            GET    /v3/clusters/{cluster}/topics/-/configs               listed DESCRIBE_CONFIGS TOPIC
            POST   /v3/clusters/{cluster}/topics/-/configs:alter         body ALTER_CONFIGS TOPIC
            GET    /v3/clusters/{cluster}/topics/{topic}/configs         DESCRIBE_CONFIGS TOPIC topic
            POST   /v3/clusters/{cluster}/topics/{topic}/configs:alter   ALTER_CONFIGS TOPIC topic
            GET    /v3/clusters/{cluster}/topics/{topic}/configs/{name}  DESCRIBE_CONFIGS TOPIC topic
            PUT    /v3/clusters/{cluster}/topics/{topic}/configs/{name}  ALTER_CONFIGS TOPIC topic
            DELETE /v3/clusters/{cluster}/topics/{topic}/configs/{name}  ALTER_CONFIGS TOPIC topic
            POST   /v3/clusters/{cluster}/topics/{topic}/records         WRITE TOPIC topic
            POST   /v3/clusters/{cluster}/topics/{topic}/records:batch   WRITE TOPIC topic
            POST   /v3/clusters/{cluster}/topics/{topic}/records:delete  DELETE TOPIC topic
            GET    /v3/clusters/{cluster}/topics/{topic}/partitions      DESCRIBE TOPIC topic
            GET    /v3/clusters/{cluster}/topics/{topic}/partitions/{partition} DESCRIBE TOPIC topic
            GET    /v3/clusters/{cluster}/topics/{topic}/partitions/{partition}/offset DESCRIBE TOPIC topic
            GET    /v3/clusters/{cluster}/topics/{topic}/partitions/{partition}/replicas DESCRIBE TOPIC topic
            GET    /v3/clusters/{cluster}/topics/{topic}/partitions/{partition}/replicas/{broker} DESCRIBE TOPIC topic
            GET    /v3/clusters/{cluster}/topics/-/partitions/-/reassignment DESCRIBE CLUSTER
            POST   /v3/clusters/{cluster}/topics/-/partitions/-/reassignment ALTER CLUSTER
            GET    /v3/clusters/{cluster}/topics/{topic}/partitions/-/reassignment DESCRIBE CLUSTER
            GET    /v3/clusters/{cluster}/topics/{topic}/partitions/{partition}/reassignment DESCRIBE CLUSTER
            PUT    /v3/clusters/{cluster}/topics/{topic}/partitions/{partition}/reassignment ALTER CLUSTER
            DELETE /v3/clusters/{cluster}/topics/{topic}/partitions/{partition}/reassignment ALTER CLUSTER
            GET    /v3/clusters/{cluster}/topics/{topic}/partitions/-/transactions READ TOPIC topic
            GET    /v3/clusters/{cluster}/topics/{topic}/partitions/{partition}/transactions READ TOPIC topic
            DELETE /v3/clusters/{cluster}/topics/{topic}/partitions/{partition}/transactions/{producer} ALTER CLUSTER
            GET    /v3/clusters/{cluster}/transactions                   listed DESCRIBE TRANSACTIONAL_ID
            GET    /v3/clusters/{cluster}/transactions/{transaction}     DESCRIBE TRANSACTIONAL_ID transaction
            DELETE /v3/clusters/{cluster}/transactions/{transaction}     WRITE TRANSACTIONAL_ID transaction
            GET    /v3/clusters/{cluster}/topic-definitions              listed DESCRIBE_CONFIGS TOPIC
            PUT    /v3/clusters/{cluster}/topic-definitions              body CREATE TOPIC
            GET    /v3/clusters/{cluster}/topic-definitions/{topic}      DESCRIBE_CONFIGS TOPIC topic
            PUT    /v3/clusters/{cluster}/topic-definitions/{topic}      body CREATE TOPIC

            GET    /v3/clusters/{cluster}/consumer-groups                listed DESCRIBE GROUP
            GET    /v3/clusters/{cluster}/consumer-groups/{group}        DESCRIBE GROUP group
            DELETE /v3/clusters/{cluster}/consumer-groups/{group}        DELETE GROUP group
            GET    /v3/clusters/{cluster}/consumer-groups/{group}/consumers DESCRIBE GROUP group
            GET    /v3/clusters/{cluster}/consumer-groups/{group}/consumers/{consumer} DESCRIBE GROUP group
            GET    /v3/clusters/{cluster}/consumer-groups/{group}/consumers/{consumer}/assignments DESCRIBE GROUP group
            GET    /v3/clusters/{cluster}/consumer-groups/{group}/consumers/{consumer}/assignments/{topic}/partitions/{partition} DESCRIBE GROUP group
            GET    /v3/clusters/{cluster}/consumer-groups/{group}/lag-summary DESCRIBE GROUP group
            GET    /v3/clusters/{cluster}/consumer-groups/{group}/lags   DESCRIBE GROUP group
            GET    /v3/clusters/{cluster}/consumer-groups/{group}/lags/{topic}/partitions/{partition} DESCRIBE GROUP group
            POST   /v3/clusters/{cluster}/consumer-groups/{group}/offsets:reset READ GROUP group
            DELETE /v3/clusters/{cluster}/consumer-groups/{group}/offsets/{topic} DELETE GROUP group
            DELETE /v3/clusters/{cluster}/consumer-groups/{group}/offsets/{topic}/partitions/{partition} DELETE GROUP group

            GET    /ui/v1/overview                                       DESCRIBE CLUSTER
            GET    /ui/v1/nodes                                          DESCRIBE CLUSTER
            GET    /ui/v1/brokers/{broker}                               DESCRIBE CLUSTER
            GET    /ui/v1/events                                         DESCRIBE CLUSTER
            GET    /ui/v1/series                                         body DESCRIBE CLUSTER
            GET    /ui/v1/topics                                         listed DESCRIBE TOPIC
            GET    /ui/v1/topics/{topic}                                 DESCRIBE TOPIC topic
            GET    /ui/v1/topics/{topic}/keys                            READ TOPIC topic
            GET    /ui/v1/topics/{topic}/schema-suggestion               READ TOPIC topic
            GET    /ui/v1/topics/{topic}/volume                          DESCRIBE TOPIC topic
            POST   /ui/v1/topics/{topic}/follow                          WRITE TOPIC topic
            GET    /ui/v1/groups                                         listed DESCRIBE GROUP
            GET    /ui/v1/groups/{group}                                 DESCRIBE GROUP group
            GET    /ui/v1/transactions                                   listed DESCRIBE TRANSACTIONAL_ID
            POST   /ui/v1/canary/drill                                   ALTER CLUSTER
            POST   /ui/v1/sql                                            body READ TOPIC
            GET    /ui/v1/connectors                                     DESCRIBE CLUSTER
            POST   /ui/v1/connectors/{cluster}                           ALTER CLUSTER
            GET    /ui/v1/access                                         DESCRIBE CLUSTER
            GET    /ui/v1/session                                        nothing
            POST   /ui/v1/session                                        nothing
            DELETE /ui/v1/session                                        nothing

            GET    /controller/v1/events                                 DESCRIBE CLUSTER
            GET    /controller/v1/topics                                 DESCRIBE CLUSTER
            GET    /controller/v1/partitions                             DESCRIBE CLUSTER
            GET    /controller/v1/brokers                                DESCRIBE CLUSTER
            GET    /controller/v1/configs                                DESCRIBE_CONFIGS CLUSTER

            GET    /                                                     nothing
            GET    /ui                                                   nothing
            GET    /ui/                                                  nothing
            GET    /ui/**                                                nothing
            GET    /ui/assets/**                                         nothing
            GET    /ui/groups/*                                          nothing
            GET    /ui/schemas/*                                         nothing
            GET    /client.js                                            nothing
            GET    /healthz                                              nothing
            GET    /healthy                                              nothing
            GET    /readyz                                               nothing
            GET    /ready                                                nothing
            GET    /status/ready                                         nothing
            GET    /_health                                              nothing
            GET    /actuator/health                                      nothing
            GET    /actuator/health/**                                   nothing
            *      /error                                                user
            GET    /metrics                                              DESCRIBE CLUSTER
            GET    /actuator/prometheus                                  DESCRIBE CLUSTER
            GET    /actuator/metrics                                     DESCRIBE CLUSTER
            GET    /actuator/metrics/{requiredMetricName}                DESCRIBE CLUSTER
            GET    /actuator/info                                        user
            GET    /actuator                                             user
            GET    /openapi.json                                         user
            GET    /openapi.json.yaml                                    user
            GET    /openapi.json/swagger-config                          user
            GET    /asyncapi.json                                        user
            GET    /swagger-ui.html                                      user
            *      /**                                                   user
            """;

    /** Where the container goes with what has failed; clients find nothing there. */
    public static final String ERRORS = "/error";

    private static final String ANY = "*";
    private static final String SOCKET = "/ws";

    /** Files of libraries, whose routes have their versions in them. */
    private static final List<String> LIBRARIES = List.of("/swagger-ui", "/webjars/");

    /** The TypeScript client, health checks, and how to sign in. */
    private static final List<String> OPEN =
            List.of(
                    "/client.js",
                    "/healthz",
                    "/healthy",
                    "/readyz",
                    "/ready",
                    "/status/ready",
                    "/_health",
                    "/actuator/health",
                    "/ui/v1/session");

    private static final Map<Route, Need> NEEDS = read();

    /**
     * @param method {@code *} for every one
     * @param pattern as Spring and OpenAPI write it
     */
    public record Route(String method, String pattern) {}

    private RouteTable() {}

    private static Map<Route, Need> read() {
        Map<Route, Need> needs = new LinkedHashMap<>();
        ROUTES.lines()
                .filter(line -> !line.isBlank())
                .forEach(line -> {
                    String[] parts = line.strip().split("\\s+", 3);
                    needs.put(new Route(parts[0], parts[1]), Need.parse(parts[2]));
                });
        return Map.copyOf(needs);
    }

    /** All rows. */
    public static Map<Route, Need> all() {
        return NEEDS;
    }

    /**
     * What the route needs, or null for one without a row.
     *
     * @param method HEAD needs what GET does
     */
    public static @Nullable Need of(String method, String pattern) {
        if (LIBRARIES.stream().anyMatch(pattern::startsWith)) {
            return new Need.User();
        }
        Need exact = NEEDS.get(new Route(method.equals("HEAD") ? "GET" : method, pattern));
        return exact == null ? NEEDS.get(new Route(ANY, pattern)) : exact;
    }

    /**
     * Whether some route at that path may need nothing, so that the request may go on without a
     * user. A page says whose a socket is in its first frame. By the path as the web server has
     * decoded it; the guard knows the route.
     */
    public static boolean mayBeOpen(HttpServletRequest request) {
        if (request.getServletPath().equals(SOCKET) && request.getHeader("Upgrade") != null) {
            return true;
        }
        String inside = request.getPathInfo();
        String path = request.getServletPath() + (inside == null ? "" : inside);
        boolean isPage =
                path.equals("/")
                        || path.equals("/ui")
                        || path.startsWith("/ui/") && !path.startsWith("/ui/v1/");
        return isPage
                || OPEN.stream().anyMatch(open -> path.equals(open) || path.startsWith(open + "/"));
    }
}
