/** Changes the type of the key, a header or a field in a payload. */
import { type Field, type PayloadSite, type PayloadType, retainDeclared } from '../payloadType.ts';
import type { Sources } from './sources.ts';
import { derive, describeType, expand, flatten, stringType, withoutNull } from './typeAlgebra.ts';

export interface MessageSlot {
  readonly kind: 'key' | 'header' | 'field';
  /** The names of the fields in the code, which can differ from those in JSON, or the name of the header. */
  readonly path: readonly string[];
}

/** Returns the fields along a path, or undefined if one of them is not declared. */
export function findFields(
  root: PayloadType,
  path: readonly string[],
  sources: Sources,
): readonly Field[] | undefined {
  const found: Field[] = [];
  for (const name of path) {
    const { fields } = flatten(withoutNull(found.at(-1)?.type ?? root), sources);
    const field =
      fields.find((candidate) => 'codeName' in candidate && candidate.codeName === name) ??
      fields.find((candidate) => candidate.name === name) ??
      fields.find((candidate) => simplifyName(candidate.name) === simplifyName(name));
    if (field === undefined) return undefined;
    found.push(field);
  }
  return found;
}

/** Removes the differences between naming conventions. */
export function simplifyName(name: unknown): string {
  return String(name).toLowerCase().replace(/[_-]/g, '');
}

/** Applies a use, which affects only samples. It adds a missing key or header, but no undeclared field. */
export function changeSlot(
  site: PayloadSite,
  { kind, path }: MessageSlot,
  change: (field: Field) => Field,
  sources: Sources,
): PayloadSite {
  const payload = retainDeclared(site);
  const text: Field = { name: path[0] ?? '', type: stringType, isRequired: false };
  if (kind === 'key') return { ...payload, key: change({ ...text, ...payload.key }) };
  if (kind === 'header') {
    const headers = new Map(payload.headers?.map((header) => [header.name, header]));
    headers.set(text.name, change(headers.get(text.name) ?? text));
    return { ...payload, headers: [...headers.values()] };
  }
  const [leaf, ...owners] = findFields(payload.value, path, sources)?.toReversed() ?? [];
  if (leaf === undefined) return payload;
  let changed = change(leaf);
  for (const owner of owners) changed = { ...owner, type: withField(owner.type, changed, sources) };
  return { ...payload, value: withField(payload.value, changed, sources) };
}

/** Adds or replaces a field. */
export function withField(owner: PayloadType, field: Field, sources: Sources): PayloadType {
  const object = expand(withoutNull(owner), sources);
  if (object.kind !== 'object') return owner;
  return derive(owner, describeType(owner), () => ({ ...object, fields: [...object.fields, field] }));
}
