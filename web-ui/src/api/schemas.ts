// The schema registry, through the API that serializers use too.
import type { Change } from "./change";
import { getJson, problemFrom, send } from "./http";

export const LANGUAGES = ["AVRO", "JSON", "PROTOBUF"] as const;
export type Language = (typeof LANGUAGES)[number];

export const LANGUAGE_NAMES: Record<Language, string> = { AVRO: "Avro", JSON: "JSON Schema", PROTOBUF: "Protobuf" };

export const LEVELS = [
  "BACKWARD",
  "BACKWARD_TRANSITIVE",
  "FORWARD",
  "FORWARD_TRANSITIVE",
  "FULL",
  "FULL_TRANSITIVE",
  "NONE",
] as const;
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
  /** The effective compatibility level. */
  compatibility: Level;
  hasOwnCompatibility: boolean;
  deleted: boolean;
}

export interface SchemaVersion {
  subject: string;
  version: number;
  id: number;
  /** Omitted for Avro. */
  schemaType?: Language;
  schema: string;
  references?: Reference[];
  /** When it was registered. */
  ts?: number;
  deleted?: boolean;
}

/** A subject's versions and settings. It has no versions if it is not registered yet. */
export interface Subject {
  name: string;
  /** Oldest first, including deleted versions. */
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
  /** The uncertainties of the suggestion. */
  notes: string[];
}

/** The query key of all data that a registry change can affect. */
export const SCHEMAS_KEY = ["schemas"];

export const languageOf = (version: Pick<SchemaVersion, "schemaType">): Language => version.schemaType ?? "AVRO";

const pathOf = (subject: string) => `/subjects/${encodeURIComponent(subject)}`;
const configOf = (subject: string) => `/config/${encodeURIComponent(subject)}`;
const prefixed = (subject: string) => `deleted=true&subjectPrefix=${encodeURIComponent(subject)}`;

export const readSubjects = (hasDeleted: boolean, signal?: AbortSignal): Promise<SubjectRow[]> =>
  getJson(`/subjects?verbose=true&deleted=${hasDeleted}`, signal);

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

/** An Avro schema includes the schemas that it references. */
export const readSchemaById = (
  id: number,
  signal?: AbortSignal,
): Promise<Pick<SchemaVersion, "schema" | "schemaType">> => getJson(`/schemas/ids/${id}?format=resolved`, signal);

/** The subjects of a topic's keys and values, by their usual names. */
export async function subjectsOfTopic(topic: string, signal?: AbortSignal): Promise<SubjectRow[]> {
  const rows = await getJson<SubjectRow[]>(`/subjects?verbose=true&subjectPrefix=${encodeURIComponent(topic)}`, signal);
  return rows.filter((row) => placeOf(row.subject)?.topic === topic);
}

/** The versions of other subjects that refer to this one. */
export async function readUsers(
  subject: string,
  version: number,
  signal?: AbortSignal,
): Promise<{ subject: string; version: number }[]> {
  const ids = await getJson<number[]>(`${pathOf(subject)}/versions/${version}/referencedby`, signal);
  const users = await Promise.all(
    ids.map((id) => getJson<{ subject: string; version: number }[]>(`/schemas/ids/${id}/versions`, signal)),
  );
  return users.flat();
}

/** The draft's incompatibilities; empty if it could be registered. Throws if it is not a valid schema. */
export async function objectionsTo(subject: string, draft: Draft, signal?: AbortSignal): Promise<string[]> {
  const answer = await send<{ messages: string[] }>(
    "POST",
    `/compatibility${pathOf(subject)}/versions?verbose=true`,
    draft,
    signal,
  );
  return answer.messages;
}

/** The version that registering the draft would return instead of adding one; null if there is none. */
export async function versionOf(subject: string, draft: Draft, signal?: AbortSignal): Promise<number | null> {
  try {
    return (await send<SchemaVersion>("POST", pathOf(subject), draft, signal)).version;
  } catch (failure) {
    if (problemFrom(failure).status === 404) return null;
    throw failure;
  }
}

export const readSuggestion = (topic: string, signal?: AbortSignal): Promise<Suggestion> =>
  getJson(`/ui/v1/topics/${encodeURIComponent(topic)}/schema-suggestion`, signal);

export const register = (subject: string, draft: Draft): Change => ({
  method: "POST",
  path: `${pathOf(subject)}/versions`,
  body: draft,
});

/**
 * @param level null for the registry's default
 */
export const changeCompatibility = (subject: string, level: Level | null): Change =>
  level === null
    ? { method: "DELETE", path: configOf(subject), isPlanned: true }
    : { method: "PUT", path: configOf(subject), body: { compatibility: level }, isPlanned: true };

/**
 * @param version null for all versions
 */
export const deleteSchemas = (subject: string, version: number | null, isPermanent: boolean): Change => ({
  method: "DELETE",
  path: `${pathOf(subject)}${version === null ? "" : `/versions/${version}`}${isPermanent ? "?permanent=true" : ""}`,
  isPlanned: true,
});

/** The topic and record part that use the subject, by the serializers' naming convention; null for any other name. */
export function placeOf(subject: string): { topic: string; part: "values" | "keys" } | null {
  const found = /^([\w.-]+)-(value|key)$/.exec(subject);
  return found === null ? null : { topic: found[1]!, part: found[2] === "key" ? "keys" : "values" };
}
