import { getRouteApi, Link } from "@tanstack/react-router";
import { useState } from "react";
import { gatewayAddress } from "../../api/gateway";
import type { Produced } from "../../api/produce";
import type { StoredRecord } from "../../api/records";
import { Code, Field, Segmented } from "../../design/Controls";
import { PageHead, Panel } from "../../design/Panel";
import { Shape } from "../../design/Status";
import { DISCARD_TEXT, useUnsaved } from "../../design/useUnsaved";
import { taffrail } from "../../format/shell";
import { Arrivals } from "./Arrivals";
import { type Draft, NO_RECORD, text } from "./draft";
import styles from "./Playground.module.css";
import { ProduceForm } from "./ProduceForm";
import { consumeSnippet, type Language, LANGUAGE_NAMES, LANGUAGES } from "./snippets";

const route = getRouteApi("/playground");
const TOPIC = "greetings";
const NAMES = ["Ada", "Grace", "Edsger", "Barbara", "Leslie", "Radia"];

function sample(number: number): string {
  return JSON.stringify({ hello: NAMES[(number - 1) % NAMES.length], number }, null, 2);
}

/** Produces and consumes through the public API, and shows each request in three languages. */
export function Playground() {
  const { topic = TOPIC } = route.useSearch();
  const navigate = route.useNavigate();
  const [draft, setDraft] = useState<Draft>(() => ({ ...NO_RECORD, value: text(sample(1)) }));
  const [language, setLanguage] = useState<Language>("curl");
  const [last, setLast] = useState<{ topic: string; produced: Produced } | null>(null);
  // The steps start again for another topic.
  const sent = last?.topic === topic ? last.produced : null;
  const [sentCount, setSentCount] = useState(0);
  const [arrived, setArrived] = useState<StoredRecord | null>(null);
  // The record may arrive before the response to its request.
  const isSeen =
    sent !== null && arrived?.topic === topic && arrived.partition === sent.partition && arrived.offset >= sent.offset;

  const [isUnsent, setUnsent] = useState(false);
  useUnsaved(isUnsent ? DISCARD_TEXT : null, (isSamePath) => isSamePath);
  const onDraft = (edited: Draft) => {
    setDraft(edited);
    setUnsent(true);
  };
  const onSent = (answer: Produced) => {
    setUnsent(false);
    setLast({ topic, produced: answer });
    setSentCount(sentCount + 1);
    setDraft((held) =>
      held.value?.text === sample(sentCount + 1) ? { ...held, value: text(sample(sentCount + 2)) } : held,
    );
  };

  return (
    <>
      <PageHead
        title="Playground"
        actions={
          <Segmented
            label="Language"
            value={language}
            options={LANGUAGES}
            names={LANGUAGE_NAMES}
            onChange={setLanguage}
          />
        }
      >
        Every step uses the public HTTP API. Copy a command to run it yourself.
      </PageHead>
      <ol className={styles.steps}>
        <Step done={sent !== null}>Send a record. The topic is created automatically.</Step>
        <Step done={isSeen}>
          {isSeen ? "The record was read back from the topic." : "Wait until the record is read back from the topic."}
        </Step>
        <Step done={false}>
          <Link to="/topics/$topic/records" params={{ topic }}>
            Browse the records
          </Link>{" "}
          of the topic, or read them with <code>{taffrail("consume", [topic], { "-o": "start" })}</code>
        </Step>
      </ol>
      <div className={styles.columns}>
        <Panel title="Produce">
          <ProduceForm topic={topic} draft={draft} onDraft={onDraft} onSent={onSent} language={language}>
            <Field label="Topic">
              <input
                key={topic}
                defaultValue={topic}
                spellCheck={false}
                onBlur={(event) =>
                  event.target.value.trim() !== "" &&
                  void navigate({ search: { topic: event.target.value.trim() }, replace: true })
                }
                onKeyDown={(event) => event.key === "Enter" && event.currentTarget.blur()}
              />
            </Field>
          </ProduceForm>
        </Panel>
        <Panel title="Consume" note={`new records of ${topic}`}>
          <Arrivals key={topic} topic={topic} isMade={sent !== null} onSeen={setArrived} />
          <Code
            text={consumeSnippet(language, gatewayAddress(), topic)}
            label={`consume with ${LANGUAGE_NAMES[language]}`}
          />
        </Panel>
      </div>
    </>
  );
}

function Step({ done, children }: { done: boolean; children: React.ReactNode }) {
  return (
    <li data-done={done}>
      <Shape signal={done ? "ok" : "off"} size={11} title={done ? "done" : "to do"} />
      <span>{children}</span>
    </li>
  );
}
