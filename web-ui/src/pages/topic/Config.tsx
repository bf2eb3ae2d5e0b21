import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { changeSetting, type Setting, settingsOf } from "../../api/admin";
import { useClusterId } from "../../api/useClusterId";
import { Button, Search } from "../../design/Controls";
import { Empty, Panel } from "../../design/Panel";
import { failureOf, Pending } from "../../design/Pending";
import { Tag } from "../../design/Status";
import { type Column, Table } from "../../design/Table";
import { EditSetting } from "../settings/EditSetting";
import styles from "../settings/Settings.module.css";
import { SOURCES } from "../settings/sources";
import { descriptionOf, followsSource, rankOf } from "./commonSettings";
import { inWords, withUnit } from "./settingWords";
import { useTopic } from "./TopicPage";

/** The value that applies without a topic-level override. */
function defaultOf(setting: Setting): string | null {
  return setting.synonyms.find((each) => each.source !== "DYNAMIC_TOPIC_CONFIG")?.value ?? null;
}

export function Config() {
  const topic = useTopic();
  const clusterId = useClusterId();

  const settings = useQuery({
    queryKey: ["settings", clusterId, topic.name],
    queryFn: () => settingsOf(clusterId!, topic.name),
    enabled: clusterId !== undefined,
  });
  const [q, setQ] = useState("");
  const [edited, setEdited] = useState<Setting | null>(null);

  if (settings.data === undefined || failureOf(settings) !== null) return <Pending of={settings} rows={10} />;
  const found = settings.data
    .filter((setting) => setting.name.includes(q.trim().toLowerCase()))
    .toSorted(
      (left, right) =>
        rankOf(left.name) - rankOf(right.name) ||
        Number(isOwn(right)) - Number(isOwn(left)) ||
        left.name.localeCompare(right.name),
    );

  const isMirrored = topic.mirror != null;

  return (
    <Panel
      title="Settings"
      note={`${settings.data.filter(isOwn).length} set on this topic${isMirrored ? "; most follow the mirror's source, so change them there" : ""}`}
      actions={<Search value={q} placeholder="Search settings" width={200} onChange={setQ} />}
      flush
    >
      <Table
        label={`Settings of ${topic.name}`}
        columns={!topic.allowed.includes("ALTER_CONFIGS") ? SHOWN : [...SHOWN, changing(setEdited, isMirrored)]}
        count={found.length}
        rowAt={(index) => found[index]}
        keyAt={(index) => found[index]?.name ?? index}
        empty={<Empty title={`No setting matches “${q}”`} />}
      />
      {edited !== null && (
        <EditSetting
          name={edited.name}
          owner={topic.name}
          value={edited.value}
          override={isOwn(edited) ? edited.value : null}
          inWords={(value) => inWords(edited.name, value)}
          changeTo={(value) =>
            clusterId === undefined ? null : changeSetting(clusterId, topic.name, edited.name, value)
          }
          onClose={() => setEdited(null)}
        >
          {descriptionOf(edited.name) !== undefined && (
            <p className={styles.documentation}>{descriptionOf(edited.name)}.</p>
          )}
        </EditSetting>
      )}
    </Panel>
  );
}

const isOwn = (setting: Setting) => setting.source === "DYNAMIC_TOPIC_CONFIG";

const SHOWN: Column<Setting>[] = [
  {
    key: "name",
    title: "Setting",
    width: "260px",
    narrowWidth: "138px",
    wraps: true,
    cell: (setting) => <span className="mono">{setting.name}</span>,
  },
  {
    key: "value",
    title: "Value",
    width: "minmax(160px, 1fr)",
    narrowWidth: "86px",
    wraps: true,
    cell: (setting) => (
      <span title={setting.value}>
        {isOwn(setting) ? <b>{setting.value}</b> : setting.value}{" "}
        <span className="soft">{inWords(setting.name, setting.value)}</span>
      </span>
    ),
  },
  {
    key: "description",
    title: "Description",
    width: "minmax(160px, 1.1fr)",
    wraps: true,
    cell: ({ name }) => <span className="soft">{descriptionOf(name)}</span>,
  },
  {
    key: "default",
    title: "Default",
    hint: "the value that applies without a topic-level override",
    width: "90px",
    wraps: true,
    cell: (setting) => (
      <span className="soft">{isOwn(setting) ? withUnit(setting.name, defaultOf(setting)) : "–"}</span>
    ),
  },
  {
    key: "source",
    title: "Source",
    width: "130px",
    cell: (setting) => (
      <Tag tone={isOwn(setting) ? "accent" : "plain"}>{SOURCES[setting.source] ?? setting.source}</Tag>
    ),
  },
];

function changing(onEdit: (setting: Setting) => void, isMirrored: boolean): Column<Setting> {
  return {
    key: "edit",
    title: <span className="visually-hidden">Change</span>,
    width: "76px",
    narrowWidth: "70px",
    numeric: true,
    // Only taffrail mirror changes its own settings.
    cell: (setting) =>
      !setting.name.startsWith("mirror.") &&
      !(isMirrored && followsSource(setting.name)) && (
        <Button
          look="quiet"
          className={styles.change}
          onClick={() => onEdit(setting)}
          aria-label={`Change ${setting.name}`}
        >
          Change
        </Button>
      ),
  };
}
