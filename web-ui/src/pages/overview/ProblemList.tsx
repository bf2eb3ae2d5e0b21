import { Link } from "@tanstack/react-router";
import type { HealthProblem } from "../../api/types";
import { BY_PROBLEM, manualLink } from "../../app/manual";
import { useNow } from "../../app/useNow";
import { Shape } from "../../design/Status";
import { clock, dateTime, day } from "../../format/times";
import { KeepRecords } from "./KeepRecords";
import styles from "./ProblemList.module.css";
import { placeOf } from "./problemPlace";

const TICK_MS = 60_000;

/** "22:24", with the date unless it is today. */
export function sinceWords(sinceMs: number, nowMs: number): string {
  const time = clock(sinceMs).slice(0, 5);
  return day(sinceMs) === day(nowMs) ? time : `${day(sinceMs)} ${time}`;
}

/** One line per problem: its description, start time, impact, remedy, and a link to the relevant page. */
export function ProblemList({ problems, isLinked = true }: { problems: HealthProblem[]; isLinked?: boolean }) {
  const nowMs = useNow(TICK_MS);
  return (
    <ul className={styles.problems} aria-label="Problems">
      {problems.map((problem) => (
        <li key={`${problem.page} ${problem.name} ${problem.what} ${problem.advice}`} data-level={problem.level}>
          <Shape signal={problem.level === "note" ? "off" : problem.level} size={13} />
          <p>
            <b>{problem.what}</b>
            {problem.sinceMs != null && (
              <span className={styles.since} title={dateTime(problem.sinceMs)}>
                since {sinceWords(problem.sinceMs, nowMs)}
              </span>
            )}
            <span className={styles.effect}>{problem.effect}</span>
          </p>
          <p className={styles.advice}>
            {problem.advice} <a href={manualLink(BY_PROBLEM, problem.type)}>Learn more</a>
          </p>
          {isLinked ? <PageLink problem={problem} /> : <KeepRecords problem={problem} />}
        </li>
      ))}
    </ul>
  );
}

function PageLink({ problem }: { problem: HealthProblem }) {
  const { label, link } = placeOf(problem);
  return <Link {...link}>{label}</Link>;
}
