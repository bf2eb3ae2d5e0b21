package io.taffrail.controller.command;

/** One entry of the metadata log: a command, and the stamp that the leader added to it. */
public record StampedCommand(CommandStamp stamp, ControllerCommand command) {}
