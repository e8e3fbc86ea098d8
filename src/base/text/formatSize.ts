/** The text of a size, for all front ends. */

const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];

/** Formats a size as `233 B`, `2.1 KiB` or `150 MiB`. */
export function formatSize(sizeBytes: number): string {
  const power = Math.max(
    0,
    units.findLastIndex((_unit, index) => sizeBytes >= 1_024 ** index),
  );
  const size = sizeBytes / 1_024 ** power;
  return `${Number(size.toFixed(power > 0 && size < 100 ? 1 : 0))} ${units[power]}`;
}
