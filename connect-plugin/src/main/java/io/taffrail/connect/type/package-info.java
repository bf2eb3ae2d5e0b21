/** Column types, and the conversion of JSON to them without a change of value. No I/O. */
@NullMarked
package io.taffrail.connect.type;

import org.jspecify.annotations.NullMarked;
