package io.taffrail.service;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * How nodes know each other, under {@code taffrail.security}. What their listeners ask of clients
 * has Kafka's names.
 *
 * @param nodeSecretFile a file with a random text of 16 characters or more, the same on all nodes,
 *     by which they prove to each other that they are nodes; a process with all services needs none
 * @param transition whether this node still takes clients and nodes that do not encrypt and sign in
 *     as its listeners ask; for the time in which a cluster changes over
 */
@ConfigurationProperties("taffrail.security")
public record SecurityProperties(
        @Nullable Path nodeSecretFile, @DefaultValue("false") boolean transition) {}
