/** Formats bytes as a hex dump with 16 bytes per line. */

export const bytesPerLine = 16;

export interface HexLine {
  /** The offset of the line's first byte, in hex. */
  readonly offset: string;
  readonly hex: string;
  /** The bytes as ASCII, with a dot for each non-printable one. */
  readonly text: string;
}

export function countHexLines(bytes: Uint8Array): number {
  return Math.ceil(bytes.length / bytesPerLine);
}

export function formatHexLine(bytes: Uint8Array, index: number): HexLine {
  const start = index * bytesPerLine;
  const lineBytes = [...bytes.subarray(start, start + bytesPerLine)];
  return {
    offset: start.toString(16).padStart(6, '0'),
    hex: lineBytes.map((byte) => byte.toString(16).padStart(2, '0')).join(' '),
    text: lineBytes.map((byte) => (byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : '.')).join(''),
  };
}
