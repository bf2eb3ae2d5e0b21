// Decodes a Kafka wire-format message from its field definitions to JSON, as Kafka's own formatter does.
import { textOf, toBase64 } from "./bytes";

type Scalar = "int8" | "int16" | "int32" | "int64" | "string" | "bytes" | "uuid";
export type Type = Scalar | { each: Type } | Field[];

export interface Field {
  name: string;
  type: Type;
  /** The versions that have the field. */
  since?: number;
  until?: number;
  /** The tag of a tagged field, which is written only if it differs from the default. */
  tag?: number;
}

const WIDTHS = { int8: 1, int16: 2, int32: 4, int64: 8, uuid: 16 };

/** One message; a flexible one has compact lengths and may have tagged fields. */
export class WireMessage {
  private at = 0;
  private readonly view: DataView;

  constructor(
    private readonly bytes: Uint8Array,
    private readonly version: number,
    private readonly isFlexible: boolean,
  ) {
    this.view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  }

  /**
   * @throws RangeError if the bytes are shorter or longer than the message
   */
  json(fields: Field[]): string {
    const json = this.struct(fields);
    if (this.at !== this.bytes.length)
      throw new RangeError(`${this.bytes.length - this.at} unexpected bytes after the message`);
    return json;
  }

  private struct(fields: Field[]): string {
    const present = fields.filter(
      ({ since = 0, until = Number.POSITIVE_INFINITY }) => this.version >= since && this.version <= until,
    );
    const members = present.filter(({ tag }) => tag === undefined).map((field) => this.member(field));
    if (this.isFlexible) members.push(...this.tagged(present));
    return `{${members.join(",")}}`;
  }

  private member(field: Field): string {
    return `${JSON.stringify(field.name)}:${this.value(field.type)}`;
  }

  private tagged(fields: Field[]): string[] {
    const members: string[] = [];
    for (let left = this.varint(); left > 0; left -= 1) {
      const tag = this.varint();
      const end = this.varint() + this.at;
      const field = fields.find((each) => each.tag === tag);
      if (field !== undefined) members.push(this.member(field));
      this.at = end;
    }
    return members;
  }

  private value(type: Type): string {
    if (Array.isArray(type)) return this.isFlexible && this.isNullStruct() ? "null" : this.struct(type);
    if (typeof type === "object") {
      const length = this.length("int32");
      return length < 0
        ? "null"
        : `[${Array.from({ length }, () => (Array.isArray(type.each) ? this.struct(type.each) : this.value(type.each))).join(",")}]`;
    }
    switch (type) {
      case "string": {
        const text = this.take(this.length("int16"));
        return text === null ? "null" : JSON.stringify(textOf(text) ?? toBase64(text));
      }
      case "bytes": {
        const bytes = this.take(this.length("int32"));
        return bytes === null ? "null" : JSON.stringify(toBase64(bytes));
      }
      case "uuid":
        return JSON.stringify(
          toBase64(this.take(WIDTHS.uuid)!).replaceAll("+", "-").replaceAll("/", "_").replace(/=+$/, ""),
        );
      default:
        return String(this.integer(type));
    }
  }

  /** A nullable struct, which occurs here only in tagged fields, starts with 1, or is 0 if null. */
  private isNullStruct(): boolean {
    return this.varint() === 0;
  }

  private integer(type: "int8" | "int16" | "int32" | "int64"): number | bigint {
    const from = this.at;
    this.at += WIDTHS[type];
    switch (type) {
      case "int8":
        return this.view.getInt8(from);
      case "int16":
        return this.view.getInt16(from);
      case "int32":
        return this.view.getInt32(from);
      case "int64":
        return this.view.getBigInt64(from);
    }
  }

  /** -1 for null. */
  private length(plain: "int16" | "int32"): number {
    const length = this.isFlexible ? this.varint() - 1 : Number(this.integer(plain));
    if (length > this.bytes.length - this.at)
      throw new RangeError(`length ${length} exceeds the remaining ${this.bytes.length - this.at} bytes`);
    return length;
  }

  private take(length: number): Uint8Array | null {
    if (length < 0) return null;
    const from = this.at;
    this.at += length;
    if (this.at > this.bytes.length) throw new RangeError("the message is truncated");
    return this.bytes.subarray(from, this.at);
  }

  private varint(): number {
    let value = 0;
    for (let shift = 0; ; shift += 7) {
      const byte = Number(this.integer("int8")) & 0xff;
      value += (byte & 0x7f) * 2 ** shift;
      if (byte < 0x80) return value;
    }
  }
}
