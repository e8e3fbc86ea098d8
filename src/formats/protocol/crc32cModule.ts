/**
 * Assembles the WebAssembly module for `crc32c.ts` from its instructions, so that the repository contains no
 * opaque binary. The caller provides the memory and the tables, and copies the input.
 *
 * ```
 * (import "host" "memory") ;; tables at 0, followed by the input
 * (func (export "update") (param $crc $position $end) (result i32)
 *   while ($end - $position >= 16) { fold 16 bytes with tables 15…0 }
 *   while ($position < $end) { fold one byte with table 0 })
 * (func (export "reduce") (param $split $position $end)
 *   while ($position < $split) { [$position] = XOR of the vectors at $position and at each lag before it }
 *   while ($position < $end) { [$position - maxLag] = the same XOR; [$position] = 0 })
 * ```
 *
 * `reduce` shortens a long input without table lookups. It divides the input by a multiple of the CRC
 * polynomial that has only six terms, so the remainder has the same CRC as the input. The technique is
 * known as Chorba. The first loop computes the quotient in place. The second computes the remainder, and
 * overwrites only quotient bytes that are no longer needed.
 */

/**
 * The exponents of x^209 + x^144 + x^54 + x^39 + x^14 + 1, which is a multiple of the CRC polynomial.
 * Squaring such a polynomial doubles its exponents, so it remains a multiple if the unit is 32 bits instead
 * of one.
 */
const [degree, ...lowerExponents] = [209, 144, 54, 39, 14, 0] as const;
const bytesPerExponent = 4;
const lagsBytes = lowerExponents.map((exponent) => (degree - exponent) * bytesPerExponent);
/** The minimum size of the remainder. This many zero bytes must precede the input of `reduce`. */
export const maxLagBytes = degree * bytesPerExponent;
export const vectorBytes = 16;

/** The size of the 16 tables of 256 words at the start of the memory. */
export const tableBytes = 16 * 256 * 4;

const opcode = {
  block: 0x02,
  loop: 0x03,
  end: 0x0b,
  branch: 0x0c,
  branchIf: 0x0d,
  localGet: 0x20,
  localSet: 0x21,
  load: 0x28,
  loadByte: 0x2d,
  constant: 0x41,
  lessUnsigned: 0x49,
  greaterOrEqualUnsigned: 0x4f,
  add: 0x6a,
  subtract: 0x6b,
  and: 0x71,
  xor: 0x73,
  shiftLeft: 0x74,
  shiftRight: 0x76,
} as const;
const vectorOpcode = { load: [0xfd, 0x00], store: [0xfd, 0x0b], constant: [0xfd, 0x0c], xor: [0xfd, 0x51] };
const emptyType = 0x40;
const i32 = 0x7f;
/** The locals of `update`. `reduce` has `split` in place of `crc`. */
const crc = 0;
const split = 0;
const position = 1;
const end = 2;
const word = 3;

/** Returns the module's bytes. */
export function crc32cModule(): Uint8Array<ArrayBuffer> {
  const update = [
    ...vector([[1, i32]]),
    ...foldSixteenBytes(),
    ...foldSingleBytes(),
    ...get(crc),
    opcode.end,
  ];
  const reduce = [...vector([]), ...computeQuotient(), ...computeRemainder(), opcode.end];
  const functionType = [0x60, ...vector([[i32], [i32], [i32]])];
  const types = [
    [...functionType, ...vector([[i32]])],
    [...functionType, ...vector([])],
  ];
  const exports = ['update', 'reduce'].map((text, index) => [...name(text), 0x00, index]);
  return Uint8Array.from([
    ...[0x00, 0x61, 0x73, 0x6d, 0x01, 0x00, 0x00, 0x00],
    ...section(1, vector(types)),
    ...section(2, vector([[...name('host'), ...name('memory'), 0x02, 0x01, 1, 1]])),
    ...section(3, vector([[0], [1]])),
    ...section(7, vector(exports)),
    ...section(10, vector([update, reduce].map((body) => [...unsigned(body.length), ...body]))),
  ]);
}

function foldSixteenBytes(): readonly number[] {
  const fold: number[] = [];
  for (let group = 0; group < 4; group++) {
    fold.push(...get(position), opcode.load, 0, ...unsigned(group * 4));
    // Only the first four bytes are XORed with the running CRC. For the other bytes, the choice of table
    // already accounts for their position.
    if (group === 0) fold.push(...get(crc), opcode.xor);
    fold.push(opcode.localSet, word);
    for (let byte = 0; byte < 4; byte++) {
      fold.push(...lookUp(15 - (group * 4 + byte), byte));
      if (group + byte > 0) fold.push(opcode.xor);
    }
    if (group < 3) continue;
    fold.push(opcode.localSet, crc);
  }
  return whileLoop(
    [...get(end), ...get(position), opcode.subtract, ...constant(16), opcode.lessUnsigned],
    [...fold, ...advance(16)],
  );
}

function foldSingleBytes(): readonly number[] {
  return whileLoop(
    [...get(position), ...get(end), opcode.greaterOrEqualUnsigned],
    [
      ...[...get(crc), ...get(position), opcode.loadByte, 0, 0, opcode.xor, opcode.localSet, word],
      ...[...lookUp(0, 0), ...get(crc), ...constant(8), opcode.shiftRight, opcode.xor, opcode.localSet, crc],
      ...advance(1),
    ],
  );
}

function computeQuotient(): readonly number[] {
  return whileLoop(
    [...get(position), ...get(split), opcode.greaterOrEqualUnsigned],
    [...storeVector(0, xorLaggedVectors()), ...advance(vectorBytes)],
  );
}

function computeRemainder(): readonly number[] {
  const zero = [...vectorOpcode.constant, ...new Uint8Array(vectorBytes)];
  return whileLoop(
    [...get(position), ...get(end), opcode.greaterOrEqualUnsigned],
    [...storeVector(maxLagBytes, xorLaggedVectors()), ...storeVector(0, zero), ...advance(vectorBytes)],
  );
}

function xorLaggedVectors(): readonly number[] {
  return [
    ...loadVector(0),
    ...lagsBytes.flatMap((lagBytes) => [...loadVector(lagBytes), ...vectorOpcode.xor]),
  ];
}

/**
 * Pushes the vector that starts `lagBytes` before the position. An instruction's offset cannot be negative,
 * so all addresses are relative to the largest lag.
 */
function loadVector(lagBytes: number): readonly number[] {
  return [...windowStart(), ...vectorOpcode.load, 0, ...unsigned(maxLagBytes - lagBytes)];
}

function storeVector(lagBytes: number, value: readonly number[]): readonly number[] {
  return [...windowStart(), ...value, ...vectorOpcode.store, 0, ...unsigned(maxLagBytes - lagBytes)];
}

function windowStart(): readonly number[] {
  return [...get(position), ...constant(maxLagBytes), opcode.subtract];
}

function advance(bytes: number): readonly number[] {
  return [...get(position), ...constant(bytes), opcode.add, opcode.localSet, position];
}

/** Pushes `table[slice][(word >>> 8 * byte) & 255]`. */
function lookUp(slice: number, byte: number): readonly number[] {
  const shift =
    byte === 0 ? [...constant(2), opcode.shiftLeft] : [...constant(byte * 8 - 2), opcode.shiftRight];
  return [
    ...[...get(word), ...shift, ...constant(255 * 4), opcode.and],
    ...[opcode.load, 2, ...unsigned(slice * 256 * 4)],
  ];
}

function whileLoop(exitCondition: readonly number[], body: readonly number[]): readonly number[] {
  return [
    ...[opcode.block, emptyType, opcode.loop, emptyType],
    ...[...exitCondition, opcode.branchIf, 1],
    ...[...body, opcode.branch, 0],
    ...[opcode.end, opcode.end],
  ];
}

function get(local: number): readonly number[] {
  return [opcode.localGet, local];
}

function constant(value: number): readonly number[] {
  // Signed LEB128. A last byte with bit 6 set would be read as negative, so such a value needs another byte.
  const bytes: number[] = [];
  for (let rest = value; ; rest >>= 7) {
    const last = rest < 64;
    bytes.push((rest & 127) | (last ? 0 : 128));
    if (last) return [opcode.constant, ...bytes];
  }
}

function unsigned(value: number): readonly number[] {
  return value < 128 ? [value] : [(value & 127) | 128, ...unsigned(value >>> 7)];
}

function vector(items: readonly (readonly number[])[]): readonly number[] {
  return [...unsigned(items.length), ...items.flat()];
}

function name(text: string): readonly number[] {
  return vector(Array.from(text, (character) => [character.charCodeAt(0)]));
}

function section(id: number, content: readonly number[]): readonly number[] {
  return [id, ...unsigned(content.length), ...content];
}
