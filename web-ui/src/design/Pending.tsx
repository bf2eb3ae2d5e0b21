import { isGone, problemFrom } from "../api/http";
import type { Problem } from "../api/types";
import { Loading, ProblemNote } from "./Panel";

/** A query or a live view. */
type Source = { error: unknown; data: unknown } | { problem: Problem | null };

/**
 * Why there is nothing to show; null while the source is loading or has data. Data whose refresh failed remains on the
 * page, and `StaleData` reports it, unless the resource or the permission is gone.
 */
export function failureOf(source: Source): Problem | null {
  if ("problem" in source) return source.problem;
  if (source.error === null) return null;
  const problem = problemFrom(source.error);
  return source.data === undefined || isGone(problem) ? problem : null;
}

/**
 * Shows why a source failed, and otherwise nothing.
 * @param title describes what is missing from the page
 */
export function Failure({ of, title }: { of: Source; title?: string }) {
  const problem = failureOf(of);
  return problem === null ? null : <ProblemNote problem={{ ...problem, title: title ?? problem.title }} />;
}

/** Takes the place of data that is loading or has failed, so that neither looks like an empty result. */
export function Pending({ of, rows = 6 }: { of: Source; rows?: number }) {
  return failureOf(of) === null ? <Loading rows={rows} /> : <Failure of={of} />;
}
