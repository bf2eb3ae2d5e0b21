import { type ReactNode, useEffect, useMemo, useState } from "react";
import { withFieldNames } from "../../api/fieldNames";
import { gatewayAddress } from "../../api/gateway";
import { produce, type Produced, type ProduceRequest } from "../../api/produce";
import { useKeyedSend } from "../../api/idempotency";
import { useAction } from "../../api/useAction";
import { Button, Code, Field } from "../../design/Controls";
import { ProblemNote } from "../../design/Panel";
import { Shape } from "../../design/Status";
import { bytes } from "../../format/numbers";
import { type Draft, faultOf, type HeaderDraft, type Kind, KINDS, type Part, requestOf, text } from "./draft";
import styles from "./Playground.module.css";
import { type Language, LANGUAGE_NAMES, requestSnippet } from "./snippets";

const KIND_NAMES: Record<Kind, string> = {
  text: "text",
  int: "int (4 bytes)",
  long: "long (8 bytes)",
  base64: "base64",
  schema: "JSON with its schema",
};
/** An input field becomes slow with more text. */
const EDITED_CHARS_MAX = 100_000;
const SHOWN_CHARS_MAX = 4_000;

const FIELD_NAMES = { deliver_after: "Deliver", deliver_at: "Deliver", deliver_id: "Id" };

interface ProduceFormProps {
  topic: string;
  draft: Draft;
  onDraft: (draft: Draft) => void;
  onSent: (answer: Produced) => void;
  /** Reports whether a request is running, so that a dialog can stay open for it. */
  onSending?: (isSending: boolean) => void;
  /** The `deliver_*` parameters of a scheduled record, or what the user must enter for them. */
  schedule?: Record<string, string> | string;
  language: Language;
  /** Rendered before the key. */
  children?: ReactNode;
  /** Rendered after the confirmation of the sent record. */
  after?: (answer: Produced) => ReactNode;
  isOpen?: boolean;
}

/** Produces a record through the public API, and shows the request. */
export function ProduceForm({
  topic,
  draft,
  onDraft,
  onSent,
  onSending,
  schedule,
  language,
  children,
  after,
  isOpen = false,
}: ProduceFormProps) {
  const parts = [
    draft.key,
    ...(draft.value === null ? [] : [draft.value]),
    ...draft.headers.flatMap(({ value }) => (value === null ? [] : [value])),
  ];
  const delay = typeof schedule === "object" ? String(new URLSearchParams(schedule)) : "";
  const obstacle =
    typeof schedule === "string"
      ? schedule
      : draft.headers.some(({ name, isStored }) => name === "" && isStored !== true)
        ? "Enter a name for each header, or remove it."
        : parts.some((part) => faultOf(part) !== null) && "Correct the marked field.";
  const isReady = obstacle === false;
  const request = useMemo(
    () => (isReady ? requestOf(topic, draft, new URLSearchParams(delay)) : null),
    [isReady, topic, draft, delay],
  );
  const snippet = useMemo(
    () => (request === null ? "" : requestSnippet(language, gatewayAddress(), request)),
    [language, request],
  );
  const change = (part: Partial<Draft>) => onDraft({ ...draft, ...part });

  const keyed = useKeyedSend();
  const sending = useAction(async (ready: ProduceRequest) => {
    const beganMs = performance.now();
    const response = await keyed(ready, (key) => produce({ ...ready, headers: { ...ready.headers, ...key } }));
    onSent(response);
    return { ...response, topic, tookMs: performance.now() - beganMs };
  });
  const { result: sent, problem, isRunning: isSending } = sending;
  useEffect(() => onSending?.(isSending), [onSending, isSending]);

  return (
    <>
      <form
        className={styles.form}
        onSubmit={(event) => {
          event.preventDefault();
          if (request !== null) sending.run(request);
        }}
      >
        <div className={children === undefined ? undefined : styles.pair}>
          {children}
          <PartField
            label="Key, if any"
            part={draft.key}
            onChange={(key) => change({ key })}
            placeholder="same key, same partition"
          />
        </div>
        {draft.value === null ? (
          <p className="soft">A tombstone has no value. In a compacted topic it deletes the key.</p>
        ) : (
          <PartField label="Value" part={draft.value} onChange={(value) => change({ value })} isLong />
        )}
        <details open={isOpen || undefined} className={styles.more}>
          <summary>Headers, partition, tombstone</summary>
          <Headers headers={draft.headers} onChange={(headers) => change({ headers })} />
          <div className={styles.options}>
            <Field label="Partition">
              <input
                value={draft.partition}
                inputMode="numeric"
                placeholder="chosen by the key"
                onChange={(event) => change({ partition: event.target.value })}
              />
            </Field>
            <label className={styles.check}>
              <input
                type="checkbox"
                checked={draft.value === null}
                onChange={(event) => change({ value: event.target.checked ? null : text("") })}
              />
              Tombstone (no value)
            </label>
          </div>
        </details>
        <div className={styles.send}>
          <Button look="primary" type="submit" disabledBecause={obstacle} isBusy={isSending}>
            {isSending ? "Sending …" : schedule === undefined ? "Send" : "Schedule"}
          </Button>
          {sent?.topic === topic && schedule === undefined && (
            <span role="status">
              <Shape signal="ok" size={9} /> partition {sent.partition}, offset {sent.offset}: committed after{" "}
              {sent.tookMs.toFixed(0)} ms {after?.(sent)}
            </span>
          )}
        </div>
        {problem !== null && <ProblemNote problem={withFieldNames(problem, FIELD_NAMES)} />}
      </form>
      {request !== null && (
        <Code
          text={snippet.length > SHOWN_CHARS_MAX ? `${snippet.slice(0, SHOWN_CHARS_MAX)}…` : snippet}
          copied={snippet}
          label={`produce with ${LANGUAGE_NAMES[language]}`}
        />
      )}
    </>
  );
}

interface PartFieldProps {
  label: string;
  part: Part;
  onChange: (part: Part) => void;
  placeholder?: string;
  isLong?: boolean;
}

/** A text field and its encoding. */
function PartField({ label, part, onChange, placeholder, isLong = false }: PartFieldProps) {
  const [isEdited, setEdited] = useState(false);
  const fault = faultOf(part);
  const field = {
    value: part.text,
    spellCheck: false,
    placeholder,
    "aria-invalid": fault !== null,
    onChange: (event: { target: { value: string } }) => onChange({ ...part, text: event.target.value }),
  };
  if (part.text.length > EDITED_CHARS_MAX && !isEdited) {
    return (
      <p className={styles.kept}>
        {label}: {bytes(part.kind === "base64" ? (part.text.length * 3) / 4 : part.text.length)}, unchanged{" "}
        <Button onClick={() => setEdited(true)}>Edit</Button>
      </p>
    );
  }
  return (
    <div className={styles.part}>
      <Field
        label={label}
        hint={fault ?? (part.kind === "schema" ? `Schema ID ${part.original?.decoded.schemaId}` : undefined)}
      >
        {isLong ? <textarea rows={5} {...field} /> : <input {...field} />}
      </Field>
      <select
        aria-label={isLong ? "Value type" : "Key type"}
        value={part.kind}
        onChange={(event) => onChange({ ...part, kind: event.target.value as Kind })}
      >
        {[...KINDS, ...(part.original === undefined ? [] : ["schema" as const])].map((kind) => (
          <option key={kind} value={kind}>
            {KIND_NAMES[kind]}
          </option>
        ))}
      </select>
    </div>
  );
}

function Headers({ headers, onChange }: { headers: HeaderDraft[]; onChange: (headers: HeaderDraft[]) => void }) {
  const put = (at: number, header: HeaderDraft) =>
    onChange(headers.map((each, index) => (index === at ? header : each)));
  return (
    <div className={styles.headers}>
      {headers.map((header, index) => (
        <div key={index}>
          <input
            value={header.name}
            aria-label={`Name of header ${index + 1}`}
            placeholder="name"
            spellCheck={false}
            onChange={(event) => put(index, { ...header, name: event.target.value })}
          />
          <input
            value={header.value?.text ?? ""}
            aria-label={`Value of header ${index + 1}`}
            aria-invalid={header.value !== null && faultOf(header.value) !== null}
            placeholder={header.value === null ? "null" : "value"}
            spellCheck={false}
            onChange={(event) =>
              put(index, { ...header, value: { kind: header.value?.kind ?? "text", text: event.target.value } })
            }
          />
          {header.value?.kind === "base64" && <span className="soft">base64</span>}
          <Button
            look="quiet"
            aria-label={`Remove header ${index + 1}`}
            onClick={() => onChange(headers.filter((_, each) => each !== index))}
          >
            Remove
          </Button>
        </div>
      ))}
      <Button onClick={() => onChange([...headers, { name: "", value: text("") }])}>Add header</Button>
    </div>
  );
}
