/** Parses one `Name: value` per line. A problem never quotes a line, which can contain a secret. */
export function readHeaders(text: string): { headers: Record<string, string>; problem: string | null } {
  const headers = new Map<string, [name: string, value: string]>();
  const failure = (index: number, why: string) => ({ headers: {}, problem: `Line ${index + 1}: ${why}` });
  for (const [index, line] of text.split("\n").entries()) {
    if (line.trim() === "") continue;
    const [, name, value] = /^([^\s:]+)\s*:\s*(.+)$/.exec(line.trim()) ?? [];
    if (name === undefined || value === undefined) return failure(index, "expected Name: value");
    if (headers.has(name.toLowerCase())) return failure(index, `${name} is set twice`);
    headers.set(name.toLowerCase(), [name, value]);
  }
  return { headers: Object.fromEntries(headers.values()), problem: null };
}
