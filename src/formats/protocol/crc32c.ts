/**
 * Computes CRC-32C (Castagnoli), the checksum of record batches. Every produced byte passes through it, so
 * this code processes 16 bytes at a time and uses WebAssembly if available. It must stay synchronous, because
 * batches are checked while the Produce request is handled.
 */
import { lazy } from '../../base/lazy.ts';
import { crc32cModule, maxLagBytes, tableBytes, vectorBytes } from './crc32cModule.ts';

/** The polynomial 0x1EDC6F41 with its bits reversed. */
const polynomial = 0x82f63b78;
/**
 * The number of lookup tables. Table n contains the CRC of each byte followed by n zero bytes (slicing-by-16,
 * Kounavis and Berry, 2005).
 */
const sliceCount = 16;
/** For inputs smaller than this, JavaScript is faster, because WebAssembly needs a copy of the input. */
const minWasmBytes = 96;
/** The remainder of a shorter input would overwrite the zeros before it. See `crc32cModule.ts`. */
const minReducedBytes = 2 * maxLagBytes + vectorBytes;
/** The address of the input in the WebAssembly memory. Only zeros are between the tables and the input. */
const inputStart = tableBytes + Math.ceil(maxLagBytes / vectorBytes) * vectorBytes;

type Update = (crc: number, bytes: Uint8Array, start: number, end: number) => number;

interface WasmExports {
  update(crc: number, start: number, end: number): number;
  reduce(split: number, start: number, end: number): void;
}

const memory = createMemory();
const tables = new Uint32Array(memory?.buffer ?? new ArrayBuffer(tableBytes), 0, sliceCount * 256);
/** Fills the tables on the first call, and returns the fastest implementation for large inputs. */
const initialize = lazy((): Update => {
  fillTables();
  if (memory === undefined) return updateWithScript;
  return createWasmUpdate(memory) ?? updateWithScript;
});

/** The implementation in use. `script` is the fallback for hosts without WebAssembly (`--jitless`). */
export function getCrc32cEngine(): 'wasm' | 'script' {
  return initialize() === updateWithScript ? 'script' : 'wasm';
}

/** Returns the CRC-32C of `bytes[start, end)` as an unsigned 32-bit number. */
export function crc32c(bytes: Uint8Array, start = 0, end = bytes.length): number {
  const update = initialize();
  const crc =
    end - start < minWasmBytes ? updateWithScript(-1, bytes, start, end) : update(-1, bytes, start, end);
  return ~crc >>> 0;
}

/** Like `crc32c`, but always uses the JavaScript fallback. For tests and benchmarks. */
export function crc32cScript(bytes: Uint8Array, start = 0, end = bytes.length): number {
  initialize();
  return ~updateWithScript(-1, bytes, start, end) >>> 0;
}

function createMemory(): WebAssembly.Memory | undefined {
  try {
    return new WebAssembly.Memory({ initial: 1, maximum: 1 });
  } catch {
    return undefined;
  }
}

function fillTables(): void {
  for (let byte = 0; byte < 256; byte++) {
    let remainder = byte;
    for (let bit = 0; bit < 8; bit++) remainder = (remainder >>> 1) ^ ((remainder & 1) * polynomial);
    tables[byte] = remainder;
  }
  for (let index = 256; index < tables.length; index++) {
    const previous = tables[index - 256] ?? 0;
    tables[index] = (previous >>> 8) ^ (tables[previous & 255] ?? 0);
  }
}

function createWasmUpdate(memory: WebAssembly.Memory): Update | undefined {
  try {
    const instance = new WebAssembly.Instance(new WebAssembly.Module(crc32cModule()), { host: { memory } });
    const wasm = instance.exports as unknown as WasmExports;
    const input = Buffer.from(memory.buffer, inputStart);
    const updateWithInput = (crc: number, length: number): number => {
      const end = inputStart + length;
      if (length < minReducedBytes) return wasm.update(crc, inputStart, end);
      // Starting with a CRC is the same as starting with 0 after XORing that CRC into the first four bytes.
      input.writeInt32LE(input.readInt32LE(0) ^ crc, 0);
      const split = inputStart + Math.floor((length - maxLagBytes) / vectorBytes) * vectorBytes;
      wasm.reduce(split, inputStart, end);
      return wasm.update(0, split - maxLagBytes, end - maxLagBytes);
    };
    return (initial, bytes, start, end) => {
      let crc = initial;
      for (let position = start; position < end; position += input.length) {
        const length = Math.min(input.length, end - position);
        input.set(bytes.subarray(position, position + length));
        crc = updateWithInput(crc, length);
      }
      return crc;
    };
  } catch {
    return undefined;
  }
}

function updateWithScript(initial: number, bytes: Uint8Array, start: number, end: number): number {
  const t = tables;
  const b = bytes;
  const at = (slice: number, byte: number): number => t[(slice << 8) | byte] ?? 0;
  let crc = initial;
  let i = start;
  for (; i + 16 <= end; i += 16) {
    const w =
      crc ^ ((b[i] ?? 0) | ((b[i + 1] ?? 0) << 8) | ((b[i + 2] ?? 0) << 16) | ((b[i + 3] ?? 0) << 24));
    crc =
      at(15, w & 255) ^
      at(14, (w >>> 8) & 255) ^
      at(13, (w >>> 16) & 255) ^
      at(12, w >>> 24) ^
      at(11, b[i + 4] ?? 0) ^
      at(10, b[i + 5] ?? 0) ^
      at(9, b[i + 6] ?? 0) ^
      at(8, b[i + 7] ?? 0) ^
      at(7, b[i + 8] ?? 0) ^
      at(6, b[i + 9] ?? 0) ^
      at(5, b[i + 10] ?? 0) ^
      at(4, b[i + 11] ?? 0) ^
      at(3, b[i + 12] ?? 0) ^
      at(2, b[i + 13] ?? 0) ^
      at(1, b[i + 14] ?? 0) ^
      at(0, b[i + 15] ?? 0);
  }
  for (; i < end; i++) crc = (crc >>> 8) ^ at(0, (crc ^ (b[i] ?? 0)) & 255);
  return crc;
}
