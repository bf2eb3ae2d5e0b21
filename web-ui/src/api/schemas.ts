// The schema registry, through the API that serializers use too.
import type { Change } from "./change";
import { getJson, send } from "./http";

export const LANGUAGES = ["AVRO", "JSON", "PROTOBUF"] as const;
export type Language = (typeof LANGUAGES)[number];

export const LANGUAGE_NAMES: Record<Language, string> = { AVRO: "Avro", JSON: "JSON Schema", PROTOBUF: "Protobuf" };

export const LEVELS = ["BACKWARD", "BACKWARD_TRANSITIVE", "FORWARD", "FORWARD_TRANSITIVE", "FULL", "FULL_TRANSITIVE", "NONE"] as const;
export type Level = (typeof LEVELS)[number];

export interface Reference {
  name: string;
  subject: string;
  version: number;
}

/** A subject in a list, with its latest version. */
export interface SubjectRow {
  subject: string;
  version: number;
  id: number;
  schemaType: Language;
  /** What is in force for it. */
  compatibility: Level;
  hasOwnCompatibility: boolean;
  deleted: boolean;
}

export interface SchemaVersion {
  subject: string;
  version: number;
  id: number;
  /** Left out for Avro. */
  schemaType?: Language;
  schema: string;
  references?: Reference[];
  /** When it was registered. */
  ts?: number;
  deleted?: boolean;
}

/** All of one subject; without versions when it is not registered yet. */
export interface Subject {
  name: string;
  /** The oldest first, also the deleted ones. */
  versions: SchemaVersion[];
  compatibility: Level;
  hasOwnCompatibility: boolean;
  /** New schemas need READWRITE. */
  mode: string;
}

/** A schema that is not registered yet. */
export interface Draft {
  schema: string;
  schemaType: Language;
  references: Reference[];
}

export interface Suggestion {
  topic: string;
  schemaType: Language;
  schema: string;
  records: number;
  /** What it is not sure of. */
  notes: string[];
}

/** The key of everything that a change of the registry may change. */
export const SCHEMAS_KEY = ["schemas"];

export const languageOf = (version: Pick<SchemaVersion, "schemaType">): Language => version.schemaType ?? "AVRO";

const pathOf = (subject: string) => `/subjects/${encodeURIComponent(subject)}`;
const configOf = (subject: string) => `/config/${encodeURIComponent(subject)}`;
const prefixed = (subject: string) => `deleted=true&subjectPrefix=${encodeURIComponent(subject)}`;

export const readSubjects = (hasDeleted: boolean, signal?: AbortSignal): Promise<SubjectRow[]> => getJson(`/subjects?verbose=true&deleted=${hasDeleted}`, signal);

export async function readSubject(name: string, signal?: AbortSignal): Promise<Subject> {
  const [versions, rows, config, { mode }] = await Promise.all([
    getJson<SchemaVersion[]>(`/schemas?${prefixed(name)}`, signal),
    getJson<SubjectRow[]>(`/subjects?verbose=true&${prefixed(name)}`, signal),
    getJson<{ compatibilityLevel: Level }>(`${configOf(name)}?defaultToGlobal=true`, signal),
    getJson<{ mode: string }>(`/mode/${encodeURIComponent(name)}?defaultToGlobal=true`, signal),
  ]);
  return {
    name,
    versions: versions.filter((version) => version.subject === name),
    compatibility: config.compatibilityLevel,
    hasOwnCompatibility: rows.find((row) => row.subject === name)?.hasOwnCompatibility === true,
    mode,
  };
}

/** The subjects of a topic's keys and values, by their usual names. */
export async function subjectsOfTopic(topic: string, signal?: AbortSignal): Promise<SubjectRow[]> {
  const rows = await getJson<SubjectRow[]>(`/subjects?verbose=true&subjectPrefix=${encodeURIComponent(topic)}`, signal);
  return rows.filter((row) => placeOf(row.subject)?.topic === topic);
}

/** The versions of other subjects that refer to this one. */
export async function readUsers(subject: string, version: number, signal?: AbortSignal): Promise<{ subject: string; version: number }[]> {
  const ids = await getJson<number[]>(`${pathOf(subject)}/versions/${version}/referencedby`, signal);
  const users = await Promise.all(ids.map((id) => getJson<{ subject: string; version: number }[]>(`/schemas/ids/${id}/versions`, signal)));
  return users.flat();
}

/** What speaks against a draft; empty when it could be registered. Throws when it is no schema. */
export async function objectionsTo(subject: string, draft: Draft, signal?: AbortSignal): Promise<string[]> {
  const answer = await send<{ messages: string[] }>("POST", `/compatibility${pathOf(subject)}/versions?verbose=true`, draft, signal);
  return answer.messages;
}

export const readSuggestion = (topic: string, signal?: AbortSignal): Promise<Suggestion> => getJson(`/ui/v1/topics/${encodeURIComponent(topic)}/schema-suggestion`, signal);

export const register = (subject: string, draft: Draft): Change => ({ method: "POST", path: `${pathOf(subject)}/versions`, body: draft });

/** @param level null for the registry's */
export const changeCompatibility = (subject: string, level: Level | null): Change =>
  level === null ? { method: "DELETE", path: configOf(subject), isPlanned: true } : { method: "PUT", path: configOf(subject), body: { compatibility: level }, isPlanned: true };

/** @param version null for all of them */
export const deleteSchemas = (subject: string, version: number | null, isPermanent: boolean): Change => ({
  method: "DELETE",
  path: `${pathOf(subject)}${version === null ? "" : `/versions/${version}`}${isPermanent ? "?permanent=true" : ""}`,
  isPlanned: true,
});

/** Which records of which topic have schemas of that subject, by the names that serializers give; null for another name. */
export function placeOf(subject: string): { topic: string; part: "values" | "keys" } | null {
  const found = /^([\w.-]+)-(value|key)$/.exec(subject);
  return found === null ? null : { topic: found[1]!, part: found[2] === "key" ? "keys" : "values" };
}
