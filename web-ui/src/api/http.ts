import { withoutForce } from "./fieldNames";
import { prefix } from "./gateway";
import type { Problem } from "./types";

/** An error response from the gateway or a proxy, with a human-readable reason. */
export class Refused extends Error {
  constructor(readonly problem: Problem) {
    super(problem.detail);
    this.name = "Refused";
  }
}

/** Describes any failure for the user. */
export function problemFrom(failure: unknown): Problem {
  return failure instanceof Refused
    ? failure.problem
    : { title: "Request failed", status: 0, detail: failure instanceof Error ? failure.message : String(failure) };
}

/** Whether repeating the request cannot help, as for a deleted topic or a missing permission. */
export const isPermanent = ({ status, retryable }: Problem): boolean =>
  status >= 400 && status < 500 && retryable !== true;

export const UNAUTHORIZED = 401;

/** Whether data that was loaded earlier must leave the page. After an expired session, it is back with the sign-in. */
export const isGone = (problem: Problem): boolean => isPermanent(problem) && problem.status !== UNAUTHORIZED;

const MULTI_STATUS = 207;
const LISTED_MAX = 10;

interface ItemResult {
  topic_name?: string;
  partition_id?: number;
  error_code?: number;
  message?: string | null;
  error?: { message: string };
}

/** One line for each of the first items, and the number of the others. */
export const listed = (lines: string[]): string =>
  [...lines.slice(0, LISTED_MAX), ...(lines.length > LISTED_MAX ? [`and ${lines.length - LISTED_MAX} more`] : [])].join(
    "\n",
  );

/** A response with a result for each partition or receipt, of which some failed. */
function partialFailure(text: string): Problem {
  const { data, results } = JSON.parse(text) as { data?: ItemResult[]; results?: ItemResult[] };
  const items = data ?? results ?? [];
  const failed = items.filter((item) => item.error !== undefined || (item.error_code ?? 0) >= 400);
  const lines = failed.map(
    (item) =>
      (item.topic_name === undefined ? "" : `${item.topic_name}-${item.partition_id}: `) +
      (item.error?.message ?? item.message ?? "failed"),
  );
  return {
    title:
      failed.length < items.length
        ? `${failed.length} of ${items.length} changes failed; the others were applied`
        : "Request rejected",
    status: MULTI_STATUS,
    detail: listed(lines),
  };
}

/** A batch with failed records. Sending it again would store the others twice. */
function batchFailure(status: number, results: ItemResult[]): Problem {
  const lines = results.flatMap(({ error }, index) =>
    error === undefined ? [] : [(results.length > 1 ? `Record ${index + 1}: ` : "") + error.message],
  );
  return {
    title:
      lines.length < results.length
        ? `${lines.length} of ${results.length} records failed; the others are stored, so do not send them again`
        : "Request rejected",
    status,
    detail: listed(lines),
  };
}

export async function problemOf(response: Response): Promise<Problem> {
  const fallback: Problem = {
    title: response.statusText || "Request failed",
    status: response.status,
    detail: `The gateway returned status ${response.status} for ${new URL(response.url, location.href).pathname}.`,
  };
  try {
    const body = (await response.json()) as Partial<Problem> & { message?: string; results?: ItemResult[] };
    if (body.results?.some(({ error }) => error !== undefined)) return batchFailure(response.status, body.results);
    return { ...fallback, ...body, detail: withoutForce(body.detail ?? body.message ?? fallback.detail) };
  } catch {
    return fallback;
  }
}

/** A URL cannot contain a . or .. segment, because the browser would resolve it to another path. */
const FOLDER = /\/(\.{1,2})(?=[/?]|$)/;

/** Returns the response body unparsed. */
export async function sendForText(
  method: string,
  path: string,
  body?: unknown,
  signal?: AbortSignal,
  more: Record<string, string> = {},
): Promise<string> {
  const folder = FOLDER.exec(path);
  if (folder !== null) {
    throw new Refused({
      title: "Name not valid in a URL",
      status: 0,
      detail: `A URL cannot contain the name "${folder[1]}". Use the command line instead, for example: taffrail group describe ${folder[1]}`,
      retryable: false,
    });
  }
  let response: Response;
  try {
    response = await fetch(prefix + path, {
      method,
      headers: {
        Accept: "application/json",
        ...(body === undefined ? {} : { "Content-Type": "application/json" }),
        ...more,
      },
      ...(body === undefined ? {} : { body: body instanceof File ? body : JSON.stringify(body) }),
      ...(signal === undefined ? {} : { signal }),
    });
  } catch (failure) {
    if (failure instanceof DOMException && failure.name === "AbortError") throw failure;
    throw new Refused({
      title: "No response",
      status: 0,
      detail:
        `${location.host} is not responding. Check that the gateway is running.` +
        (method === "GET" || path.includes("dry_run=true") ? "" : " The request may have been applied."),
      retryable: true,
    });
  }
  if (!response.ok) throw new Refused(await problemOf(response));
  if (response.status === MULTI_STATUS) throw new Refused(partialFailure(await response.text()));
  return response.text();
}

/** Sends a request and returns the response body; undefined if there is none (204). */
export async function send<T>(
  method: string,
  path: string,
  body?: unknown,
  signal?: AbortSignal,
  headers?: Record<string, string>,
): Promise<T> {
  const text = await sendForText(method, path, body, signal, headers);
  return (text === "" ? undefined : JSON.parse(text)) as T;
}

/** For responses with user data, which must not pass through a JSON parser. */
export function getText(path: string, signal?: AbortSignal): Promise<string> {
  return sendForText("GET", path, undefined, signal);
}

export function getJson<T>(path: string, signal?: AbortSignal): Promise<T> {
  return send<T>("GET", path, undefined, signal);
}
