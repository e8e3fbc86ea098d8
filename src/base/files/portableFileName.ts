/** Makes file names that are valid on every platform from the names of topics and subjects. */

/** Returns true if Windows treats the name as a device. An extension does not change that. */
export function isReservedFileName(name: string): boolean {
  return /^(con|prn|aux|nul|(com|lpt)[\d¹²³])(\.|$)/i.test(name);
}

/** @param name a file name with its extension */
export function portableFileName(name: string): string {
  const replaced = name.replaceAll(/[^\p{L}\p{N}_.-]/gu, '_');
  return isReservedFileName(replaced) ? `_${replaced}` : replaced;
}
