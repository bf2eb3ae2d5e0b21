import { useMutation } from "@tanstack/react-query";
import { problemFrom } from "./http";
import type { Problem } from "./types";

export interface Action<Input, Result> {
  run: (input: Input) => void;
  isRunning: boolean;
  /** The result of the last run. */
  result: Result | undefined;
  problem: Problem | null;
  reset: () => void;
}

/** A request that the user starts. It is never retried, and never queued while the browser is offline. */
export function useAction<Input = void, Result = unknown>(
  perform: (input: Input) => Promise<Result>,
): Action<Input, Result> {
  const { mutate, isPending, data, error, reset } = useMutation({
    mutationFn: perform,
    networkMode: "always",
    gcTime: 0,
  });
  return {
    run: (input) => mutate(input),
    isRunning: isPending,
    result: data,
    problem: error === null ? null : problemFrom(error),
    reset,
  };
}
