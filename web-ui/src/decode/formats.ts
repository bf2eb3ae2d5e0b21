/** The formats in which a key or a value can be displayed, as named in the URL. */
export const FORMATS = ["auto", "json", "text", "number", "float", "msgpack", "cbor", "hex"] as const;
export type Format = (typeof FORMATS)[number];

export const FORMAT_NAMES: Record<Format, string> = {
  auto: "Auto",
  json: "JSON",
  text: "Text",
  number: "Number",
  float: "Float, double",
  msgpack: "MessagePack",
  cbor: "CBOR",
  hex: "Bytes",
};
