import { milliseconds } from "../../format/times";

export const latency = (ms: number) => (ms < 1 ? `${Number(ms.toFixed(2))} ms` : milliseconds(ms));
