/**
 * The path prefix below which a proxy serves the gateway; empty without one. It is derived from this script's URL, so
 * the proxy need not report it.
 */
export function prefixOf(script: string): string {
  return /^(.*)\/ui\/(?:assets|src)\//.exec(new URL(script).pathname)?.[1] ?? "";
}

export const prefix = prefixOf(import.meta.url);

/** The gateway's base URL, which other clients also use. */
export const gatewayAddress = (): string => location.origin + prefix;

export const openSocket = (path: string): WebSocket => new WebSocket(gatewayAddress().replace(/^http/, "ws") + path);
