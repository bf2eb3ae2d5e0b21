import type { ResetFrame } from "./api.js";

export interface ErrorDetails {
  status?: number;
  code?: number;
  retryable?: boolean;
  cause?: unknown;
}

/** The base class of the errors that a gateway or a connection causes. */
export class TaffrailError extends Error {
  override name = "TaffrailError";
  /** The HTTP status, or 0 without a response. */
  readonly status: number;
  /** The gateway's `error_code`, or else the status. */
  readonly code: number;
  /** Whether the same request can succeed later. */
  readonly retryable: boolean;
  /** Whether an attempt of the request may have been applied. */
  outcomeUnknown = false;

  constructor(message: string, details: ErrorDetails = {}) {
    super(message, "cause" in details ? { cause: details.cause } : undefined);
    this.status = details.status ?? 0;
    this.code = details.code ?? this.status;
    this.retryable = details.retryable ?? false;
  }
}

/** A gateway or the token function failed to respond. */
export class ConnectionError extends TaffrailError {
  override name = "ConnectionError";

  constructor(message: string, cause?: unknown) {
    super(message, { retryable: true, cause });
  }
}

/** 400, 413 or 422. */
export class InvalidRequestError extends TaffrailError {
  override name = "InvalidRequestError";
}

/** 401: the token is missing, invalid, expired or revoked. */
export class AuthenticationError extends TaffrailError {
  override name = "AuthenticationError";
}

/** 403. */
export class PermissionError extends TaffrailError {
  override name = "PermissionError";
}

/** 404: the topic or partition does not exist. */
export class NotFoundError extends TaffrailError {
  override name = "NotFoundError";
}

/** The lock of a queue record has expired or was released, so the record is delivered again. */
export class LockLostError extends TaffrailError {
  override name = "LockLostError";
}

export type Reset = Omit<ResetFrame, "type" | "id">;

/** Retention has deleted unread records, or the topic was recreated. */
export class PositionLostError extends TaffrailError {
  override name = "PositionLostError";

  constructor(readonly reset: Reset) {
    super(
      `offset ${reset.from} of ${reset.topic}-${reset.partition} is no longer in the log (${reset.reason}): set onReset to continue at offset ${reset.to}`,
      { status: 416, code: 41601 },
    );
  }
}

const TYPES: Record<number, typeof TaffrailError> = {
  400: InvalidRequestError,
  401: AuthenticationError,
  403: PermissionError,
  404: NotFoundError,
  413: InvalidRequestError,
  422: InvalidRequestError,
  40904: LockLostError,
};

/** @internal */
export function errorOf(
  status: number,
  message: string,
  code = status,
  retryable = status >= 500 || status === 408 || status === 429,
): TaffrailError {
  return new (TYPES[code] ?? TYPES[status] ?? TaffrailError)(message, { status, code, retryable });
}

/** @internal */
export function requireRange(name: string, value: number, min: number, max: number): number {
  if (!Number.isInteger(value) || value < min || value > max)
    throw new RangeError(`${name} is ${value}: use an integer from ${min} to ${max}`);
  return value;
}
