import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { ACCESS_REFRESH_MS, changeOwnPassword, keysOfUser } from "../../api/access";
import { Confirm } from "../../design/Confirm";
import { Button, Field } from "../../design/Controls";
import { Empty, Loading, PageHead } from "../../design/Panel";
import { failureOf, Pending } from "../../design/Pending";
import { ANONYMOUS, useSession } from "../../session/session";
import { ApiKeys } from "./ApiKeys";
import { Quotas } from "./Quotas";
import styles from "./Security.module.css";

/** The alias of this cluster's id. */
const CLUSTER = "local";

function ChangePassword({ onClose }: { onClose: () => void }) {
  const [current, setCurrent] = useState("");
  const [password, setPassword] = useState("");
  const [repeated, setRepeated] = useState("");
  const isComplete = current !== "" && password !== "" && repeated === password;
  return (
    <Confirm
      title="Change your password"
      fieldNames={{ current_password: "Current password" }}
      onClose={onClose}
      action="Change password"
      change={
        isComplete
          ? changeOwnPassword(CLUSTER, current, password)
          : "Enter the current password, and the new one twice."
      }
      isSecret
      onDone={() => location.reload()}
    >
      <p>
        This ends your sessions and revokes the API keys that you created with the current password. If you use single
        sign-on, change your password at the identity provider instead.
      </p>
      <Field label="Current password">
        <input
          type="password"
          value={current}
          onChange={(event) => setCurrent(event.target.value)}
          autoComplete="current-password"
        />
      </Field>
      <Field label="New password">
        <input
          type="password"
          value={password}
          onChange={(event) => setPassword(event.target.value)}
          autoComplete="new-password"
        />
      </Field>
      <Field
        label="Repeat the new password"
        hint={repeated === "" || repeated === password ? undefined : "The passwords do not match"}
      >
        <input
          type="password"
          value={repeated}
          onChange={(event) => setRepeated(event.target.value)}
          autoComplete="new-password"
        />
      </Field>
    </Confirm>
  );
}

function OwnAccount({ user }: { user: string }) {
  const [isChanging, setChanging] = useState(false);
  const keys = useQuery({
    queryKey: ["access", "keys", user],
    queryFn: () => keysOfUser(CLUSTER, user),
    refetchInterval: ACCESS_REFRESH_MS,
  });
  return (
    <>
      <PageHead title="Account" actions={<Button onClick={() => setChanging(true)}>Change password</Button>}>
        Signed in as {user}
      </PageHead>
      <div className={styles.page}>
        {keys.data === undefined || failureOf(keys) !== null ? (
          <Pending of={keys} rows={3} />
        ) : (
          <ApiKeys user={user} keys={keys.data} clusterId={CLUSTER} mayChange />
        )}
        <Quotas clusterId={CLUSTER} owner={user} mayChange={false} />
      </div>
      {isChanging && <ChangePassword onClose={() => setChanging(false)} />}
    </>
  );
}

/** The user's own password and API keys. It requires no permission. */
export function Account() {
  const { user, clusterId } = useSession();
  if (user != null && user !== ANONYMOUS) return <OwnAccount user={user} />;
  if (user == null && clusterId == null) return <Loading rows={3} />;
  return (
    <>
      <PageHead title="Account" />
      <Empty title="You are not signed in" />
    </>
  );
}
