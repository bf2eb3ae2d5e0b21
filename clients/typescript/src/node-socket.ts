import type { Duplex } from "node:stream";

const TEXT = 1;
const CLOSE = 8;
const PING = 9;
const PONG = 10;
const HEADER_BYTES_MAX = 10;

/** @internal The part of WebSocket (RFC 6455) that the client uses, for Node.js 20, which has none. */
export class NodeSocket {
  onopen: (() => void) | null = null;
  onerror: (() => void) | null = null;
  onmessage: ((event: { data: string }) => void) | null = null;
  onclose: ((event: { code: number; reason: string }) => void) | null = null;
  #transport: { destroy(): unknown };
  #socket: Duplex | undefined;
  #input: Buffer[] = [];
  #missingBytes = 0;
  #fragments: Buffer[] = [];

  constructor(url: string, protocols: string[]) {
    // Unlike an import, this does not make bundlers look for the module.
    const http = url.startsWith("wss") ? process.getBuiltinModule("node:https") : process.getBuiltinModule("node:http");
    const headers = {
      Connection: "Upgrade",
      Upgrade: "websocket",
      "Sec-WebSocket-Version": "13",
      "Sec-WebSocket-Key": crypto.getRandomValues(Buffer.alloc(16)).toString("base64"),
      "Sec-WebSocket-Protocol": protocols.join(", "),
    };
    const lost = () => this.onclose?.({ code: 1006, reason: "" });
    this.#transport = http
      .get(url.replace("ws", "http"), { headers, agent: false })
      .on("error", lost)
      .on("response", lost)
      .on("upgrade", (_, socket, head) => {
        this.#transport = this.#socket = socket.setNoDelay();
        socket
          .on("error", lost)
          .on("close", lost)
          .on("data", (chunk: Buffer) => this.#read(chunk));
        this.onopen?.();
        this.#read(head);
      });
  }

  send(text: string): void {
    this.#write(TEXT, Buffer.from(text));
  }

  close(): void {
    this.#write(CLOSE, Buffer.of(3, 232));
    this.#transport.destroy();
  }

  #write(opcode: number, payload: Buffer): void {
    const length = payload.length;
    const extraBytes = length < 126 ? 0 : length < 65_536 ? 2 : 8;
    const header = Buffer.alloc(2 + extraBytes);
    header[0] = 128 | opcode;
    header[1] = 128 | (extraBytes === 0 ? length : extraBytes === 2 ? 126 : 127);
    if (extraBytes === 2) header.writeUInt16BE(length, 2);
    if (extraBytes === 8) header.writeUInt32BE(length, 6);
    const mask = crypto.getRandomValues(Buffer.alloc(4));
    this.#socket?.write(Buffer.concat([header, mask, payload.map((byte, index) => byte ^ mask[index % 4]!)]));
  }

  #read(chunk: Buffer): void {
    this.#input.push(chunk);
    // A large frame is copied once, when it is complete.
    if ((this.#missingBytes -= chunk.length) > 0) return;
    let input = Buffer.concat(this.#input);
    while (input.length >= 2) {
      const short = input[1]! & 127;
      const start = short < 126 ? 2 : short === 126 ? 4 : HEADER_BYTES_MAX;
      if (input.length < start) break;
      const end = start + (short < 126 ? short : short === 126 ? input.readUInt16BE(2) : input.readUIntBE(4, 6));
      if ((this.#missingBytes = end - input.length) > 0) break;
      this.#receive(input[0]!, input.subarray(start, end));
      input = input.subarray(end);
    }
    this.#input = [input];
  }

  #receive(firstByte: number, payload: Buffer): void {
    const opcode = firstByte & 15;
    if (opcode === PING) this.#write(PONG, payload);
    if (opcode === CLOSE)
      this.onclose?.({ code: payload.length < 2 ? 1005 : payload.readUInt16BE(), reason: payload.toString("utf8", 2) });
    if (opcode > TEXT) return;
    this.#fragments.push(payload);
    if (firstByte & 128) this.onmessage?.({ data: Buffer.concat(this.#fragments.splice(0)).toString() });
  }
}
