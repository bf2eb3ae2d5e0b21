import { getRouteApi } from "@tanstack/react-router";
import { useState } from "react";
import { deleteGroup } from "../../api/admin";
import { type GroupDetail, type GroupPartition, type Range, RANGES, type Series } from "../../api/types";
import { useClusterId } from "../../api/useClusterId";
import { Chart } from "../../design/Chart";
import { Confirm, LOADING } from "../../design/Confirm";
import { Button, Segmented } from "../../design/Controls";
import { Empty, Fact, Facts, PageHead, Panel } from "../../design/Panel";
import { Pending } from "../../design/Pending";
import { Shape, Tag } from "../../design/Status";
import { count, grouped, perSecond, plural } from "../../format/numbers";
import { taffrail } from "../../format/shell";
import { seconds } from "../../format/times";
import { seriesNames } from "../../live/feeds";
import { type Live, useLive } from "../../live/useLive";
import { ProblemList } from "../overview/ProblemList";
import { useProblems } from "../overview/useProblems";
import { MEASURED_GROUPS_MAX } from "./GroupsNotMeasured";
import { GroupMembers, GroupPositions } from "./GroupTables";
import { GroupTasks } from "./GroupTasks";
import styles from "./Groups.module.css";
import { groupSignal, groupStateWords, isMirrored } from "./groupState";
import { Losses } from "./Losses";
import { ResetOffsets } from "./ResetOffsets";
import { SkipRecord } from "./SkipRecord";
import { trend } from "./trend";

const route = getRouteApi("/groups/$group");

/** The total lag, as an exact integer of any size. */
export function totalLag(group: Pick<GroupDetail, "partitions">): bigint {
  return group.partitions.reduce((sum, each) => sum + BigInt(each.records ?? 0), 0n);
}

/** Null if it is unknown whether the group has any lag. */
export function longestLag({ partitions, complete }: Pick<GroupDetail, "partitions" | "complete">): number | null {
  const longest = partitions.reduce((max, each) => Math.max(max, each.seconds ?? 0), 0);
  const committed = partitions.filter((each) => each.committed != null);
  const isKnown =
    complete !== false && (committed.length > 0 ? committed : partitions).every((each) => each.seconds != null);
  return longest > 0 || isKnown ? longest : null;
}

/** For a group without a reported problem. */
function standingWords(group: GroupDetail): string {
  if (isMirrored(group))
    return "The mirror copies this group's offsets from the source. Run its consumers and change its offsets there, until the promotion.";
  if (group.state === "NotReady")
    return "The application has no tasks, because a topic is missing or has the wrong partition count. Its log names the topic.";
  if (group.hasHiddenTopics === true)
    return "The group also reads topics that you may not describe, so its lag is unknown.";
  if (group.complete === false) return "The lag is unknown, because a partition is unavailable.";
  if (group.measured === false)
    return `The group's progress is not measured. The gateway tracks the first ${grouped(MEASURED_GROUPS_MAX)} groups by name; a new group appears within seconds.`;
  if (Object.keys(group.members).length > 0)
    return longestLag(group) === null ? "The lag is not known yet." : "The group is keeping up with its producers.";
  return totalLag(group) === 0n ? "The group has no consumers and no lag." : "The group has no consumers.";
}

export function GroupPage() {
  const { group: name } = route.useParams();
  const group = useLive<GroupDetail>("group", { name });
  if (group.data !== undefined) return <Group name={name} about={group.data} />;
  // A report outlives a group whose offsets have expired.
  return (
    <div className={styles.stack}>
      <Losses group={name} />
      <Pending of={group} rows={12} />
    </div>
  );
}

/** Unmounts, with its dialogs, when the group is deleted. */
function Group({ name, about }: { name: string; about: GroupDetail }) {
  const { range = "15m" } = route.useSearch();
  const navigate = route.useNavigate();
  const clusterId = useClusterId();
  const series = useLive<Series>("series", {
    range,
    names: seriesNames([`group/${name}/lag_records`, `group/${name}/lag_seconds`]),
  });
  const [dialog, setDialog] = useState<"reset" | "delete" | null>(null);
  const [chosen, setChosen] = useState<{ action: "reset" | "skip"; row: GroupPartition } | null>(null);
  const stuck = about.partitions
    .filter((each) => each.stuckSinceMs != null)
    .toSorted((left, right) => left.stuckSinceMs! - right.stuckSinceMs!)[0];
  const members = Object.keys(about.members).length;
  const hasProblem = useProblems().some((each) => each.page === "group" && each.name === name);
  const values = (what: string) => series.data?.series[`group/${name}/${what}`] ?? [];

  return (
    <>
      <PageHead
        title={
          <span className={styles.title}>
            <Shape signal={hasProblem ? "warn" : groupSignal(about.state)} size={13} />
            {name}
          </span>
        }
        actions={
          !isMirrored(about) && (
            <>
              <Button onClick={() => setDialog("reset")}>Reset offsets</Button>
              <Button look="danger" onClick={() => setDialog("delete")}>
                Delete
              </Button>
            </>
          )
        }
      >
        {isMirrored(about) ? <Tag>mirrored</Tag> : <span>{groupStateWords(about.state)}</span>}
        <Tag>{about.protocol.toLowerCase()}</Tag>
        {about.assignor != null && about.assignor !== "" && <span>assignor {about.assignor}</span>}
        {about.coordinator != null && <span>coordinator: gateway {about.coordinator}</span>}
      </PageHead>
      <div className={styles.stack}>
        {about.standing == null ? (
          <p className="soft">{standingWords(about)}</p>
        ) : (
          <ProblemList problems={[about.standing]} isLinked={false} />
        )}
        <Losses group={name} />
        {stuck !== undefined && (
          <p>
            {stuck.committed != null && (
              <Button onClick={() => setChosen({ action: "skip", row: stuck })}>
                Skip the next record of {stuck.topic}-{stuck.partition}
              </Button>
            )}{" "}
            <Button onClick={() => setChosen({ action: "reset", row: stuck })}>Reset this partition</Button>
          </p>
        )}
        <Facts>
          <Fact name="Lag (time)">
            {seconds(longestLag({ ...about, complete: about.complete !== false && about.hasHiddenTopics !== true }))}
          </Fact>
          <Fact name="Lag">
            {about.complete === false || about.hasHiddenTopics === true
              ? "unknown"
              : plural(String(totalLag(about)), "record")}
          </Fact>
          <Fact name="Trend" title="in the last 5 minutes">
            {stuck === undefined ? trend(values("lag_records"), series.data?.stepMs ?? 1000) : "stuck"}
          </Fact>
          <Fact name="Consume rate" title="records per second, based on the offsets committed in the last 30 seconds">
            {about.readPerS == null ? "not measured" : perSecond(about.readPerS)}
          </Fact>
          <Fact name="Produce rate" title="records per second produced to the group's partitions">
            {about.writtenPerS == null ? "not measured" : perSecond(about.writtenPerS)}
          </Fact>
          <Fact name="Members">{members}</Fact>
          <Fact name="Partitions">{about.hasHiddenTopics === true ? "unknown" : about.partitions.length}</Fact>
          {about.epoch != null && <Fact name="Epoch">{about.epoch}</Fact>}
        </Facts>
        <div className={styles.charts}>
          <Panel
            title="Lag (time)"
            actions={
              <Segmented<Range>
                label="Range"
                value={range}
                options={RANGES}
                onChange={(chosen) => void navigate({ search: { range: chosen }, replace: true })}
              />
            }
          >
            <LagChart live={series} values={values("lag_seconds")} format={seconds} label="lag in time" />
          </Panel>
          <Panel title="Lag (records)">
            <LagChart live={series} values={values("lag_records")} format={count} label="lag in records" />
          </Panel>
        </div>
        <GroupPositions group={about} onAction={(action, row) => setChosen({ action, row })} />
        {about.protocol === "streams" && members > 0 && <GroupTasks group={about} />}
        <GroupMembers group={about} />
      </div>
      {dialog === "reset" && <ResetOffsets group={about} clusterId={clusterId} onClose={() => setDialog(null)} />}
      {chosen?.action === "reset" && (
        <ResetOffsets group={about} only={chosen.row} clusterId={clusterId} onClose={() => setChosen(null)} />
      )}
      {chosen?.action === "skip" && (
        <SkipRecord group={name} row={chosen.row} clusterId={clusterId} onClose={() => setChosen(null)} />
      )}
      {dialog === "delete" && (
        <Confirm
          title={`Delete group ${name}?`}
          onClose={() => setDialog(null)}
          action="Delete group"
          isDanger
          change={clusterId === undefined ? LOADING : deleteGroup(clusterId, name)}
          command={taffrail("group delete", [name])}
          onDone={() => void navigate({ to: "/groups" })}
        />
      )}
    </>
  );
}

function LagChart({
  live,
  values,
  format,
  label,
}: {
  live: Live<Series>;
  values: (number | null)[];
  format: (value: number) => string;
  label: string;
}) {
  const series = live.data;
  if (series === undefined) return <Pending of={live} />;
  if (values.every((value) => value == null)) {
    return (
      <Empty title="No lag history">
        The history starts when the group is active. The table below shows the current lag.
      </Empty>
    );
  }
  return (
    <Chart
      label={label}
      stepMs={series.stepMs}
      endMs={series.endMs}
      format={format}
      height={160}
      lines={[{ name: label, values }]}
    />
  );
}
