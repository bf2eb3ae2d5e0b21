import { useQueryClient } from "@tanstack/react-query";
import { type FormEvent, useState } from "react";
import { Refused, UNAUTHORIZED } from "../api/http";
import { Button, Field } from "../design/Controls";
import { useFeeds } from "../live/useLive";
import { linkedAddress, rememberAddress, openIdAddress, type Session, signIn, signInWord } from "./session";
import styles from "./SignIn.module.css";

function reason(failure: unknown): string {
  if (!(failure instanceof Refused)) return "The gateway is not responding. Try again.";
  return failure.problem.status === UNAUTHORIZED ? "Incorrect user name or password." : failure.problem.detail;
}

/**
 * Replaces the dashboard until a user has signed in.
 * @param lastUser the user whose session has expired in this tab, if any
 */
export function SignIn({ session, lastUser }: { session: Session; lastUser: string | null }) {
  const cache = useQueryClient();
  const { connection } = useFeeds();
  const [problem, setProblem] = useState<string | null>(
    signInWord === "refused"
      ? "The identity provider denied the sign-in. Try again, or contact your administrator."
      : null,
  );
  const [isSending, setSending] = useState(false);
  const submit = async (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const form = new FormData(event.currentTarget);
    setSending(true);
    try {
      await signIn(String(form.get("username")), String(form.get("password")));
      // Another user gets a new page, because the cached data and the drafts are not theirs.
      if (form.get("username") !== lastUser) return location.replace(linkedAddress());
      connection.retryNow();
      await cache.invalidateQueries();
      setSending(false);
    } catch (failure) {
      setProblem(reason(failure));
      setSending(false);
    }
  };
  return (
    <main className={styles.page}>
      <form className={styles.form} onSubmit={(event) => void submit(event)}>
        <h1>Sign in to Taffrail</h1>
        {lastUser !== null && <p>Your session has ended. Sign in again to continue where you were.</p>}
        {problem !== null && (
          <p role="alert" className={styles.problem}>
            {problem}
          </p>
        )}
        <Field label="User">
          <input name="username" defaultValue={lastUser ?? ""} autoComplete="username" required spellCheck={false} />
        </Field>
        <Field label="Password">
          <input name="password" type="password" autoComplete="current-password" required />
        </Field>
        <Button type="submit" look="primary" isBusy={isSending}>
          {isSending ? "Signing in …" : "Sign in"}
        </Button>
        {session.hasOpenId && (
          <a href={openIdAddress()} onClick={rememberAddress} className={styles.other}>
            Sign in with your organization
          </a>
        )}
      </form>
    </main>
  );
}
