/** Maps with a list of values for each key. */

/** Appends the value to the list of the key. */
export function addTo<Key, T>(map: Map<Key, T[]>, key: Key, value: T): void {
  const values = map.get(key);
  if (values === undefined) map.set(key, [value]);
  else values.push(value);
}
