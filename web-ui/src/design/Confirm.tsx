import { useQuery } from "@tanstack/react-query";
import { type ReactNode, useEffect, useId, useRef, useState } from "react";
import { asCurl, carryOut } from "../api/admin";
import type { Change } from "../api/change";
import { type FieldNames, withFieldNames } from "../api/fieldNames";
import { gatewayAddress } from "../api/gateway";
import { applying, asDryRun, dryRun, type Plan, PLAN_CHANGED, type Planned, targetChanged } from "../api/plan";
import type { Problem } from "../api/types";
import { useAction } from "../api/useAction";
import { useSettled } from "../app/useSettled";
import type { ShellCommand } from "../format/shell";
import { Button, Code } from "./Controls";
import { Dialog, useClosedByNavigation } from "./Dialog";
import styles from "./Dialog.module.css";
import { Loading, ProblemNote } from "./Panel";
import { failureOf } from "./Pending";
import { Effects } from "./Effects";

/** Why there is no request yet, while the page loads what it needs. */
export const LOADING = "Loading …";
export const UNCHANGED = "Nothing is changed.";

/** Given directly, or computed from the plan, which is undefined until the dry run returns. */
type FromPlan<P, T> = T | ((plan: P | undefined) => T);

type Sender = (change: Change, signal: AbortSignal) => Promise<unknown>;

interface ConfirmProps<P extends Planned> {
  title: string;
  onClose: () => void;
  /** The request to send, or what the user must do to complete it, which is displayed beside the disabled button. */
  change: Change | string;
  /** The labels of the dialog's fields, for the server's messages. */
  fieldNames?: FieldNames;
  /** For a dialog that displays its plan: the request that applies it, or null if it changes nothing. */
  apply?: (plan: P) => Change | null;
  /** Why the plan is not what the user chose on the page; null if it is. Text is reported as a changed target. */
  mismatch?: (plan: P) => string | Problem | null;
  /** Sends the dry run and the request, if they can take long. The signal fires when the result is no longer wanted. */
  send?: Sender;
  /** Replaces the message of a request that failed, if the dialog can offer more than the server's text. */
  explain?: (problem: Problem) => ReactNode;
  /** False until the user has typed a required confirmation. */
  isConfirmed?: boolean;
  /** The equivalent `taffrail` command, if there is one. */
  command?: FromPlan<P, ShellCommand> | undefined;
  /** The fields and explanations. What the request will change comes from its plan. */
  children?: FromPlan<P, ReactNode>;
  action: FromPlan<P, string>;
  isDanger?: boolean;
  wide?: boolean;
  /** The request contains a secret, which does not belong on a command line. */
  isSecret?: boolean;
  /** Queries are refreshed after it has finished, so it can first leave the page of a deleted resource. */
  onDone?: (response: unknown) => unknown;
}

/** The dry run of a request. It is repeated only when the request changes or the user refreshes it. */
function usePlan<P extends Planned>(change: Change | null, send: Sender | undefined) {
  const [attempt, setAttempt] = useState(0);
  const body = change?.body instanceof File ? [change.body.name, change.body.lastModified] : change?.body;
  const request = JSON.stringify([change?.method, change?.path, change?.headers, change?.text, body]);
  const isSettled = useSettled(request) === request;
  const query = useQuery({
    queryKey: ["plan", useId(), request, attempt],
    queryFn: (context: { signal: AbortSignal }) =>
      send === undefined ? dryRun<P>(change!) : (send(asDryRun(change!), context.signal) as Promise<P>),
    staleTime: "static",
    gcTime: 0,
    retry: false,
    enabled: change?.isPlanned === true && isSettled,
  });
  return {
    request,
    plan: query.data,
    problem: failureOf(query),
    refresh: () => setAttempt(attempt + 1),
  };
}

/**
 * Confirms every change. A destructive request is applied with the id of the plan that the dialog obtained, so it fails if
 * its target changes while the dialog is open. Navigation closes the dialog.
 */
export function Confirm<P extends Planned = Plan>(props: ConfirmProps<P>) {
  const {
    title,
    onClose,
    fieldNames = {},
    apply,
    mismatch,
    explain,
    send,
    isConfirmed = true,
    command,
    children,
    action,
    isDanger = false,
    wide = false,
    isSecret = false,
    onDone,
  } = props;
  const change = typeof props.change === "string" ? null : props.change;
  const { request, plan, problem: rejection, refresh } = usePlan<P>(change, send);
  const inFlight = useRef<AbortController | null>(null);
  useEffect(() => () => inFlight.current?.abort(), []);
  const hasLeft = useClosedByNavigation(onClose);
  const requestFor = (planned: P): Change | null => {
    const chosen = apply === undefined ? change : apply(planned);
    return chosen === null ? null : applying(chosen, planned);
  };
  const sending = useAction(async () => {
    const sent = plan === undefined ? change : requestFor(plan);
    if (sent === null) return;
    inFlight.current = new AbortController();
    const response = await (send === undefined ? carryOut(sent) : send(sent, inFlight.current.signal));
    if (hasLeft()) return;
    onClose();
    await onDone?.(response);
  });
  const { reset, isRunning } = sending;
  useEffect(() => reset(), [request, reset]);

  const difference = plan === undefined ? null : (mismatch?.(plan) ?? null);
  const problem =
    typeof difference === "string" ? targetChanged(difference) : (difference ?? rejection ?? sending.problem);
  const isOutdated = rejection !== null || sending.problem?.error_code === PLAN_CHANGED;
  // Nothing can be confirmed before its plan is displayed.
  const shown = plan === undefined ? (change?.isPlanned === true ? null : change) : requestFor(plan);
  const obstacle = (): string | null => {
    if (typeof props.change === "string") return props.change;
    if (isOutdated || difference !== null) return "See the message above.";
    if (shown === null) return plan === undefined ? "Checking …" : "There is nothing to change.";
    return isConfirmed ? null : "Type the name to confirm.";
  };
  // Enter can precede the plan. It then still applies, unless the user must read the plan first.
  const entered = useRef<string | null>(null);
  const hasLoss = plan?.effects?.some((effect) => effect.is_loss) === true;
  const isChecking = change?.isPlanned === true && plan === undefined && problem === null;
  useEffect(() => {
    const isEntered = entered.current === request;
    if (isEntered && isChecking) return;
    entered.current = null;
    if (isEntered && obstacle() === null && !isDanger && (plan?.effects ?? []).length === 0 && apply === undefined)
      sending.run();
  });
  const from = <T,>(given: FromPlan<P, T>): T =>
    typeof given === "function" ? (given as (plan: P | undefined) => T)(plan) : given;
  return (
    <Dialog
      title={title}
      open
      isBusy={isRunning}
      onSubmit={() => {
        if (isChecking) entered.current = request;
        else if (obstacle() === null) sending.run();
      }}
      onClose={onClose}
      wide={wide}
      notice={
        problem !== null && (
          <>
            {explain?.(problem) || <ProblemNote problem={withFieldNames(problem, fieldNames)} />}
            {isOutdated && (
              <Button
                onClick={() => {
                  reset();
                  refresh();
                }}
              >
                Check again
              </Button>
            )}
          </>
        )
      }
      footer={
        <>
          <Button disabledBecause={isRunning && "The request cannot be cancelled."} onClick={onClose}>
            Cancel
          </Button>
          <Button
            data-action
            data-planned={change?.isPlanned !== true || plan !== undefined}
            look={isDanger || hasLoss ? "danger" : "primary"}
            disabledBecause={!isRunning && obstacle()}
            isBusy={isRunning}
            onClick={() => sending.run()}
          >
            {isRunning ? "Sending …" : from(action)}
          </Button>
        </>
      }
    >
      {from(children)}
      {plan?.effects !== undefined && <Effects effects={plan.effects} />}
      {isChecking && <Loading rows={3} />}
      {shown !== null && isConfirmed && !isSecret && (
        <details className={styles.typed}>
          <summary>Command line</summary>
          <Code text={asCurl(shown, gatewayAddress())} label="as curl" />
          {command !== undefined && <Code text={from(command)} label="on the command line" />}
        </details>
      )}
    </Dialog>
  );
}
