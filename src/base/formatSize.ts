/** Formats a size in binary units, such as `1.5 GiB`. */
export function formatSize(sizeBytes: number): string {
  if (sizeBytes < 2 ** 20) return `${Math.ceil(sizeBytes / 2 ** 10)} KiB`;
  const [divisor, unit] = sizeBytes < 2 ** 30 ? [2 ** 20, 'MiB'] : [2 ** 30, 'GiB'];
  return `${Number((sizeBytes / divisor).toFixed(1))} ${unit}`;
}
