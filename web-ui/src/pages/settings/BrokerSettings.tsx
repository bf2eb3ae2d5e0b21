import { useQuery } from "@tanstack/react-query";
import { getRouteApi } from "@tanstack/react-router";
import { useState } from "react";
import { brokerSettings, changeBrokerSetting } from "../../api/brokerSettings";
import type { Nodes } from "../../api/types";
import { useClusterId } from "../../api/useClusterId";
import { Button, Search, Segmented, Select } from "../../design/Controls";
import { Dialog } from "../../design/Dialog";
import { Empty, PageHead, Panel } from "../../design/Panel";
import { failureOf, Pending } from "../../design/Pending";
import { Tag } from "../../design/Status";
import { type Column, Table } from "../../design/Table";
import { plural } from "../../format/numbers";
import { useLive } from "../../live/useLive";
import { mayOnCluster, useSession } from "../../session/session";
import { inWords, withUnit } from "../topic/settingWords";
import { EditSetting } from "./EditSetting";
import styles from "./Settings.module.css";
import {
  commonValue,
  defaultOf,
  differingValues,
  isShown,
  overrideOf,
  type SettingRow,
  settingRows,
  SHOWN,
  type Shown,
  valueOfAll,
} from "./settingRows";
import { SOURCES } from "./sources";

const route = getRouteApi("/settings");
const SHOWN_NAMES: Record<Shown, string> = { used: "In use", set: "Set", all: "All" };

export function BrokerSettings() {
  const { broker, q = "", show = "used" } = route.useSearch();
  const navigate = route.useNavigate();
  const clusterId = useClusterId();
  const mayAlter = mayOnCluster(useSession(), "ALTER_CONFIGS");
  const nodes = useLive<Nodes>("nodes");
  const settings = useQuery({
    queryKey: ["broker-settings", clusterId, broker],
    queryFn: () => brokerSettings(clusterId!, broker),
    enabled: clusterId !== undefined,
  });
  const [edited, setEdited] = useState<SettingRow | null>(null);
  const go = (change: {
    broker?: string | undefined;
    q?: string | undefined;
    show?: Exclude<Shown, "used"> | undefined;
  }) => void navigate({ search: (old) => ({ ...old, ...change }), replace: true });

  const rows = settingRows(settings.data ?? []).filter((row) => isShown(row, show, q));
  const brokers = [
    { value: "", name: "All brokers" },
    ...Object.keys(nodes.data?.brokers ?? {}).map((id) => ({ value: id, name: `Broker ${id}` })),
  ];
  return (
    <>
      <PageHead
        title="Broker settings"
        actions={
          <>
            <Select
              label="Broker"
              value={broker ?? ""}
              options={brokers}
              onChange={(id) => go({ broker: id || undefined })}
            />
            <Segmented<Shown>
              label="Settings"
              value={show}
              options={SHOWN}
              names={SHOWN_NAMES}
              onChange={(chosen) => go({ show: chosen === "used" ? undefined : chosen })}
            />
            <Search
              value={q}
              placeholder="Search settings"
              width={200}
              onChange={(text) => go({ q: text || undefined })}
            />
          </>
        }
      >
        {settings.data !== undefined && plural(rows.length, "setting")}
      </PageHead>
      {settings.data === undefined || failureOf(settings) !== null ? (
        <Pending of={settings} rows={12} />
      ) : (
        <Panel flush>
          <Table
            label="Broker settings"
            columns={columns(mayAlter ? setEdited : null)}
            count={rows.length}
            rowAt={(index) => rows[index]}
            keyAt={(index) => rows[index]?.name ?? index}
            height="calc(100vh - 168px)"
            onRow={setEdited}
            empty={<Empty title={q === "" ? "All settings have their default values" : `No setting matches “${q}”`} />}
          />
        </Panel>
      )}
      {edited !== null && (edited.about.is_read_only || !mayAlter) && (
        <AboutSetting row={edited} onClose={() => setEdited(null)} />
      )}
      {edited?.about.is_read_only === false && mayAlter && (
        <EditBrokerSetting row={edited} broker={broker} clusterId={clusterId} onClose={() => setEdited(null)} />
      )}
    </>
  );
}

/** A name's suffix is treated as a unit only if the setting is known. */
const wordsOf = (row: SettingRow) => (value: string) => (row.about.type === null ? "" : inWords(row.name, value));

/** @param onEdit null if the user cannot change settings */
function columns(onEdit: ((row: SettingRow) => void) | null): Column<SettingRow>[] {
  return [
    {
      key: "name",
      title: "Setting",
      width: "minmax(196px, 1.5fr)",
      cell: (row) => (
        <span className="mono" title={row.about.documentation ?? undefined}>
          {row.name}
        </span>
      ),
    },
    { key: "value", title: "Value", width: "minmax(122px, 1.4fr)", cell: (row) => <Value row={row} /> },
    {
      key: "default",
      title: "Default",
      width: "minmax(120px, 1fr)",
      cell: (row) => {
        const { name = row.name, value = null } = defaultOf(row.about) ?? {};
        return (
          <span className="soft" title={value === null ? undefined : `${name}=${value}`}>
            {withUnit(name, value)}
          </span>
        );
      },
    },
    { key: "source", title: "Source", width: "124px", cell: (row) => <Source row={row} /> },
    {
      key: "edit",
      title: "Change",
      hint: "whether the setting can be changed without a restart",
      width: "84px",
      numeric: true,
      cell: (row) =>
        row.about.is_read_only ? (
          <span className="soft" title="Read from the broker's properties file at startup">
            read-only
          </span>
        ) : (
          onEdit !== null && (
            <Button
              look="quiet"
              className={styles.change}
              onClick={() => onEdit(row)}
              aria-label={`Change ${row.name}`}
            >
              Change
            </Button>
          )
        ),
    },
  ];
}

function Value({ row }: { row: SettingRow }) {
  if (row.about.is_sensitive) return <span className="soft">hidden</span>;
  const value = commonValue(row);
  if (value === undefined) {
    const each = differingValues(row);
    return <span title={each}>{each}</span>;
  }
  const text = value ?? "";
  return (
    <span title={text}>
      {row.about.is_default ? text : <b>{text}</b>} <span className="soft">{wordsOf(row)(text)}</span>
    </span>
  );
}

function Source({ row }: { row: SettingRow }) {
  const isSame = row.each.every((setting) => setting.source === row.about.source);
  if (!isSame) return <Tag tone="accent">differs</Tag>;
  return (
    <Tag tone={row.about.source.startsWith("DYNAMIC_") ? "accent" : "plain"}>
      {SOURCES[row.about.source] ?? row.about.source}
    </Tag>
  );
}

function AboutSetting({ row, onClose }: { row: SettingRow; onClose: () => void }) {
  return (
    <Dialog title={row.name} open onClose={onClose} footer={<Button onClick={onClose}>Close</Button>}>
      {row.about.documentation !== null && <p className={styles.documentation}>{row.about.documentation}</p>}
      <p>
        <Value row={row} />
      </p>
      <p>
        {row.about.is_read_only
          ? "This setting is read-only. Brokers read it from their properties file at startup."
          : "To change it, you need the ALTER_CONFIGS permission on the cluster."}
      </p>
    </Dialog>
  );
}

function EditBrokerSetting(props: {
  row: SettingRow;
  broker: string | undefined;
  clusterId: string | undefined;
  onClose: () => void;
}) {
  const { row, broker, clusterId, onClose } = props;
  const now = broker === undefined ? valueOfAll(row) : (row.about.value ?? "");
  return (
    <EditSetting
      name={row.name}
      owner={broker === undefined ? "all brokers" : `broker ${broker}`}
      value={now}
      override={overrideOf(row.about, broker)}
      inWords={wordsOf(row)}
      changeTo={(value) => (clusterId === undefined ? null : changeBrokerSetting(clusterId, broker, row.name, value))}
      onClose={onClose}
    >
      {row.about.documentation !== null && <p className={styles.documentation}>{row.about.documentation}</p>}
    </EditSetting>
  );
}
