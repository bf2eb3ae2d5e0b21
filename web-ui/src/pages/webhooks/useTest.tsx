import type { ReactNode } from "react";
import { useAction } from "../../api/useAction";
import { sendTest } from "../../api/webhooks";
import { Button } from "../../design/Controls";
import { ProblemNote } from "../../design/Panel";
import { Status } from "../../design/Status";
import { attemptSignal, resultOf } from "./webhookState";

/** The button that sends a test request to a webhook or target, and the result. */
export function useTest(path: string): { button: ReactNode; result: ReactNode } {
  const { run, isRunning, problem, result } = useAction(() => sendTest(path));
  return {
    button: (
      <Button isBusy={isRunning} onClick={() => run()}>
        {isRunning ? "Sending …" : "Send test"}
      </Button>
    ),
    result: (
      <>
        {problem !== null && <ProblemNote problem={problem} />}
        {result !== undefined && (
          <output>
            <Status signal={attemptSignal(result)}>Test request: {resultOf(result)}</Status>
          </output>
        )}
      </>
    ),
  };
}
