import type { StoredRecord } from "../../api/records";
import type { RecordReader } from "../../decode/useReader";
import type { Formats, RecordViewProps } from "./RecordView";

/**
 * The props that a page passes to every record list: how records are decoded, and what happens when one is selected.
 */
export interface ListProps {
  reader: RecordReader;
  /** JSON pointers of the fields that have a column. */
  fields: string[];
  formats: Formats;
  /** The identity of the record that is open. */
  selected: string | undefined;
  onSelect: (record: StoredRecord) => void;
  onFormats: RecordViewProps["onFormats"];
  /** Opens the column chooser, with the fields of these records. */
  onColumns: (records: StoredRecord[]) => void;
}
