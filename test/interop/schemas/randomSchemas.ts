/**
 * Pairs of Avro schemas as a reader and a writer have them: the reader's is the writer's with a few changes.
 */
import fc, { type GeneratorValue } from 'fast-check';

type Json = string | readonly Json[] | { readonly [name: string]: unknown };

const primitives = ['null', 'boolean', 'int', 'long', 'float', 'double', 'bytes', 'string'];
const symbols = ['X', 'Y', 'Z'];

/** Changes what stands in a schema at random places. */
export function randomPair(random: GeneratorValue): { readonly reader: Json; readonly writer: Json } {
  const below = (end: number): number => random(fc.nat, { max: end - 1 });
  const pick = <T>(all: readonly T[]): T => all[below(all.length)] as T;
  const names = [...'ABCDEFGH'];

  const make = (depth: number, around: readonly string[]): Json => {
    const kind = depth <= 0 ? 0 : below(10);
    if (kind < 2) return pick(primitives);
    if (kind === 2) return { type: 'array', items: make(depth - 1, around) };
    if (kind === 3) return { type: 'map', values: make(depth - 1, around) };
    if (kind === 4) return ['null', pick(around)];
    if (kind === 5) {
      const branches = Array.from({ length: 1 + below(3) }, () => make(depth - 1, around));
      const kinds = branches.map((branch) =>
        typeof branch === 'string' ? branch : String(Object(branch).type),
      );
      // Of each kind one, and no union: so no schema is refused.
      return branches.filter(
        (branch, index) => !Array.isArray(branch) && kinds.indexOf(kinds[index] ?? '') === index,
      );
    }
    const name = names.shift();
    if (name === undefined) return 'int';
    const named = { name: `${pick(['', 'a.', 'b.'])}${name}` };
    if (kind === 6) return { type: 'fixed', ...named, size: 1 + below(2) };
    if (kind === 7) {
      return {
        type: 'enum',
        ...named,
        symbols: symbols.slice(0, 1 + below(3)),
        ...(below(3) ? {} : { default: 'X' }),
      };
    }
    return record(named.name, depth, [...around, named.name]);
  };
  const record = (name: string, depth: number, around: readonly string[]): Json => ({
    type: 'record',
    name,
    fields: ['a', 'b', 'c'].slice(0, 1 + below(3)).map((field) => {
      const type = make(depth - 1, around);
      return { name: field, type, ...(type === 'int' && below(2) ? { default: 1 } : {}) };
    }),
  });

  /** Calls for each part that may change. */
  const change = (part: Json): Json => {
    if (Array.isArray(part)) return below(6) ? part.map(change) : part.slice(below(2));
    if (typeof part === 'string') return primitives.includes(part) && !below(6) ? pick(primitives) : part;
    const {
      type,
      name,
      items,
      values,
      size,
      fields,
      symbols: known,
    } = part as Readonly<Record<string, Json>>;
    if (type === 'array') return { type, items: change(items ?? 'int') };
    if (type === 'map') return { type, values: change(values ?? 'int') };
    const renamed = below(10) ? {} : { name: `${name}2`, ...(below(2) ? { aliases: [name] } : {}) };
    if (type === 'fixed') return { ...part, ...renamed, size: below(5) ? size : 3 };
    if (type === 'enum') return { ...part, ...renamed, symbols: below(3) ? known : symbols.slice(0, 2) };
    const changed = (fields as readonly { readonly name: string; readonly type: Json }[]).map((field) => ({
      ...field,
      ...(below(8) ? {} : { name: `${field.name}2`, ...(below(2) ? { aliases: [field.name] } : {}) }),
      type: change(field.type),
    }));
    const added = {
      name: 'z',
      type: pick<Json>(['int', { type: 'enum', name: 'New', symbols, default: 'X' }]),
    };
    return {
      ...part,
      fields: below(8)
        ? changed
        : [...changed, { ...added, ...(below(2) ? { default: added.type === 'int' ? 0 : 'X' } : {}) }],
    };
  };

  const writer = record('R', 4, ['R']);
  return { reader: change(writer), writer };
}
