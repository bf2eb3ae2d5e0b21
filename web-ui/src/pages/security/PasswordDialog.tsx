import { useState } from "react";
import { addUser, setPassword } from "../../api/access";
import { Confirm } from "../../design/Confirm";
import { Field } from "../../design/Controls";

/**
 * @param user the user whose password is changed; if omitted, a new user is created
 */
export function PasswordDialog({
  clusterId,
  user = "",
  hasPassword = false,
  onClose,
}: {
  clusterId: string;
  user?: string;
  hasPassword?: boolean;
  onClose: () => void;
}) {
  const [name, setName] = useState(user);
  const [password, setTyped] = useState("");
  const isNew = user === "";
  return (
    <Confirm
      title={isNew ? "Add a user" : `New password for ${user}`}
      onClose={onClose}
      action={isNew ? "Add user" : "Set password"}
      change={
        name !== "" && password !== ""
          ? (isNew ? addUser : setPassword)(clusterId, name, password)
          : "Enter a name and a password."
      }
      mismatch={({ targets: [now] }) =>
        now?.exists === hasPassword
          ? null
          : hasPassword
            ? `The password of ${name} was deleted. Reload the page.`
            : `User ${name} already exists. To replace the password, reload the page and select the user.`
      }
      isSecret
    >
      {isNew && (
        <Field label="User" hint="The name for SASL authentication and for signing in to the dashboard">
          <input
            value={name}
            onChange={(event) => setName(event.target.value.trim())}
            spellCheck={false}
            autoComplete="off"
          />
        </Field>
      )}
      <Field
        label="Password"
        hint={
          isNew
            ? "The password cannot be retrieved later"
            : "Connections, sessions and API keys that were derived from the old password are revoked"
        }
      >
        <input
          type="password"
          value={password}
          onChange={(event) => setTyped(event.target.value)}
          autoComplete="new-password"
        />
      </Field>
    </Confirm>
  );
}
