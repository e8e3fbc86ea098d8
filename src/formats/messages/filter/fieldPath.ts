/** Builds the field paths that expressions use, such as `value.customer.name`. */
import type { StoredRecord } from '../message.ts';
import { keyAsJson, RecordFields } from './recordFields.ts';

const maxDepth = 5;
const maxPaths = 200;
/** CEL keywords cannot follow a dot. */
const plainName = /^(?!(?:in|true|false|null)$)[A-Za-z_]\w*$/;

/** The first name is `key`, `value` or `headers`. Null means any item, and is formatted as `[*]`. */
export function formatFieldPath([root, ...names]: readonly (string | number | null)[]): string {
  const rest = names.map((name) =>
    typeof name === 'string' && plainName.test(name)
      ? `.${name}`
      : `[${name === null ? '*' : JSON.stringify(name)}]`,
  );
  return `${root}${rest.join('')}`;
}

/** Returns the paths of all leaf values in order of appearance. Only the first item of a list is visited. */
export function collectFieldPaths(records: readonly StoredRecord[]): readonly string[] {
  const paths = new Set<string>();
  const add = (names: readonly (string | number)[], value: unknown): void => {
    if (typeof value !== 'object' || value === null) {
      paths.add(formatFieldPath(names));
    } else if (names.length < maxDepth && paths.size < maxPaths) {
      const entries = Array.isArray(value) ? value.slice(0, 1).entries() : Object.entries(value);
      for (const [name, inner] of entries) {
        if (paths.size >= maxPaths) break;
        add([...names, name], inner);
      }
    }
  };
  for (const record of records) {
    const fields = new RecordFields(record);
    add(['value'], fields.value);
    add(['key'], fields[keyAsJson]);
    add(['headers'], fields.headers);
    add(['schema'], fields.schema ?? {});
  }
  return [...paths];
}
