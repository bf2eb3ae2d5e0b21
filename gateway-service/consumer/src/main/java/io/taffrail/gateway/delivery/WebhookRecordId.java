package io.taffrail.gateway.delivery;

/** A record of a webhook's topic. */
public record WebhookRecordId(int partition, long offset) {}
