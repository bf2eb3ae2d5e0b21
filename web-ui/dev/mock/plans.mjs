// Dry runs. Nothing else changes the mock's data, so every plan matches what the page shows.
import { registry } from "./schemas.mjs";
import { transactions } from "./views.mjs";

export const PLAN_ID = "0123456789abcdef";

function targets(url, text) {
  const [first, subject, , what, name] = url.pathname.split("/").slice(1).map(decodeURIComponent);
  if (first === "subjects") {
    const version = /\/versions\/(\d+)$/.exec(url.pathname)?.[1];
    const all = registry(
      "GET",
      new URL(
        `/schemas?deleted=${url.searchParams.has("permanent")}&subjectPrefix=${encodeURIComponent(subject)}`,
        url,
      ),
      text,
    ).body;
    return all.filter(
      (each) =>
        each.subject === subject &&
        (url.searchParams.has("permanent") || each.deleted !== true) &&
        (version === undefined || each.version === Number(version)),
    );
  }
  const producer = /\/partitions\/\d+\/transactions\/(\d+)$/.exec(url.pathname)?.[1];
  if (what !== "transactions" && producer === undefined) return [];
  return transactions()
    .items.filter((each) => (producer === undefined ? each.id === name : each.producerId === producer))
    .map((each) => ({
      producer_id: Number(each.producerId),
      producer_epoch: each.producerEpoch,
      started_at: new Date(each.startMs).toISOString(),
      start_offset: Number(each.partitions[0]?.startOffset),
    }));
}

export const plan = (url, text) => ({ dry_run: true, plan_id: PLAN_ID, targets: targets(url, text) });
