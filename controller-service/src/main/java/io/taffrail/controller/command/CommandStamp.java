package io.taffrail.controller.command;

/**
 * The values that the leader adds to a command before it is logged, so that applying it needs no
 * clock or randomness and has the same result on every controller.
 *
 * @param nowMs when the leader accepted the command
 * @param seed for new ids and the starting point of a placement
 * @param principal the requester
 */
public record CommandStamp(long nowMs, long seed, String principal) {}
