import { useQuery } from "@tanstack/react-query";
import { useLocation, useNavigate } from "@tanstack/react-router";
import { Command } from "cmdk";
import { type ReactNode, useDeferredValue, useEffect, useRef, useState } from "react";
import { readSubjects, SCHEMAS_KEY } from "../api/schemas";
import type { GroupRow, Nodes, Paged, Topic } from "../api/types";
import { failureOf } from "../design/Pending";
import { useLive } from "../live/useLive";
import { ANONYMOUS, mayOnCluster, useSession } from "../session/session";
import { BY_PATH, manualLink } from "./manual";
import { ENTRIES, isOffered } from "./nav";
import styles from "./Palette.module.css";
import { chooseTheme, THEMES } from "./theme";

const FOUND_MAX = 8;
const STALE_MS = 10_000;

interface Target {
  name: string;
  keys?: ReactNode;
  open: () => void;
}

/**
 * The command palette, which navigates to pages, topics, schemas, groups and brokers. The server searches the cluster.
 */
export function Palette({ onClose, onHelp }: { onClose: () => void; onHelp: () => void }) {
  const [text, setText] = useState("");
  const [chosen, setChosen] = useState("");
  const [isEntered, setEntered] = useState(false);
  const q = useDeferredValue(text.trim());
  const navigate = useNavigate();
  const path = useLocation().pathname;
  const topics = useLive<Paged<Topic>>("topics", { q, limit: FOUND_MAX, offset: 0 });
  const groups = useLive<Paged<GroupRow>>("groups", { q, limit: FOUND_MAX, offset: 0 });
  const subjects = useQuery({
    queryKey: [...SCHEMAS_KEY, "list", false],
    queryFn: ({ signal }) => readSubjects(false, signal),
    staleTime: STALE_MS,
  });
  const session = useSession();
  const nodes = useLive<Nodes>("nodes", {}, { enabled: mayOnCluster(session, "DESCRIBE") });
  const fits = (name: string) => name.toLowerCase().includes(q.toLowerCase());
  const isSearching = q !== text.trim() || [topics, groups].some((found) => found.isPending || found.isEarlier);

  const isIncomplete = [topics, groups, subjects].some((found) => failureOf(found) !== null);
  const sections: Record<string, Target[]> = {
    Pages: ENTRIES.filter((entry) => fits(entry.name) && isOffered(entry, session)).map((entry) => ({
      name: entry.name,
      keys: (
        <span>
          <kbd>g</kbd> <kbd>{entry.key}</kbd>
        </span>
      ),
      open: () => void navigate({ to: entry.to }),
    })),
    Topics: (topics.data?.items ?? []).map(({ name }) => ({
      name,
      open: () => void navigate({ to: "/topics/$topic/records", params: { topic: name } }),
    })),
    Groups: (groups.data?.items ?? []).map(({ group }) => ({
      name: group,
      open: () => void navigate({ to: "/groups/$group", params: { group } }),
    })),
    Schemas: (subjects.data ?? [])
      .filter(({ subject }) => q !== "" && fits(subject))
      .slice(0, FOUND_MAX)
      .map(({ subject }) => ({
        name: subject,
        open: () => void navigate({ to: "/schemas/$subject", params: { subject } }),
      })),
    Brokers: Object.keys(nodes.data?.brokers ?? {})
      .filter((broker) => fits(`broker ${broker}`))
      .map((broker) => ({
        name: `Broker ${broker}`,
        open: () => void navigate({ to: "/brokers/$broker", params: { broker } }),
      })),
    More: [
      ...(session.user == null || session.user === ANONYMOUS
        ? []
        : [{ name: "Account", open: () => void navigate({ to: "/account" }) }]),
      { name: "Manual", open: () => location.assign(manualLink(BY_PATH, path)) },
      { name: "Help and keyboard shortcuts", open: onHelp },
    ].filter(({ name }) => fits(name)),
    Theme: THEMES.filter((theme) => fits(`theme ${theme}`)).map((theme) => ({
      name: `Theme: ${theme}`,
      open: () => chooseTheme(theme),
    })),
  };
  const targets = new Map<string, Target>(
    Object.entries(sections).flatMap(([section, found]) =>
      found.map((target) => [`${section} ${target.name}`, target] as const),
    ),
  );
  // The selected item may no longer be in the results, which arrive after the input.
  const marked = targets.has(chosen) ? chosen : (targets.keys().next().value ?? "");

  const open = (value: string) => {
    onClose();
    targets.get(value)?.open();
  };
  const openMarked = useRef(() => {});
  useEffect(() => {
    openMarked.current = () => marked !== "" && open(marked);
  });
  useEffect(() => {
    if (!isEntered || isSearching) return;
    setEntered(false);
    openMarked.current();
  }, [isEntered, isSearching]);

  return (
    <Command.Dialog
      open
      onOpenChange={(isOpen) => !isOpen && onClose()}
      label="Go to"
      shouldFilter={false}
      value={marked}
      // While the user types, the list still shows the previous results, so its selection is ignored.
      onValueChange={(value) => !isSearching && setChosen(value)}
      overlayClassName={styles.veil}
      contentClassName={styles.palette}
      aria-describedby={undefined}
      onKeyDown={(event) => {
        // Enter immediately after typing waits for the results of the current input.
        if (event.key !== "Enter" || !isSearching) return;
        event.preventDefault();
        setEntered(true);
      }}
    >
      <Command.Input
        value={text}
        onValueChange={(typed) => {
          setText(typed);
          setChosen("");
          setEntered(false);
        }}
        placeholder="Search pages, topics, schemas, groups and brokers"
        className={styles.input}
      />
      <Command.List className={styles.list}>
        {isIncomplete && <p className={styles.empty}>Some results could not be loaded.</p>}
        {targets.size === 0 && !isSearching && !isIncomplete && (
          <p className={styles.empty}>No results for {`“${q}”`}</p>
        )}
        {Object.entries(sections)
          .filter(([, found]) => found.length > 0)
          .map(([section, found]) => (
            <Command.Group key={section} heading={section}>
              {found.map(({ name, keys }) => (
                <Command.Item key={name} value={`${section} ${name}`} onSelect={() => open(`${section} ${name}`)}>
                  {name}
                  {keys}
                </Command.Item>
              ))}
            </Command.Group>
          ))}
      </Command.List>
    </Command.Dialog>
  );
}
