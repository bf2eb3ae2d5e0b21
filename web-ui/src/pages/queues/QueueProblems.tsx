import { Losses } from "../groups/Losses";
import { ProblemList } from "../overview/ProblemList";
import { problemsOfQueue, useProblems } from "../overview/useProblems";

/** The problems and loss reports of a queue or a webhook. */
export function QueueProblems({ queue }: { queue: { topic: string; group: string } }) {
  const problems = problemsOfQueue(useProblems(), queue);
  return (
    problems.length > 0 && (
      <>
        <ProblemList problems={problems} isLinked={false} />
        {problems.some(({ type }) => type === "unread_lost") && <Losses group={queue.group} />}
      </>
    )
  );
}
