/**
 * Reads the text files that users supply, in the encodings and with the line endings that editors
 * save. A reader belongs to the thread that creates it.
 */
@NullMarked
package io.taffrail.text;

import org.jspecify.annotations.NullMarked;
