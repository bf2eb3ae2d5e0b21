// Runs one scenario on a single HTTP/2 connection, and prints its outcome.
import { once } from "node:events";
import { connect } from "node:http2";
import { text } from "node:stream/consumers";
import { setTimeout as pause } from "node:timers/promises";

const [url, topic, scenario] = process.argv.slice(2);
const session = connect(url);
const base = `/topics/${topic}`;
const upload = (query = "", headers = {}) => session.request({ ":method": "POST", ":path": `${base}/records${query}`, "content-type": "application/x-ndjson", ...headers });
const status = async (request) => (await once(request, "response"))[0][":status"];
const post = () => status(upload().end("1\n").resume());
const write = (request, line) => new Promise((resolve) => request.write(line, resolve));
const outcome = async (request) => `${await status(request)} ${(await text(request)).trim().split("\n").at(-1)}`;

const scenarios = {
  // The second round fits only if the gateway notices that the first was cancelled.
  async streams() {
    // Chromium's window. With Node's 64 kB, the cancellations stall the connection; see the reference.
    await once(session, "connect");
    session.setLocalWindowSize(15 << 20);
    const counts = [];
    for (let round = 0; round < 2; round++) {
      const streams = [];
      while (streams.length < 450) {
        const batch = Array.from({ length: Math.min(50, 450 - streams.length) }, () => session.request({ ":path": `${base}/sse` }).setEncoding("utf8").pause());
        const statuses = await Promise.all(batch.map(status));
        batch.forEach((stream, i) => (statuses[i] === 200 ? streams.push(stream) : stream.resume()));
      }
      const received = streams.map((stream) => new Promise((resolve) => stream.on("data", (data) => data.includes("event: record") && resolve()).resume()));
      const statuses = await Promise.all(Array.from({ length: 20 }, post));
      counts.push((await Promise.all(received)).length, ...new Set(statuses));
      streams.forEach((stream) => stream.close(8));
    }
    return counts.join(" ");
  },

  async frames() {
    const request = upload();
    const result = outcome(request);
    for (let i = 0; i < 5_000; i++) await write(request, "1\n");
    request.end();
    return result;
  },

  async quiet() {
    const request = upload();
    const result = outcome(request);
    await write(request, "1\n2\n");
    for (let i = 0; i < 25; i++) await Promise.all([pause(1_000), new Promise((resolve) => session.ping(resolve))]);
    request.end("3\n");
    return result;
  },

  async waiting() {
    const request = upload("?results=stream");
    for (let i = 0; i < 3; i++) {
      request.write("1\n");
      await once(request, "data");
    }
    return (await text(request.end())).trim();
  },

  // The upload exceeds its quota for minutes, so the gateway stops reading it.
  async throttled() {
    const request = upload("?results=stream", { "kafka-client-id": "throttled" });
    request.write(`${"x".repeat(999)}\n`.repeat(2_000));
    await once(request, "data");
    const other = session.request({ ":method": "POST", ":path": `${base}/records` });
    return status(other.end("x".repeat(500_000)));
  },

  async deletion() {
    const request = session.request({ ":method": "DELETE", ":path": `${base}/records?key=k` }, { endStream: false });
    return status(request.end('{"dry_run":true}'));
  },
};
console.log(await scenarios[scenario]());
process.exit(0);
