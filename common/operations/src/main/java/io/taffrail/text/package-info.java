/**
 * Reads the text files that users supply, in the encodings and with the line endings that editors
 * save, and validates UTF-8 and JSON. A reader belongs to the thread that creates it.
 */
@NullMarked
package io.taffrail.text;

import org.jspecify.annotations.NullMarked;
