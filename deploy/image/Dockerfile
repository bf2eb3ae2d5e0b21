# Taffrail's images: the three services, and all of them in one process. One file, because they differ only in one word of their command. They share all layers, the class path and the start-up cache, so a machine that runs all of them has one copy in its page cache.
#
#   ./taffrail build
#   docker build -f deploy/image/Dockerfile --target standalone -t taffrail .      (or controller, broker, gateway)
#
# Any image with a JDK or JRE 25, bash and useradd will do; where none can be pulled, tools/base-image.sh makes one.
ARG BASE_IMAGE=eclipse-temurin:25-jre

# COPY keeps the modes that the builder's umask gave the files. They are corrected in separate stages, so that no image holds the jars twice.
FROM ${BASE_IMAGE} AS files
COPY target/dist/lib /opt/taffrail/lib
COPY deploy/launcher /opt/taffrail/lib/launcher
COPY deploy/image/bin /opt/taffrail/bin
RUN chmod -R u=rwX,go=rX /opt/taffrail && chmod 755 /opt/taffrail/bin/*

FROM ${BASE_IMAGE} AS base

LABEL org.opencontainers.image.title="Taffrail" \
      org.opencontainers.image.description="A distributed commit log that anyone can POST to" \
      org.opencontainers.image.licenses="Apache-2.0" \
      org.opencontainers.image.version="0.6.0"

# A user id that base images do not use. Kubernetes needs the number to check that it is not root.
RUN groupadd --gid 10001 taffrail \
 && useradd --uid 10001 --gid 10001 --no-create-home --home-dir /var/lib/taffrail --shell /usr/sbin/nologin taffrail \
 && mkdir -p /var/lib/taffrail /secured /etc/kafka/docker \
 && chown 10001:10001 /var/lib/taffrail /secured

COPY --from=files /opt/taffrail /opt/taffrail

# The native libraries must be those of the image, which differ from the build machine's on macOS.
RUN wanted=linux-$(uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/') built=$(cat /opt/taffrail/lib/platform) \
 && { [ "$built" = "$wanted" ] || { echo "Taffrail was built for $built, but this image is for $wanted. Run: TAFFRAIL_PLATFORM=$wanted ./taffrail build" >&2; exit 1; }; }

# The start-up cache is made here, by the JVM that will read it.
RUN /opt/taffrail/bin/taffrail warm-up \
 && ln -s /opt/taffrail/bin/taffrail /usr/local/bin/taffrail \
 && ln -s /opt/taffrail/bin/as-kafka /etc/kafka/docker/run

# In a container the published ports decide which clients can connect, so it listens on all addresses. Outside of a container the default is loopback.
# A container cannot see where its ports are published, so it assumes loopback. Compose passes the real address, and the chart has its own check.
ENV SERVER_ADDRESS=0.0.0.0 SERVER_PORT=8080 TAFFRAIL_SECURITY_PUBLISHEDHOST=127.0.0.1
USER 10001:10001
WORKDIR /var/lib/taffrail
VOLUME /var/lib/taffrail
STOPSIGNAL SIGTERM
# A container is healthy when it accepts requests.
# Each check starts a process, so the interval is long; the start period allows for slow machines.
HEALTHCHECK --interval=5s --timeout=10s --start-period=180s --retries=3 CMD ["/opt/taffrail/bin/healthy"]
ENTRYPOINT ["/opt/taffrail/bin/taffrail"]

FROM base AS controller
# 9093: brokers and gateways. 9094: controllers among themselves, as TAFFRAIL_CONTROLLER_PEERS says.
ENV TAFFRAIL_CONTROLLER_HOST=0.0.0.0 TAFFRAIL_CONTROLLER_DATADIR=/var/lib/taffrail
EXPOSE 8080 9093 9094
CMD ["controller"]

FROM base AS broker
ENV TAFFRAIL_BROKER_HOST=0.0.0.0 TAFFRAIL_BROKER_LOGDIRECTORIES=/var/lib/taffrail
EXPOSE 8080 9092
CMD ["broker"]

FROM base AS gateway
ENV TAFFRAIL_BROKERS=localhost:9094 TAFFRAIL_HTTP=http://localhost:8080
EXPOSE 8080 9094
CMD ["gateway"]

FROM base AS standalone
ENV TAFFRAIL_BROKER_HOST=0.0.0.0 TAFFRAIL_DATA=/var/lib/taffrail
EXPOSE 8080 9092
CMD ["up"]

FROM ${BASE_IMAGE} AS connect-files
COPY target/connect/lib /opt/taffrail/connect/lib
COPY deploy/connect/worker deploy/connect/*.properties /opt/taffrail/connect/
RUN chmod -R u=rwX,go=rX /opt/taffrail && chmod 755 /opt/taffrail/connect/worker

# A worker of Kafka Connect. Its jars are in a layer that the other images do not have; `./taffrail build connect` gets them.
FROM base AS connect
USER 0
COPY --from=connect-files /opt/taffrail/connect /opt/taffrail/connect
RUN mkdir -p /plugins /etc/connect/secrets
USER 10001:10001
# Settings of connectors can name a file below /etc/connect/secrets in place of a password: ${directory:/etc/connect/secrets/db:password}
ENV SERVER_PORT=8083 \
    TAFFRAIL_CONNECT_HOME=/var/lib/taffrail \
    CONNECT_LISTENERS=http://:8083 \
    CONNECT_REST_PUBLISHED_HOST=127.0.0.1 \
    CONNECT_PLUGIN_PATH=/plugins \
    CONNECT_CONFIG_PROVIDERS=directory \
    CONNECT_CONFIG_PROVIDERS_DIRECTORY_CLASS=org.apache.kafka.common.config.provider.DirectoryConfigProvider \
    CONNECT_CONFIG_PROVIDERS_DIRECTORY_PARAM_ALLOWED_PATHS=/etc/connect/secrets
EXPOSE 8083
HEALTHCHECK --interval=5s --timeout=10s --start-period=180s --retries=3 CMD ["/opt/taffrail/bin/healthy", "/health"]
CMD ["/opt/taffrail/connect/worker"]
