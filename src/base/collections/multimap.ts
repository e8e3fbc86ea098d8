/** Maps with a list of values for each key. */

/** Appends the value to the list of the key. */
export function addTo<Key, T>(map: Map<Key, T[]>, key: Key, value: T): void {
  const values = map.get(key);
  if (values === undefined) map.set(key, [value]);
  else values.push(value);
}

/** Works like `Map.groupBy`, which Node.js 20 lacks. */
export function groupBy<Key, T>(items: Iterable<T>, getKey: (item: T) => Key): Map<Key, T[]> {
  const groups = new Map<Key, T[]>();
  for (const item of items) addTo(groups, getKey(item), item);
  return groups;
}
