import { useQuery, useQueryClient } from "@tanstack/react-query";
import { getRouteApi } from "@tanstack/react-router";
import { useEffect, useRef, useState } from "react";
import { problemFrom } from "../../api/http";
import { askSql } from "../../api/sql";
import { MODIFIER } from "../../app/nav";
import { Button, Field, Select } from "../../design/Controls";
import { Empty, Loading, PageHead, Panel } from "../../design/Panel";
import { Shape } from "../../design/Status";
import { DISCARD_TEXT, useUnsaved } from "../../design/useUnsaved";
import { grouped } from "../../format/numbers";
import { Result } from "./Result";
import styles from "./Sql.module.css";
import { examplesFor, faultIn, withTopic } from "./statement";
import { TopicNames, useTopicNames } from "./TopicNames";

const route = getRouteApi("/sql");
const ANSWERS_KEY = ["sql"];
const RECORDS_MAX = 1_000_000;
const BOUNDS = [undefined, 100_000, RECORDS_MAX, 10_000_000, 0];

function boundName(bound: number | undefined): string {
  if (bound === undefined) return `all, up to ${grouped(RECORDS_MAX)} records`;
  return bound === 0 ? "all records" : `newest ${grouped(bound)} records`;
}

/** Runs SQL statements over the records of topics. The statement in the URL runs when the page opens. */
export function Sql() {
  const { sql, max } = route.useSearch();
  const navigate = route.useNavigate();
  const cache = useQueryClient();
  const editor = useRef<HTMLTextAreaElement>(null);
  const [text, setText] = useState(sql ?? "");
  const answer = useQuery({
    queryKey: [...ANSWERS_KEY, sql, max],
    queryFn: ({ signal }) => askSql(sql ?? "", max, signal),
    enabled: sql !== undefined,
    staleTime: "static",
    gcTime: 0,
    retry: false,
  });
  // A statement that has run is in the URL.
  useUnsaved(text.trim() === "" || text.trim() === sql ? null : DISCARD_TEXT, (isSamePath) => isSamePath);
  const fault = answer.error === null ? null : problemFrom(answer.error).detail;

  useEffect(() => setText(sql ?? ""), [sql]);
  useEffect(() => {
    const box = editor.current;
    const place = fault === null || sql === undefined ? null : faultIn(sql, fault);
    if (box === null || place === null || box.value !== sql) return;
    box.focus();
    box.setSelectionRange(place.from, place.to);
  }, [fault, sql]);

  const run = (statement: string) => {
    const asked = statement.trim();
    if (asked === "") return;
    if (asked === sql) void answer.refetch();
    else void navigate({ search: (old) => ({ ...old, sql: asked }) });
  };
  const insert = (topic: string) => {
    const box = editor.current;
    if (box === null) return;
    const next = withTopic(box.value, box.selectionStart, box.selectionEnd, topic);
    box.value = next.text;
    box.focus();
    box.setSelectionRange(next.cursor, next.cursor);
    setText(next.text);
  };

  return (
    <>
      <PageHead title="SQL">Query topics as tables, with JSON fields as columns. Queries are read-only.</PageHead>
      <div className={styles.page}>
        <div className={styles.stack}>
          <Panel
            title="Statement"
            actions={
              <>
                <Select
                  label="Records to read"
                  value={String(max ?? "")}
                  options={(BOUNDS.includes(max) ? BOUNDS : [...BOUNDS, max]).map((bound) => ({
                    value: String(bound ?? ""),
                    name: boundName(bound),
                  }))}
                  onChange={(value) =>
                    void navigate({
                      search: (old) => ({ ...old, max: value === "" ? undefined : Number(value) }),
                      replace: true,
                    })
                  }
                />
                {answer.isFetching ? (
                  <Button onClick={() => void cache.cancelQueries({ queryKey: ANSWERS_KEY })}>Stop</Button>
                ) : (
                  <Button
                    look="primary"
                    disabledBecause={text.trim() === "" && "Enter a query."}
                    onClick={() => run(text)}
                  >
                    Run
                  </Button>
                )}
              </>
            }
          >
            <Field
              label="SQL"
              hint={`${MODIFIER} Enter runs the statement. Use double quotes for names such as "page-views" and for the "offset" column.`}
            >
              <textarea
                ref={editor}
                rows={Math.max(5, text.split("\n").length + 1)}
                value={text}
                spellCheck={false}
                placeholder="select * from orders limit 100"
                onChange={(event) => setText(event.target.value)}
                onKeyDown={(event) => {
                  if (event.key !== "Enter" || !(event.ctrlKey || event.metaKey)) return;
                  event.preventDefault();
                  run(text);
                }}
              />
            </Field>
            {fault !== null && !answer.isFetching && (
              <div className={styles.fault} role="alert">
                <Shape signal="bad" size={11} />
                <pre>{fault}</pre>
              </div>
            )}
          </Panel>
          {sql === undefined && <Examples onRun={run} />}
          {answer.isFetching && (
            <Panel title="Running …">
              <Loading rows={5} />
            </Panel>
          )}
          {!answer.isFetching && fault === null && answer.data !== undefined && <Result answer={answer.data} />}
          {!answer.isFetching && fault === null && answer.data === undefined && sql !== undefined && (
            <Empty title="Stopped">Run the statement again to get a result.</Empty>
          )}
        </div>
        <TopicNames onTopic={insert} />
      </div>
    </>
  );
}

function Examples({ onRun }: { onRun: (sql: string) => void }) {
  const topic = useTopicNames("").names.find((name) => !name.startsWith("_")) ?? "orders";
  return (
    <Panel title="Examples" note="click to run">
      <ul className={styles.examples}>
        {examplesFor(topic).map(({ name, sql }) => (
          <li key={name}>
            <button type="button" onClick={() => onRun(sql)}>
              <span>{name}</span>
              <code>{sql}</code>
            </button>
          </li>
        ))}
      </ul>
    </Panel>
  );
}
