/**
 * {@code taffrail doctor} diagnoses why a client cannot connect. It sends individual Kafka requests
 * itself, because Kafka's client would report only a timeout.
 */
@NullMarked
package io.taffrail.cli.doctor;

import org.jspecify.annotations.NullMarked;
