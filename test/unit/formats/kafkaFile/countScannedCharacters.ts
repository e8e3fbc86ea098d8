/** Measures the work of a text parser without a clock. */

/** Counts the characters that `indexOf` and `includes` scan, or that `slice` returns, during `parse`. */
export function countScannedCharacters(parse: () => void): number {
  const { indexOf, includes, slice } = String.prototype;
  let count = 0;
  String.prototype.indexOf = function (this: string, search: string, from = 0) {
    const index = indexOf.call(this, search, from);
    count += (index === -1 ? this.length : index + search.length) - from;
    return index;
  };
  String.prototype.includes = function (this: string, search: string, from = 0) {
    return this.indexOf(search, from) !== -1;
  };
  String.prototype.slice = function (this: string, start?: number, end?: number) {
    const part = slice.call(this, start, end);
    count += part.length;
    return part;
  };
  try {
    parse();
    return count;
  } finally {
    Object.assign(String.prototype, { indexOf, includes, slice });
  }
}
