// Sends each line only after the result of the previous one.
import { once } from "node:events";
import { request } from "node:http";
import { createInterface } from "node:readline";

const upload = request(`${process.argv[2]}?results=stream`, { method: "POST", headers: { "Content-Type": "application/x-ndjson" } });
upload.write("0\n");
const [response] = await once(upload, "response");
let sent = 1;
for await (const line of createInterface(response)) {
  if (line.includes("summary")) console.log(line);
  else if (sent < 5) upload.write(`${sent++}\n`);
  else upload.end();
}
