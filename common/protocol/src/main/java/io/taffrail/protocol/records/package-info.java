/**
 * The binary format of Kafka's record batch, version 2: a header flyweight, a record reader, a
 * writer and the codecs. Also the older message sets of magic 0 and 1. A flyweight, reader or
 * writer is confined to the thread that uses it. The only Kafka classes used are the compression
 * codecs.
 */
@NullMarked
package io.taffrail.protocol.records;

import org.jspecify.annotations.NullMarked;
