import { useQuery, type UseQueryResult } from "@tanstack/react-query";
import { type InboundEndpoint, type InboundResults, readResults } from "../../api/inbound";

export const useResults = (endpoint: InboundEndpoint, refreshMs = 3_000): UseQueryResult<InboundResults> =>
  useQuery({
    queryKey: ["inbound", endpoint.topic, endpoint.name],
    queryFn: ({ signal }) => readResults(endpoint, signal),
    refetchInterval: refreshMs,
  });
