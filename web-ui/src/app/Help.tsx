import { Dialog } from "../design/Dialog";
import { ENTRIES, MODIFIER } from "./nav";
import styles from "./Help.module.css";

const KEYS: [string[], string][] = [
  [[MODIFIER, "K"], "Open any page, topic or group"],
  [["/"], "Search on this page"],
  [["?"], "Show this help"],
  [["Esc"], "Close, or clear the search"],
];

export function Help({ onClose }: { onClose: () => void }) {
  return (
    <Dialog title="Keyboard shortcuts and symbols" open onClose={onClose}>
      <dl className={styles.keys}>
        {KEYS.map(([keys, meaning]) => (
          <div key={meaning}>
            <dt>
              {keys.map((key) => (
                <kbd key={key}>{key}</kbd>
              ))}
            </dt>
            <dd>{meaning}</dd>
          </div>
        ))}
        {ENTRIES.map((entry) => (
          <div key={entry.to}>
            <dt>
              <kbd>g</kbd>
              <kbd>{entry.key}</kbd>
            </dt>
            <dd>{entry.name}</dd>
          </div>
        ))}
      </dl>
      <p className="soft">
        A circle means healthy, a triangle a warning, a square a problem, and a ring inactive. The indicator at the top
        shows the age of the data. Without a WebSocket connection, the page polls every 2 s. The URL of a page includes
        your filters, so you can share it.
      </p>
    </Dialog>
  );
}
