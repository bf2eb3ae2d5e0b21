import { changeEndpoint, type InboundEndpoint } from "../../api/inbound";
import { Confirm, UNCHANGED } from "../../design/Confirm";
import { useEditedSettings } from "../topics/useEditedSettings";

const NOT_SETTINGS =
  "topic name url path sender secret secret_count creator state problem warning retry_window_ms".split(" ");

/** The other fields of an endpoint are its settings, which depend on its sender. */
const settingsOf = (endpoint: InboundEndpoint): Record<string, string> =>
  Object.fromEntries(
    Object.entries(endpoint)
      .filter(([name, value]) => !NOT_SETTINGS.includes(name) && value !== null)
      .map(([name, value]) => [name, String(value)]),
  );

export function ChangeEndpoint({ endpoint, onClose }: { endpoint: InboundEndpoint; onClose: () => void }) {
  const { changes, field } = useEditedSettings(settingsOf(endpoint));
  const request = () => {
    if (changes === null) return "Correct the marked field.";
    // Saving a blocked endpoint makes the user its creator, which can unblock it.
    return Object.keys(changes).length === 0 && endpoint.state === "active"
      ? UNCHANGED
      : changeEndpoint(endpoint, changes);
  };
  return (
    <Confirm
      title={`Change the endpoint ${endpoint.name}`}
      onClose={onClose}
      action="Save"
      change={request()}
      mismatch={({ targets }) => (targets[0]?.revision == null ? "The endpoint was deleted. Reload the page." : null)}
    >
      <p>Its URL stays the same. It then writes with your permissions.</p>
      {field}
    </Confirm>
  );
}
