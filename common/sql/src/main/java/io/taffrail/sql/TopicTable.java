package io.taffrail.sql;

/**
 * A topic that a statement names.
 *
 * @param newest the type of its values in the newest schema
 */
record TopicTable(
        String topic,
        TopicLog log,
        ValueType newest,
        TypeDescriptions types,
        TableColumns columns,
        Warnings warnings) {}
