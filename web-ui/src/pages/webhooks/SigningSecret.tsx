import { useState } from "react";
import { rotateSigningSecret } from "../../api/webhooks";
import { Confirm } from "../../design/Confirm";
import { Button, Code, Field, Select } from "../../design/Controls";
import { Dialog } from "../../design/Dialog";
import { OVERLAPS } from "../inbound/overlaps";

export function SigningSecret({ name, secret, onClose }: { name: string; secret: string; onClose: () => void }) {
  return (
    <Dialog
      title={`Signing secret of ${name}`}
      open
      holds="secret"
      onClose={onClose}
      footer={<Button onClick={onClose}>Close</Button>}
    >
      <p>
        Copy the secret now. It cannot be shown again. Your endpoint uses it to verify the signature of each request.
      </p>
      <Code text={secret} label="Signing secret" />
      <p className="soft">To replace it, select Rotate secret in the Actions menu.</p>
    </Dialog>
  );
}

interface RotateProps {
  /** A webhook or a target. */
  of: { name: string; path: string };
  onClose: () => void;
  onDone: (secret: string) => void;
}

export function RotateSecret({ of: { name, path }, onClose, onDone }: RotateProps) {
  const [overlapMs, setOverlapMs] = useState("86400000");
  return (
    <Confirm
      title={`Rotate the secret of ${name}?`}
      onClose={onClose}
      action="Rotate secret"
      change={rotateSigningSecret(path, Number(overlapMs))}
      onDone={(response) => onDone((response as { secret: string }).secret)}
    >
      <Field label="Also sign with the old secret" hint="The receiver must have the new one before this ends">
        <Select label="Also sign with the old secret" value={overlapMs} options={OVERLAPS} onChange={setOverlapMs} />
      </Field>
    </Confirm>
  );
}
