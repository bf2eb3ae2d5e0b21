import { useQuery } from "@tanstack/react-query";
import { getRouteApi, Link } from "@tanstack/react-router";
import { useState } from "react";
import { LANGUAGE_NAMES, languageOf, placeOf, readSubject, SCHEMAS_KEY, type SchemaVersion } from "../../api/schemas";
import type { TopicDetail } from "../../api/types";
import { useNow } from "../../app/useNow";
import { Button, Select } from "../../design/Controls";
import { Fact, Facts, PageHead, Panel } from "../../design/Panel";
import { failureOf, Pending } from "../../design/Pending";
import { Tag } from "../../design/Status";
import { ago, dateTime } from "../../format/times";
import { useLive } from "../../live/useLive";
import { ChangeCompatibility } from "./ChangeCompatibility";
import { DeleteSchemas } from "./DeleteSchemas";
import { Differences } from "./Differences";
import { Editor } from "./Editor";
import { levelWords } from "./levels";
import styles from "./Schemas.module.css";
import { SchemaView } from "./SchemaView";
import { Users } from "./Users";

const route = getRouteApi("/schemas/$subject");
const TICK_MS = 10_000;

/** The versions of a subject, or the editor for its next version, which also creates a new subject. */
export function SubjectPage() {
  const { subject: name } = route.useParams();
  const { edit, infer } = route.useSearch();
  const place = placeOf(name);
  const subject = useQuery({
    queryKey: [...SCHEMAS_KEY, "subject", name],
    queryFn: ({ signal }) => readSubject(name, signal),
  });
  const topic = useLive<TopicDetail>("topic", { name: place?.topic ?? "" }, { enabled: place !== null });
  const [dialog, setDialog] = useState<"compatibility" | "delete" | null>(null);

  if (subject.data === undefined || failureOf(subject) !== null) return <Pending of={subject} rows={12} />;
  const { versions, compatibility } = subject.data;
  const present = versions.filter((version) => version.deleted !== true);
  const latest = present.at(-1);
  const may = (operation: string) => topic.data?.allowed.includes(operation) !== false;
  const isEdited = edit === true || infer === true || versions.length === 0;

  return (
    <>
      <PageHead
        title={name}
        actions={
          <>
            {isEdited && versions.length > 0 && (
              <Link to="/schemas/$subject" params={{ subject: name }} className={styles.action}>
                Back to versions
              </Link>
            )}
            {!isEdited && (
              <Link to="/schemas/$subject" params={{ subject: name }} search={{ edit: true }} className={styles.action}>
                Check a change
              </Link>
            )}
            {may("ALTER_CONFIGS") && <Button onClick={() => setDialog("compatibility")}>Change compatibility</Button>}
            {versions.length > 0 && may("DELETE") && (
              <Button look="danger" onClick={() => setDialog("delete")}>
                Delete
              </Button>
            )}
          </>
        }
      >
        {versions.length === 0 ? (
          <span>Not registered yet</span>
        ) : (
          <Tag>{LANGUAGE_NAMES[languageOf(versions.at(-1)!)]}</Tag>
        )}
        {versions.length > 0 && latest === undefined && <Tag tone="warn">deleted</Tag>}
        {place !== null && (
          <span className="soft">
            {place.part === "keys" ? "key" : "value"} schema of topic{" "}
            {topic.problem?.status !== 404 ? (
              <Link to="/topics/$topic/schema" params={{ topic: place.topic }}>
                {place.topic}
              </Link>
            ) : (
              `${place.topic}, which does not exist`
            )}
          </span>
        )}
        <span title={levelWords(compatibility)}>compatibility {compatibility}</span>
      </PageHead>
      {isEdited ? (
        <Editor
          key={name}
          subject={subject.data}
          latest={latest}
          topic={place?.part === "values" && topic.data !== undefined ? place.topic : null}
          infers={infer === true}
          mayRegister={may("WRITE")}
        />
      ) : (
        <Versions name={name} versions={versions} topic={topic.data} />
      )}
      {dialog === "compatibility" && <ChangeCompatibility subject={subject.data} onClose={() => setDialog(null)} />}
      {dialog === "delete" && <DeleteSchemas name={name} versions={versions} onClose={() => setDialog(null)} />}
    </>
  );
}

const nameOf = (version: SchemaVersion) => `Version ${version.version}${version.deleted === true ? " (deleted)" : ""}`;

function Versions({
  name,
  versions,
  topic,
}: {
  name: string;
  versions: SchemaVersion[];
  topic: TopicDetail | undefined;
}) {
  const { version: chosen, against } = route.useSearch();
  const navigate = route.useNavigate();
  const nowMs = useNow(TICK_MS);
  const newest = versions.findLast((version) => version.deleted !== true) ?? versions.at(-1)!;
  const shown = versions.find((version) => version.version === chosen) ?? newest;
  const others = versions.filter((version) => version !== shown);
  const before =
    others.find((version) => version.version === against) ??
    others.findLast((version) => version.version < shown.version) ??
    others[0];
  const options = (of: SchemaVersion[]) =>
    of.toReversed().map((version) => ({ value: String(version.version), name: nameOf(version) }));
  const go = (search: { version?: number; against?: number }) =>
    void navigate({ search: (old) => ({ ...old, ...search }), replace: true });
  const side = (version: SchemaVersion) => ({ language: languageOf(version), text: version.schema });

  return (
    <div className={styles.stack}>
      <Facts>
        <Fact name="Version">
          {versions.length === 1 ? (
            shown.version
          ) : (
            <Select
              label="Version"
              value={String(shown.version)}
              options={options(versions)}
              onChange={(version) => go({ version: Number(version) })}
            />
          )}
        </Fact>
        <Fact name="Versions">{versions.filter((version) => version.deleted !== true).length}</Fact>
        {shown.ts !== undefined && (
          <Fact name={shown.deleted === true ? "Deleted" : "Registered"} title={dateTime(shown.ts)}>
            {ago(shown.ts, nowMs)}
          </Fact>
        )}
      </Facts>
      <SchemaView version={shown} title={nameOf(shown)} />
      {before !== undefined && (
        <Panel
          title="Changes"
          actions={
            <span className={styles.choices}>
              <span className="soft">from</span>
              <Select
                label="Compared with"
                value={String(before.version)}
                options={options(others)}
                onChange={(version) => go({ against: Number(version) })}
              />
              <span className="soft">to version {shown.version}</span>
            </span>
          }
        >
          <Differences before={side(before)} after={side(shown)} />
        </Panel>
      )}
      <Users subject={name} version={shown} topic={topic} />
    </div>
  );
}
