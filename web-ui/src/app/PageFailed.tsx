import type { ErrorComponentProps } from "@tanstack/react-router";
import { Button } from "../design/Controls";
import { Empty } from "../design/Panel";

/** Replaces a failed page, so that the rest of the dashboard stays usable. */
export function PageFailed({ error }: ErrorComponentProps) {
  return (
    <div role="alert">
      <Empty title="This page could not be displayed">
        <p>{error instanceof Error ? error.message : String(error)}</p>
        <Button onClick={() => window.location.reload()}>Reload</Button>
      </Empty>
    </div>
  );
}
