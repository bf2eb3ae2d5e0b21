import type { Throughput } from "../../api/types";
import { bytesPerSecond } from "../../format/numbers";

/** "1.2 MB/s in, 3.4 MB/s out". A broker that is down or unresponsive reports nothing. */
export function throughputWords({ bytesInPerS, bytesOutPerS }: Throughput): string {
  return bytesInPerS == null || bytesOutPerS == null
    ? "traffic not measured"
    : `${bytesPerSecond(bytesInPerS)} in, ${bytesPerSecond(bytesOutPerS)} out`;
}
