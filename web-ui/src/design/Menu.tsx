import { DropdownMenu } from "radix-ui";
import { Fragment, useRef } from "react";
import { Button } from "./Controls";
import styles from "./Menu.module.css";

export interface MenuItem {
  name: string;
  hint?: string;
  /** A heading above consecutive items with the same group. */
  group?: string;
  isDanger?: boolean;
  onSelect: () => void;
}

/** A button that opens a list of actions. Items that are `false` are not offered. */
export function Menu({
  label,
  items,
  disabledBecause = null,
}: {
  label: string;
  items: (MenuItem | false)[];
  disabledBecause?: string | false | null;
}) {
  const chosen = useRef<MenuItem | null>(null);
  const offered = items.filter((item) => item !== false);
  if (offered.length === 0) return null;
  // The action waits until the menu has closed, so that a dialog returns the focus to the button.
  const runChosen = () => {
    chosen.current?.onSelect();
    chosen.current = null;
  };
  return (
    <DropdownMenu.Root modal={false}>
      <DropdownMenu.Trigger asChild disabled={typeof disabledBecause === "string"}>
        <Button disabledBecause={disabledBecause}>
          {label}
          <svg width="10" height="10" viewBox="0 0 10 10" aria-hidden="true">
            <path d="m1 3 4 4 4-4" fill="none" stroke="currentColor" strokeWidth="1.5" />
          </svg>
        </Button>
      </DropdownMenu.Trigger>
      <DropdownMenu.Content
        className={styles.menu}
        align="end"
        sideOffset={4}
        collisionPadding={8}
        onCloseAutoFocus={runChosen}
      >
        {offered.map((item, index) => (
          <Fragment key={item.name}>
            {item.group !== offered[index - 1]?.group && (
              <DropdownMenu.Label data-heading>{item.group}</DropdownMenu.Label>
            )}
            <DropdownMenu.Item
              title={item.hint}
              data-danger={item.isDanger}
              onSelect={() => {
                chosen.current = item;
              }}
            >
              {item.name}
            </DropdownMenu.Item>
          </Fragment>
        ))}
      </DropdownMenu.Content>
    </DropdownMenu.Root>
  );
}
