import { useRouter } from "@tanstack/react-router";
import { Dialog as Radix } from "radix-ui";
import { type KeyboardEvent, type ReactNode, useEffect, useRef, useState } from "react";
import styles from "./Dialog.module.css";
import { DISCARD_TEXT, useUnsaved } from "./useUnsaved";

const QUESTIONS = {
  text: DISCARD_TEXT,
  secret: "The secret cannot be shown again. Close it?",
  import: "The import is incomplete, and cannot be continued later. Close it?",
  nothing: null,
};
const TYPED = "textarea, input:not([type=checkbox], [type=radio], [type=file], [type=search])";

/** Enter in a field, or Ctrl+Enter in a text area. A form handles its own. */
function isSubmission(event: KeyboardEvent<HTMLElement>): boolean {
  const field = event.target as HTMLElement;
  if (event.key !== "Enter" || event.repeat || event.defaultPrevented || event.nativeEvent.isComposing) return false;
  if (!field.matches(TYPED) || field.closest("form") !== null) return false;
  return !(field instanceof HTMLTextAreaElement) || event.ctrlKey || event.metaKey;
}

/**
 * @param isRead whether it is mostly text, in which case focus starts at the top instead of at the first control
 * @param holds what closing it would lose; by default "text" once the user has typed. Escape and navigation then prompt
 *   first. A click beside it closes only a dialog that holds nothing and has no buttons.
 * @param isBusy whether a request is running that cannot be stopped, so that the dialog must stay for its result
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
  holds?: keyof typeof QUESTIONS | undefined;
  isBusy?: boolean;
  /** Called for Enter in a field. */
  onSubmit?: () => void;
}) {
  const [hasTyped, setTyped] = useState(false);
  const { isBusy = false, holds = hasTyped ? "text" : "nothing" } = props;
  const question = isBusy ? "A request is running. Leave without its result?" : QUESTIONS[holds];
  // A request that has succeeded can open its result while the dialog is still there.
  useUnsaved(props.open ? question : null, (isSamePath) => isSamePath || isBusy);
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
          onInteractOutside={(event) => (question !== null || props.footer !== undefined) && event.preventDefault()}
          onEscapeKeyDown={(event) => (isBusy || (question !== null && !confirm(question))) && event.preventDefault()}
          onInput={(event) => (event.target as HTMLElement).matches(TYPED) && setTyped(true)}
          onKeyDown={(event) => {
            if (!isSubmission(event)) return;
            event.preventDefault();
            props.onSubmit?.();
          }}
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
