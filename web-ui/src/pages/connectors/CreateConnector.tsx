import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { type ConnectCluster, createConnector, readPlugins } from "../../api/connectors";
import { Confirm } from "../../design/Confirm";
import { Field, Select } from "../../design/Controls";
import { Failure } from "../../design/Pending";
import { readConnectorSettings } from "./connectorSettings";

export function CreateConnector({
  cluster,
  onClose,
  onDone,
}: {
  cluster: ConnectCluster;
  onClose: () => void;
  onDone: (connector: string) => void;
}) {
  const [typedName, setName] = useState("");
  const [chosenPlugin, setPlugin] = useState("");
  const [text, setText] = useState("");
  const plugins = useQuery({
    queryKey: ["plugins", cluster.id],
    queryFn: ({ signal }) => readPlugins(cluster.id, signal),
    gcTime: 0,
    retry: false,
  });
  const { settings, problem } = readConnectorSettings(text);
  // A pasted definition brings its own name and class.
  const name = typedName.trim() || (settings.name ?? "");
  const pastedPlugin = settings["connector.class"];
  const plugin = pastedPlugin ?? chosenPlugin;
  const installed = (plugins.data ?? []).map((each) => ({
    value: each.name,
    name: `${each.name.slice(each.name.lastIndexOf(".") + 1)} (${each.type})`,
  }));
  return (
    <Confirm
      title={`Create a connector on ${cluster.address}`}
      onClose={onClose}
      action="Create connector"
      wide
      isSecret
      change={
        name !== "" && plugin !== "" && problem === null
          ? createConnector(cluster.id, name, { ...settings, name, "connector.class": plugin })
          : (problem ?? "Enter a name, and select a plugin.")
      }
      onDone={() => onDone(name)}
    >
      <Field label="Name">
        <input
          value={typedName}
          placeholder={settings.name}
          onChange={(event) => setName(event.target.value)}
          spellCheck={false}
          autoComplete="off"
        />
      </Field>
      <Field
        label="Class"
        hint={
          pastedPlugin === undefined
            ? "The connectors that are installed on the workers"
            : "Set by connector.class in the settings"
        }
      >
        <Select
          label="Class"
          value={plugin}
          options={
            pastedPlugin === undefined
              ? [{ value: "", name: "Select a class" }, ...installed]
              : [{ value: plugin, name: plugin }]
          }
          onChange={setPlugin}
        />
      </Field>
      <Failure of={plugins} title="The installed connectors could not be loaded" />
      <Field
        label="Settings"
        hint={
          problem ?? "One name=value per line, or the connector's JSON definition. The worker validates them first."
        }
      >
        <textarea
          rows={8}
          value={text}
          placeholder={"topics=orders\ntasks.max=1"}
          aria-invalid={problem !== null}
          onChange={(event) => setText(event.target.value)}
          spellCheck={false}
        />
      </Field>
    </Confirm>
  );
}
