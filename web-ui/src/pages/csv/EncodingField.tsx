import type { Problem } from "../../api/types";
import { Field, Select } from "../../design/Controls";

const ENCODINGS = [
  { value: "", name: "UTF-8" },
  { value: "windows-1252", name: "Western European (Windows-1252)" },
  { value: "windows-1250", name: "Central European (Windows-1250)" },
  { value: "windows-1251", name: "Cyrillic (Windows-1251)" },
  { value: "windows-1253", name: "Greek (Windows-1253)" },
  { value: "windows-1254", name: "Turkish (Windows-1254)" },
  { value: "windows-1255", name: "Hebrew (Windows-1255)" },
  { value: "windows-1256", name: "Arabic (Windows-1256)" },
  { value: "windows-1257", name: "Baltic (Windows-1257)" },
  { value: "windows-1258", name: "Vietnamese (Windows-1258)" },
  { value: "windows-874", name: "Thai (Windows-874)" },
  { value: "windows-31j", name: "Japanese (Shift JIS)" },
  { value: "windows-949", name: "Korean (Windows-949)" },
  { value: "gb18030", name: "Simplified Chinese (GB18030)" },
  { value: "big5", name: "Traditional Chinese (Big5)" },
  { value: "macroman", name: "Western European (Mac Roman)" },
  { value: "utf-16le", name: "UTF-16, little-endian" },
  { value: "utf-16be", name: "UTF-16, big-endian" },
];

export function EncodingField({ value, onChange }: { value: string; onChange: (encoding: string) => void }) {
  return (
    <Field label="Encoding">
      <Select label="Encoding" value={value} options={ENCODINGS} onChange={onChange} />
    </Field>
  );
}

/** The gateway's remedy for an encoding error is a header, which this field sets. */
export function namingTheField(problem: Problem): Problem {
  const detail = problem.detail.replace(
    /specify its encoding, such as charset=(\S+) in Content-Type/,
    (_, charset) => `select its encoding above, such as ${ENCODINGS.find(({ value }) => value === charset)?.name}`,
  );
  return { ...problem, detail: detail.replace("The text of the body", "The file") };
}
