import { useQuery } from "@tanstack/react-query";
import { useNavigate } from "@tanstack/react-router";
import { useEffect, useState } from "react";
import {
  type Draft,
  type Language,
  LANGUAGE_NAMES,
  languageOf,
  LANGUAGES,
  objectionsTo,
  readSuggestion,
  register,
  SCHEMAS_KEY,
  type SchemaVersion,
  type Subject,
  versionOf,
} from "../../api/schemas";
import { useSettled } from "../../app/useSettled";
import { textOf } from "../../decode/bytes";
import { Confirm } from "../../design/Confirm";
import { Button, Field, Select } from "../../design/Controls";
import { Notice, Panel } from "../../design/Panel";
import { Failure } from "../../design/Pending";
import { DISCARD_TEXT, useUnsaved } from "../../design/useUnsaved";
import { plural } from "../../format/numbers";
import { taffrail } from "../../format/shell";
import { readable } from "../../schema/differences";
import { draftIn } from "../../schema/file";
import { readReferences, writeReferences } from "../../schema/references";
import { Differences } from "./Differences";
import styles from "./Schemas.module.css";
import { Verdict, WRITABLE } from "./Verdict";

const ROWS = 26;

interface EditorProps {
  subject: Subject;
  latest: SchemaVersion | undefined;
  /** The topic whose records a schema can be inferred from; null if there is none. */
  topic: string | null;
  /** Whether to start with a schema inferred from the records. */
  infers: boolean;
  mayRegister: boolean;
}

/** Edits a new version. Each change is validated immediately, and the version is registered on request. */
export function Editor({ subject, latest, topic, infers, mayRegister }: EditorProps) {
  const navigate = useNavigate();
  const [language, setLanguage] = useState<Language>(latest === undefined ? "AVRO" : languageOf(latest));
  const [text, setText] = useState(() => (latest === undefined ? "" : readable(languageOf(latest), latest.schema)));
  const [lines, setLines] = useState(() => writeReferences(latest?.references ?? []));
  const [isInferring, setInferring] = useState(infers);
  const [isConfirming, setConfirming] = useState(false);

  const suggestion = useQuery({
    queryKey: ["suggestion", topic],
    queryFn: ({ signal }) => readSuggestion(topic!, signal),
    enabled: isInferring && topic !== null,
    // A new suggestion would replace the edited text.
    staleTime: "static",
    retry: false,
    gcTime: 0,
  });
  useEffect(() => {
    if (suggestion.data === undefined) return;
    setLanguage(suggestion.data.schemaType);
    setText(readable(suggestion.data.schemaType, suggestion.data.schema));
  }, [suggestion.data]);

  const references = readReferences(lines);
  const draft: Draft = { schema: text, schemaType: language, references: references ?? [] };
  const settled = useSettled(JSON.stringify(draft));
  const isSettled = settled === JSON.stringify(draft);
  const check = useQuery({
    queryKey: [...SCHEMAS_KEY, "check", subject.name, settled],
    queryFn: async ({ signal }) => {
      const checked = JSON.parse(settled) as Draft;
      const objections = await objectionsTo(subject.name, checked, signal);
      return { objections, existing: latest === undefined ? null : await versionOf(subject.name, checked, signal) };
    },
    enabled: references !== null && (JSON.parse(settled) as Draft).schema.trim() !== "",
    retry: false,
    gcTime: 0,
  });
  const isKnown =
    latest !== undefined &&
    language === languageOf(latest) &&
    lines.trim() === writeReferences(latest.references ?? []) &&
    text.trim() === readable(language, latest.schema).trim();
  const known = isKnown ? latest.version : isSettled ? (check.data?.existing ?? null) : null;
  const isAccepted =
    subject.mode === WRITABLE &&
    known === null &&
    isSettled &&
    references !== null &&
    text.trim() !== "" &&
    check.data?.objections.length === 0;

  useUnsaved(known === null && text.trim() !== "" ? DISCARD_TEXT : null);

  const [rejectedFile, setRejectedFile] = useState<string | null>(null);
  const open = async (file: File | undefined) => {
    if (file === undefined) return;
    const source = textOf(new Uint8Array(await file.arrayBuffer()));
    const isText = source !== null && !source.includes("\0");
    setRejectedFile(isText ? null : file.name);
    if (!isText) return;
    const found = draftIn(file.name, source.replace(/^\ufeff/, ""));
    setText(found.schema);
    setLanguage(found.schemaType);
    if (found.references.length > 0) setLines(writeReferences(found.references));
  };

  return (
    <div className={styles.editor}>
      <Panel
        title={latest === undefined ? "New schema" : "New version"}
        actions={
          topic !== null && (
            <Button
              isBusy={suggestion.isFetching}
              onClick={() => (isInferring ? void suggestion.refetch() : setInferring(true))}
            >
              {suggestion.isFetching ? "Reading records …" : "Infer from records"}
            </Button>
          )
        }
      >
        <div className={styles.form}>
          <Failure of={suggestion} title="No schema inferred" />
          {suggestion.data !== undefined && (
            <div role="status">
              <p>
                This schema was inferred from the newest {plural(suggestion.data.records, "JSON record")} in{" "}
                {suggestion.data.topic}. Edit it as needed.
              </p>
              {suggestion.data.notes.length > 0 && (
                <ul className={styles.reasons} aria-label="Inference notes">
                  {suggestion.data.notes.map((note) => (
                    <li key={note}>{note}</li>
                  ))}
                </ul>
              )}
            </div>
          )}
          <div className={styles.pair}>
            <Field label="Type">
              <Select
                label="Type"
                value={language}
                options={LANGUAGES.map((each) => ({ value: each, name: LANGUAGE_NAMES[each] }))}
                onChange={setLanguage}
              />
            </Field>
            <Field label="From a file">
              <input
                type="file"
                accept=".avsc,.json,.proto"
                className={styles.file}
                onChange={(event) => void open(event.target.files?.[0])}
              />
            </Field>
          </div>
          {rejectedFile !== null && <Notice>{rejectedFile} is not valid UTF-8. Save it as UTF-8.</Notice>}
          <Field label="Schema">
            <textarea
              aria-label="Schema"
              rows={ROWS}
              value={text}
              onChange={(event) => setText(event.target.value)}
              spellCheck={false}
              placeholder='{"type": "record", "name": "Order", "fields": [{"name": "id", "type": "long"}]}'
            />
          </Field>
          <Field
            label="References"
            hint={
              references === null
                ? "Use the format NAME=SUBJECT:VERSION"
                : "Registered schemas that this schema references, one per line"
            }
          >
            <textarea
              rows={Math.max(1, lines.split("\n").length)}
              value={lines}
              placeholder="io.example.Address=address-value:1"
              onChange={(event) => setLines(event.target.value)}
              spellCheck={false}
            />
          </Field>
        </div>
      </Panel>
      <div className={styles.stack}>
        <Panel
          title="Check"
          actions={
            <Button
              look="primary"
              disabledBecause={
                !mayRegister
                  ? "You lack the permission to register schemas here."
                  : known !== null
                    ? `It exists as version ${known}.`
                    : !isAccepted && "The schema must pass the check."
              }
              onClick={() => setConfirming(true)}
            >
              Register
            </Button>
          }
        >
          <Verdict
            subject={subject}
            known={known}
            isEmpty={text.trim() === ""}
            isPending={!isSettled || check.isFetching}
            error={check.error}
            objections={check.data?.objections}
          />
        </Panel>
        {latest !== undefined && text.trim() !== "" && (
          <Panel title={`Changes since version ${latest.version}`}>
            <Differences before={{ language: languageOf(latest), text: latest.schema }} after={{ language, text }} />
          </Panel>
        )}
      </div>
      {isConfirming && (
        <Confirm
          title={`Register a schema for ${subject.name}?`}
          onClose={() => setConfirming(false)}
          action="Register"
          change={isAccepted ? register(subject.name, draft) : "The schema must pass the check."}
          command={taffrail("schema register", [subject.name, "FILE"])}
          onDone={() => navigate({ to: "/schemas/$subject", params: { subject: subject.name }, ignoreBlocker: true })}
        >
          <p>
            {latest === undefined
              ? "The schema becomes the first version of the subject."
              : `The schema becomes the next version. Version ${latest.version} remains available.`}
          </p>
        </Confirm>
      )}
    </div>
  );
}
