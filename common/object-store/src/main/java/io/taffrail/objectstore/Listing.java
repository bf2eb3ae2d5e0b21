package io.taffrail.objectstore;

import java.util.List;

/**
 * One page of the contents of a folder.
 *
 * @param names in ascending order, without the prefix; a name that ends with a slash is a folder
 * @param hasMore whether greater names may exist; never with an empty list
 */
public record Listing(List<String> names, boolean hasMore) {}
