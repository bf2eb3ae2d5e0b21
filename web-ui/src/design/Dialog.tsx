import { useRouter } from "@tanstack/react-router";
import { Dialog as Radix } from "radix-ui";
import { type ReactNode, useEffect, useRef } from "react";
import styles from "./Dialog.module.css";

/**
 * @param isRead whether it is mostly text, in which case focus starts at the top instead of at the first control
 * @param isKept whether it stays open after a click beside it, which would discard typed text or a secret
 */
export function Dialog(props: {
  title: string;
  open: boolean;
  onClose: () => void;
  children: ReactNode;
  /** Stays in view while the content scrolls. */
  notice?: ReactNode;
  footer?: ReactNode;
  wide?: boolean;
  isRead?: boolean;
  isKept?: boolean;
}) {
  const opener = useRef<Element | null>(null);
  const onOpenAutoFocus = (event: Event) => {
    opener.current = document.activeElement;
    if (props.isRead !== true) return;
    event.preventDefault();
    (event.currentTarget as HTMLElement).focus();
  };
  const onCloseAutoFocus = (event: Event) => {
    event.preventDefault();
    if (opener.current instanceof HTMLElement) opener.current.focus();
  };
  return (
    <Radix.Root open={props.open} onOpenChange={(open) => !open && props.onClose()}>
      <Radix.Portal>
        <Radix.Overlay className={styles.veil} />
        <Radix.Content
          className={`${styles.dialog} ${props.wide === true ? styles.wide : ""}`}
          aria-describedby={undefined}
          onOpenAutoFocus={onOpenAutoFocus}
          onCloseAutoFocus={onCloseAutoFocus}
          onInteractOutside={(event) => props.isKept === true && event.preventDefault()}
        >
          <Radix.Title className={styles.title}>{props.title}</Radix.Title>
          <div className={styles.body}>{props.children}</div>
          {props.notice && <div className={styles.notice}>{props.notice}</div>}
          {props.footer !== undefined && <div className={styles.footer}>{props.footer}</div>}
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
}

/**
 * Closes a dialog when the user navigates, because the page behind it may then show another resource. Replacing the URL,
 * as a search box does, is not navigation.
 *
 * @returns whether that has happened
 */
export function useClosedByNavigation(onClose: () => void): () => boolean {
  const { history } = useRouter();
  const close = useRef(onClose);
  const hasLeft = useRef(false);
  useEffect(() => {
    close.current = onClose;
  });
  useEffect(
    () =>
      history.subscribe(({ action }) => {
        if (action.type === "REPLACE") return;
        hasLeft.current = true;
        close.current();
      }),
    [history],
  );
  return () => hasLeft.current;
}
