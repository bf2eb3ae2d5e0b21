import { useBlocker } from "@tanstack/react-router";

export const DISCARD_TEXT = "Discard the text that you entered?";

/**
 * Prompts before navigation or a reload discards something. Replacing the URL, as a search box does, discards nothing.
 *
 * @param question null while there is nothing to lose
 * @param isOwn whether the component itself causes a navigation to that path, or handles it
 */
export function useUnsaved(question: string | null, isOwn: (isSamePath: boolean) => boolean = () => false): void {
  useBlocker({
    disabled: question === null,
    shouldBlockFn: ({ action, current, next }) =>
      action !== "REPLACE" &&
      !(action === "PUSH" && isOwn(current.pathname === next.pathname)) &&
      !confirm(question ?? ""),
  });
}
