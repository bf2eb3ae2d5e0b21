import { useQuery } from "@tanstack/react-query";
import { getRouteApi, Link } from "@tanstack/react-router";
import { useState } from "react";
import { LANGUAGE_NAMES, placeOf, readSubjects, SCHEMAS_KEY, type SubjectRow } from "../../api/schemas";
import { Button, Search } from "../../design/Controls";
import { Loading, PageHead, Panel, ProblemNote } from "../../design/Panel";
import { failureOf } from "../../design/Pending";
import { Tag } from "../../design/Status";
import { type Column, Table } from "../../design/Table";
import { plural } from "../../format/numbers";
import { levelWords } from "./levels";
import { NameSubject } from "./NameSubject";
import styles from "./Schemas.module.css";
import { NoneVisible } from "../../design/NoneVisible";

const route = getRouteApi("/schemas");
const REFRESH_MS = 10_000;

const COLUMNS: Column<SubjectRow>[] = [
  {
    key: "subject",
    title: "Subject",
    width: "minmax(220px, 2fr)",
    cell: (row) => (
      <>
        <Link to="/schemas/$subject" params={{ subject: row.subject }} className={styles.name}>
          {row.subject}
        </Link>{" "}
        {row.deleted && <Tag tone="warn">deleted</Tag>}
      </>
    ),
  },
  { key: "type", title: "Type", width: "110px", cell: (row) => LANGUAGE_NAMES[row.schemaType] },
  {
    key: "version",
    title: "Version",
    hint: "latest version",
    width: "76px",
    numeric: true,
    cell: (row) => row.version,
  },
  {
    key: "id",
    title: "ID",
    hint: "schema ID of the latest version, as stored in records",
    width: "70px",
    numeric: true,
    cell: (row) => <span className="soft">{row.id}</span>,
  },
  {
    key: "compatibility",
    title: "Compatibility",
    hint: "compatibility level for new versions",
    width: "190px",
    cell: (row) => (
      <span title={levelWords(row.compatibility)}>
        {row.hasOwnCompatibility ? row.compatibility : <span className="soft">{row.compatibility}</span>}
      </span>
    ),
  },
  {
    key: "topic",
    title: "Topic",
    width: "minmax(160px, 1.4fr)",
    cell: (row) => {
      const place = placeOf(row.subject);
      if (place === null) return <span className="soft">–</span>;
      return (
        <>
          <Link to="/topics/$topic/schema" params={{ topic: place.topic }}>
            {place.topic}
          </Link>{" "}
          <span className="soft">{place.part}</span>
        </>
      );
    },
  },
];

/** All subjects of the schema registry. */
export function Schemas() {
  const { q = "", deleted } = route.useSearch();
  const navigate = route.useNavigate();
  const [isNaming, setNaming] = useState(false);
  const subjects = useQuery({
    queryKey: [...SCHEMAS_KEY, "list", deleted === true],
    queryFn: ({ signal }) => readSubjects(deleted === true, signal),
    refetchInterval: REFRESH_MS,
  });
  const problem = failureOf(subjects);
  const found = (subjects.data ?? []).filter((row) => row.subject.toLowerCase().includes(q.trim().toLowerCase()));

  return (
    <>
      <PageHead
        title="Schemas"
        actions={
          <>
            <label className={styles.check}>
              <input
                type="checkbox"
                checked={deleted === true}
                onChange={(event) =>
                  void navigate({
                    search: (old) => ({ ...old, deleted: event.target.checked || undefined }),
                    replace: true,
                  })
                }
              />
              deleted
            </label>
            <Search
              value={q}
              placeholder="Search subjects"
              onChange={(text) => void navigate({ search: (old) => ({ ...old, q: text || undefined }), replace: true })}
            />
            <Button look="primary" onClick={() => setNaming(true)}>
              Register a schema
            </Button>
          </>
        }
      >
        {subjects.data !== undefined &&
          (q === "" ? plural(found.length, "subject") : `${plural(found.length, "subject")} matching “${q}”`)}
      </PageHead>
      {problem !== null && <ProblemNote problem={problem} />}
      {subjects.data === undefined && problem === null && <Loading rows={12} />}
      {subjects.data !== undefined && (
        <Panel flush>
          <Table
            label="Subjects"
            columns={COLUMNS}
            count={found.length}
            rowAt={(index) => found[index]}
            keyAt={(index) => found[index]?.subject ?? index}
            height="calc(100vh - 168px)"
            empty={
              <NoneVisible things="subjects" title={q === "" ? "No schemas yet" : `No subject matches “${q}”`}>
                {q === "" && "Register a schema, or infer one from records on a topic's Schema tab."}
              </NoneVisible>
            }
          />
        </Panel>
      )}
      {isNaming && <NameSubject onClose={() => setNaming(false)} />}
    </>
  );
}
