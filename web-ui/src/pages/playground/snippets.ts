// The same request in three languages. Each snippet is a complete program.
import { keyHeader, type ProduceRequest } from "../../api/produce";
import { curlData, shellCommand, shellWord, taffrail } from "../../format/shell";
import { FITS_A_HEADER } from "./draft";

export const LANGUAGES = ["curl", "javascript", "python"] as const;
export type Language = (typeof LANGUAGES)[number];
export const LANGUAGE_NAMES: Record<Language, string> = { curl: "curl", javascript: "JavaScript", python: "Python" };

export interface Produce {
  origin: string;
  topic: string;
  key: string;
  value: string;
}

/** JSON strings are valid in JavaScript, and in Python except for unpaired surrogates. */
const quoted = (text: string) => JSON.stringify(text);

/** The `taffrail` command that produces the record. */
export function cliSnippet({ topic, key, value }: Omit<Produce, "origin">): string {
  return taffrail("produce", [topic, value], { "-k": key === "" ? null : key });
}

/**
 * @param path another endpoint that accepts records in the same way
 */
export function produceSnippet(
  language: Language,
  { origin, topic, key, value }: Produce,
  path = `/topics/${encodeURIComponent(topic)}/records`,
): string {
  return requestSnippet(language, origin, {
    path,
    headers: FITS_A_HEADER.test(key) ? { "Kafka-Key": key } : keyHeader(key),
    body: value,
  });
}

/** The maximum length of one argument on a shell command line. */
const WORD_BYTES_MAX = 100_000;

export function requestSnippet(language: Language, origin: string, { path, headers, body }: ProduceRequest): string {
  const url = origin + path;
  const named = Object.entries(headers);
  const asObject = (between: string) =>
    `{ ${named.map(([name, value]) => `${quoted(name)}: ${quoted(value)}`).join(between)} }`;
  switch (language) {
    case "curl": {
      const options = named.map(([name, value]) => `-H ${shellWord(`${name}: ${value}`)}`);
      if (body.length > WORD_BYTES_MAX)
        return [`curl --data-binary @-`, ...options, `${shellWord(url)} <<'END'`].join(" \\\n  ") + `\n${body}\nEND`;
      return [shellCommand("curl", ...curlData(body)), ...options, shellWord(url)].join(" \\\n  ");
    }
    case "javascript":
      return [
        `const response = await fetch(${quoted(url)}, {`,
        `  method: "POST",`,
        ...(named.length === 0 ? [] : [`  headers: ${asObject(", ")},`]),
        `  body: ${quoted(body)},`,
        `});`,
        `console.log(await response.json());`,
      ].join("\n");
    case "python":
      return [
        `import json, urllib.request`,
        ``,
        `request = urllib.request.Request(`,
        `    ${quoted(url)},`,
        `    data=${quoted(body)}.encode(),`,
        ...(named.length === 0 ? [] : [`    headers=${asObject(", ").replace(/^\{ | \}$/g, (edge) => edge.trim())},`]),
        `    method="POST",`,
        `)`,
        `print(json.load(urllib.request.urlopen(request)))`,
      ].join("\n");
  }
}

export function consumeSnippet(language: Language, origin: string, topic: string): string {
  const path = `/topics/${encodeURIComponent(topic)}`;
  switch (language) {
    case "curl":
      return `curl -N ${shellWord(`${origin}${path}/sse?from=-10`)}`;
    case "javascript":
      return [
        `const socket = new WebSocket(${quoted(`${origin.replace(/^http/, "ws")}${path}/ws?from=-10`)});`,
        `socket.onmessage = (event) => {`,
        `  const frame = JSON.parse(event.data);`,
        `  if (frame.type === "record") console.log(frame.partition, frame.offset, frame.value);`,
        `};`,
      ].join("\n");
    case "python":
      return [
        `import json, urllib.request`,
        ``,
        `with urllib.request.urlopen(${quoted(`${origin}${path}/sse?from=-10`)}) as stream:`,
        `    for line in stream:`,
        `        if line.startswith(b"data: {\\"topic\\""):`,
        `            record = json.loads(line[6:])`,
        `            print(record["partition"], record["offset"], record["value"])`,
      ].join("\n");
  }
}
