import { useQuery } from "@tanstack/react-query";
import type { ReadBytes } from "./reading";

export interface PackedReaders {
  msgpack: ReadBytes;
  cbor: ReadBytes;
}

/** The MessagePack and CBOR decoders, loaded only when some bytes may be in either format. */
export function usePacked(isNeeded: boolean): PackedReaders | undefined {
  const { data } = useQuery({
    queryKey: ["packed readers"],
    queryFn: async (): Promise<PackedReaders> => ({
      msgpack: (await import("./msgpack")).readMsgpack,
      cbor: (await import("./cbor")).readCbor,
    }),
    enabled: isNeeded,
    staleTime: "static",
  });
  return data;
}
