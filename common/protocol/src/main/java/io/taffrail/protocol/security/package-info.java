/**
 * TLS and authentication, for the clients of a listener and between nodes. The cryptography comes
 * from the JDK and kafka-clients. Thread-safe.
 */
@NullMarked
package io.taffrail.protocol.security;

import org.jspecify.annotations.NullMarked;
