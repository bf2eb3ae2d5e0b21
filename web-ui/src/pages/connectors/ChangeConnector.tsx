import { useState } from "react";
import { configureConnector } from "../../api/connectors";
import { Confirm, UNCHANGED } from "../../design/Confirm";
import { Field } from "../../design/Controls";
import { readConnectorSettings } from "./connectorSettings";

interface ChangeConnectorProps {
  cluster: number;
  connector: string;
  config: Record<string, string>;
  onClose: () => void;
}

export function ChangeConnector({ cluster, connector, config, onClose }: ChangeConnectorProps) {
  // JSON keeps the line breaks and surrounding spaces of values.
  const [shown] = useState(JSON.stringify(config, null, 2));
  const [text, setText] = useState(shown);
  const { settings, problem } = readConnectorSettings(text);
  return (
    <Confirm
      title={`Change the connector ${connector}`}
      onClose={onClose}
      action="Save"
      wide
      isSecret
      change={problem ?? (text === shown ? UNCHANGED : configureConnector(cluster, connector, settings))}
      mismatch={() =>
        JSON.stringify(config, null, 2) === shown
          ? null
          : "Its settings were changed meanwhile. Close this dialog, and open it again."
      }
    >
      <Field
        label="Settings"
        hint={
          problem ?? "A value with (hidden) is kept unless you replace it. The worker validates the settings first."
        }
      >
        <textarea
          rows={12}
          value={text}
          aria-invalid={problem !== null}
          onChange={(event) => setText(event.target.value)}
          spellCheck={false}
        />
      </Field>
    </Confirm>
  );
}
