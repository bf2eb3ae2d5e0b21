import { type ReactNode, useState } from "react";
import type { RequestFields } from "../../api/webhooks";
import { Field, Select, TextField } from "../../design/Controls";
import { readHeaders } from "./headerLines";

/**
 * The fields for the URL and the headers of a webhook or target. Stored values are secret, so they are kept or replaced together.
 * @returns `change` is null while a field is missing or invalid
 */
export function useRequestFields(
  urlHint: string,
  current?: { url: string | null; header_names: string[] },
): { change: RequestFields | null; fields: ReactNode } {
  const [names] = useState(current?.header_names ?? []);
  const [url, setUrl] = useState(current?.url ?? "");
  const [choice, setChoice] = useState<"keep" | "replace" | "remove">(names.length > 0 ? "keep" : "replace");
  const [lines, setLines] = useState("");
  const { headers, problem: syntax } = readHeaders(choice === "replace" ? lines : "");
  const isEmpty = Object.keys(headers).length === 0;
  const problem =
    syntax ?? (choice === "replace" && names.length > 0 && isEmpty ? "Enter all headers, each with its value" : null);
  return {
    change: url === "" || problem !== null ? null : { url, ...((choice === "remove" || !isEmpty) && { headers }) },
    fields: (
      <>
        <TextField
          label="URL"
          hint={urlHint}
          placeholder="https://example.com/orders"
          value={url}
          onChange={(text) => setUrl(text.trim())}
        />
        {names.length > 0 && (
          <Field label="Stored headers" hint="If you change the URL's scheme, host or port, replace or remove them">
            <Select
              label="Stored headers"
              value={choice}
              options={[
                { value: "keep", name: `Keep ${names.join(", ")}` },
                { value: "replace", name: "Replace all" },
                { value: "remove", name: "Remove all" },
              ]}
              onChange={setChoice}
            />
          </Field>
        )}
        {choice === "replace" && (
          <Field label="Headers" hint={problem ?? "Optional, one per line. The values are never shown again"}>
            <textarea
              rows={2}
              value={lines}
              placeholder="Authorization: Bearer TOKEN"
              aria-invalid={syntax !== null}
              onChange={(event) => setLines(event.target.value)}
              spellCheck={false}
              autoComplete="off"
            />
          </Field>
        )}
      </>
    ),
  };
}
