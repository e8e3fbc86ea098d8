/** Formats bytes as a hex dump. */

/** Two hex digits, a space and the ASCII character. */
const columnsPerByte = 4;
/** The offset is wider than the line number of a text. */
const extraOffsetColumns = 3;

export interface HexLine {
  /** The offset of the line's first byte, in hex. */
  readonly offset: string;
  readonly hex: string;
  /** The bytes as ASCII, with a dot for each non-printable one. */
  readonly text: string;
}

/** Returns 16, 8 or 4, so that the offsets stay round numbers. */
export function fitBytesPerLine(columns: number): number {
  return [16, 8].find((count) => count * columnsPerByte + extraOffsetColumns <= columns) ?? 4;
}

export function countHexLines(bytes: Uint8Array, bytesPerLine: number): number {
  return Math.ceil(bytes.length / bytesPerLine);
}

export function formatHexLine(bytes: Uint8Array, index: number, bytesPerLine: number): HexLine {
  const start = index * bytesPerLine;
  const lineBytes = [...bytes.subarray(start, start + bytesPerLine)];
  return {
    offset: start.toString(16).padStart(6, '0'),
    hex: lineBytes.map((byte) => byte.toString(16).padStart(2, '0')).join(' '),
    text: lineBytes.map((byte) => (byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : '.')).join(''),
  };
}
