import { useQuery } from "@tanstack/react-query";
import { useNavigate } from "@tanstack/react-router";
import { useEffect, useState } from "react";
import { createTopic } from "../../api/admin";
import { definitionOf } from "../../api/topicFiles";
import type { TopicDetail } from "../../api/types";
import { useClusterId } from "../../api/useClusterId";
import { Confirm, LOADING } from "../../design/Confirm";
import { Field } from "../../design/Controls";
import { Failure } from "../../design/Pending";
import { readInteger } from "../../format/numbers";
import { taffrail } from "../../format/shell";
import { useLive } from "../../live/useLive";
import { readSettings, settingPairs, writeSettings } from "./settingLines";
import { TopicField } from "./TopicField";
import styles from "./Topics.module.css";

const NAME = /^[a-zA-Z0-9._-]{1,249}$/;

/** An empty field is omitted from the request, so the cluster's default applies. */
function wholeNumber(text: string): number | null | undefined {
  if (text.trim() === "") return null;
  const value = Number(readInteger(text));
  return Number.isInteger(value) && value > 0 ? value : undefined;
}

/** @param like the topic whose partitions, replicas and settings the new one gets; its records are not copied */
export function CreateTopic({ like = "", onClose }: { like?: string; onClose: () => void }) {
  const clusterId = useClusterId();
  const navigate = useNavigate();
  const [name, setName] = useState("");
  const [model, setModel] = useState(like);
  const [partitions, setPartitions] = useState("");
  const [replicas, setReplicas] = useState("");
  const [lines, setLines] = useState("");
  const source = useModel(clusterId, model);
  const definition = source.data;
  useEffect(() => {
    if (definition === undefined) return;
    setPartitions(String(definition.partitions));
    setReplicas(String(definition.replicas));
    setLines(writeSettings(definition.settings));
  }, [definition]);

  const partitionCount = wholeNumber(partitions);
  const replication = wholeNumber(replicas);
  const { settings, problem } = readSettings(lines);
  const isNamed = NAME.test(name) && name !== "." && name !== "..";
  const isSound =
    clusterId !== undefined &&
    (model === "" || definition !== undefined) &&
    isNamed &&
    partitionCount !== undefined &&
    replication !== undefined &&
    problem === null;
  const modelHint =
    definition !== undefined
      ? `Uses the partitions, replicas and settings of ${model}`
      : model !== ""
        ? `Topic ${model} was not found`
        : "Optional. Copies its partition count, replication factor and settings, but not its records";
  const command = taffrail("topic create", [name], {
    "-p": partitionCount ?? null,
    "-r": replication ?? null,
    "-c": settingPairs(settings),
  });
  return (
    <Confirm
      title={like === "" ? "Create a topic" : `Create a topic like ${like}`}
      onClose={onClose}
      action="Create topic"
      change={
        isSound
          ? createTopic(clusterId, name, partitionCount, replication, settings)
          : !isNamed
            ? "Enter a valid name."
            : clusterId === undefined
              ? LOADING
              : "Correct the fields above."
      }
      command={command}
      onDone={() => void navigate({ to: "/topics/$topic/records", params: { topic: name } })}
    >
      <div className={styles.form}>
        <Field
          label="Name"
          hint={
            name !== "" && !isNamed
              ? "Up to 249 letters, digits, dots, hyphens and underscores"
              : "The name cannot be changed later"
          }
        >
          <input
            value={name}
            onChange={(event) => setName(event.target.value.trim())}
            spellCheck={false}
            autoComplete="off"
          />
        </Field>
        {like === "" && <TopicField label="Like topic" hint={modelHint} value={model} onChange={setModel} />}
        <Failure of={source} title={`The settings of ${model} could not be loaded`} />
        <div className={styles.pair}>
          <Field
            label="Partitions"
            hint={partitionCount === undefined ? "Enter a positive integer" : "Can be increased later, not decreased"}
          >
            <input
              inputMode="numeric"
              value={partitions}
              placeholder="cluster default"
              onChange={(event) => setPartitions(event.target.value)}
            />
          </Field>
          <Field
            label="Replicas"
            hint={replication === undefined ? "Enter a positive integer" : "The replication factor"}
          >
            <input
              inputMode="numeric"
              value={replicas}
              placeholder="cluster default"
              onChange={(event) => setReplicas(event.target.value)}
            />
          </Field>
        </div>
        <Field label="Settings" hint={problem ?? "One per line. Other settings use the cluster default."}>
          <textarea
            rows={Math.min(8, Math.max(2, lines.split("\n").length))}
            value={lines}
            placeholder="retention.ms=2d"
            onChange={(event) => setLines(event.target.value)}
            spellCheck={false}
          />
        </Field>
      </div>
    </Confirm>
  );
}

/** The definition of the topic with exactly that name; undefined while there is none. */
function useModel(clusterId: string | undefined, name: string) {
  const topic = useLive<TopicDetail>("topic", { name }, { enabled: name !== "" });
  const isThere = name !== "" && topic.data?.name === name;
  return useQuery({
    queryKey: ["definition", clusterId, name],
    queryFn: () => definitionOf(clusterId!, name),
    enabled: clusterId !== undefined && isThere,
    staleTime: "static",
    gcTime: 0,
  });
}
