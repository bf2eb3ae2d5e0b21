import { useQueries, useQuery } from "@tanstack/react-query";
import { SCHEMAS_KEY, subjectsOfTopic } from "../../api/schemas";
import { datesQuery } from "../../decode/useDates";
import { Notice } from "../../design/Panel";

/** A date or time that is not the operand of a condition. */
const DATE_AS_TEXT = /^[^=<>]*(\d{4}-\d\d|\d\d:\d\d)/;

/** A text search reads the stored numbers, so a date as the list displays it would find nothing without explanation. */
export function DateSearchNotice({ topic, filter }: { topic: string; filter: string }) {
  const hasDate = DATE_AS_TEXT.test(filter);
  const subjects = useQuery({
    queryKey: [...SCHEMAS_KEY, "ofSearch", topic],
    queryFn: ({ signal }) => subjectsOfTopic(topic, signal),
    enabled: hasDate,
  });
  const schemas = useQueries({ queries: (subjects.data ?? []).map(({ id }) => datesQuery(id)) });
  if (!hasDate || !schemas.some(({ data }) => data?.show != null)) return null;
  return (
    <Notice>
      This topic stores dates and times as numbers, which a text search does not match. Use a condition, such as{" "}
      <code>/FIELD=2026-01-31</code>.
    </Notice>
  );
}
