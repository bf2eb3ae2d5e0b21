import { useLocation, useRouter } from "@tanstack/react-router";
import type { HealthProblem } from "../../api/types";
import { ProblemList } from "./ProblemList";
import styles from "./ProblemList.module.css";
import { placeOf } from "./problemPlace";

/** These pages list such problems themselves. */
const isListedByPage = ({ page, type }: HealthProblem) =>
  page === "mirror" || page === "queues" || (page === "group" && type.startsWith("group_"));

/** Repeats the problems that link to the current page. Without a controller, every page can be outdated. */
export function PageProblems({ problems }: { problems: HealthProblem[] }) {
  const router = useRouter();
  const path = useLocation({ select: (location) => location.pathname });
  const shown = problems.filter(
    (problem) =>
      problem.type === "no_controller" ||
      (!isListedByPage(problem) && router.buildLocation(placeOf(problem).link).pathname === path),
  );
  return path === "/" || shown.length === 0 ? null : (
    <div className={styles.above}>
      <ProblemList problems={shown} isLinked={false} />
    </div>
  );
}
