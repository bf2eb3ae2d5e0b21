import { send } from "./http";

export interface Produced {
  partition: number;
  offset: number;
  timestamp: string;
}

/** A request as it is sent, and as the page shows it. */
export interface ProduceRequest {
  /** Below the gateway's address, with its query. */
  path: string;
  headers: Record<string, string>;
  body: string;
}

export async function produce({ path, headers, body }: ProduceRequest): Promise<Produced> {
  // A browser would name its own type for a text, and a type of CloudEvents or lines is read as such.
  const response = await send<Produced & { results?: Produced[] }>("POST", path, new File([body], "record"), undefined, headers);
  return response.results?.[0] ?? response;
}

/** A header has bytes of Latin-1 only, and a key any. */
export function keyHeader(key: string): Record<string, string> {
  return key === "" ? {} : { "Kafka-Key-Base64": btoa(String.fromCharCode(...new TextEncoder().encode(key))) };
}
