package io.taffrail.schema.csv;

/** A cell cannot be converted. The message continues a sentence that starts with the cell. */
final class InvalidCell extends Exception {
    private static final long serialVersionUID = 1L;

    InvalidCell(String message) {
        super(message, null, false, false);
    }
}
