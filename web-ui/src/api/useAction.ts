import { useQueryClient } from "@tanstack/react-query";
import { useCallback, useRef, useState } from "react";
import { problemFrom } from "./http";
import type { Problem } from "./types";

interface Outcome<Result> {
  isRunning: boolean;
  /** The result of the last run. */
  result: Result | undefined;
  problem: Problem | null;
}

export interface Action<Input, Result> extends Outcome<Result> {
  /** Ignored while the action is running. */
  run: (input: Input) => void;
  /** Forgets the result or problem of the last run. */
  reset: () => void;
}

const IDLE = { isRunning: false, result: undefined, problem: null };

/**
 * A request that the user starts. It is never retried automatically. Afterwards all queries are refreshed, except those
 * with `staleTime: "static"`. That includes a failure, which may have changed something or have been an expired session.
 */
export function useAction<Input = void, Result = unknown>(
  perform: (input: Input) => Promise<Result>,
): Action<Input, Result> {
  const cache = useQueryClient();
  const [outcome, setOutcome] = useState<Outcome<Result>>(IDLE);
  // A second call can arrive before the state of the first is rendered.
  const isRunning = useRef(false);
  const run = async (input: Input) => {
    if (isRunning.current) return;
    isRunning.current = true;
    setOutcome({ ...IDLE, isRunning: true });
    try {
      setOutcome({ ...IDLE, result: await perform(input) });
    } catch (failure) {
      setOutcome({ ...IDLE, problem: problemFrom(failure) });
    }
    isRunning.current = false;
    await cache.invalidateQueries();
  };
  const reset = useCallback(() => setOutcome((last) => (last.isRunning ? last : IDLE)), []);
  return { ...outcome, run: (input) => void run(input), reset };
}
