/**
 * The admin API, compatible with Confluent's REST API v3: clusters, brokers, topics, partitions and
 * settings. Reads use this node's metadata image. Changes go to the controller, and the response is
 * sent once the image reflects them.
 */
@NullMarked
package io.taffrail.gateway.admin;

import org.jspecify.annotations.NullMarked;
