/** Draws one minute of a partition's lag as an SVG path. */

export const sparkWidth = 60;
export const sparkHeight = 17;

const spanMs = 60_000;
const margin = 1.7;

/**
 * Returns the path, or an empty string for fewer than two values. The line breaks at missing values. The
 * vertical range is at least a tenth of the highest value, so that noise does not look like a trend.
 */
export function buildSparklinePath(
  values: readonly { readonly at: number; readonly value: number | null }[],
  now: number,
): string {
  const recent = values.filter((point) => point.at >= now - spanMs);
  const known = recent.map((point) => point.value).filter((value) => value !== null);
  if (known.length < 2) {
    return '';
  }
  const high = Math.max(...known);
  const low = Math.min(...known);
  const range = Math.max(high - low, high / 10, 5);
  const middle = (high + low) / 2;
  let path = '';
  let startsSegment = true;
  for (const { at, value } of recent) {
    if (value === null) {
      startsSegment = true;
      continue;
    }
    const x = sparkWidth - ((now - at) / spanMs) * sparkWidth;
    const y = sparkHeight / 2 - ((value - middle) / range) * (sparkHeight - 2 * margin);
    path += `${startsSegment ? 'M' : 'L'}${x.toFixed(1)} ${y.toFixed(1)}`;
    startsSegment = false;
  }
  return path;
}
