/**
 * Generates pairs of Avro reader and writer schemas. The reader schema is the writer schema with a few
 * changes.
 */
import type { GeneratorValue } from 'fast-check';
import * as fc from 'fast-check';

type Json = string | readonly Json[] | { readonly [name: string]: unknown };

const primitives = ['null', 'boolean', 'int', 'long', 'float', 'double', 'bytes', 'string'];
const symbols = ['X', 'Y', 'Z'];

/** Generates a writer schema, and mutates it at random positions. */
export function randomPair(random: GeneratorValue): { readonly reader: Json; readonly writer: Json } {
  const randomBelow = (end: number): number => random(fc.nat, { max: end - 1 });
  const pick = <T>(all: readonly T[]): T => all[randomBelow(all.length)] as T;
  const names = [...'ABCDEFGH'];

  const generate = (depth: number, enclosingNames: readonly string[]): Json => {
    const kind = depth <= 0 ? 0 : randomBelow(10);
    if (kind < 2) return pick(primitives);
    if (kind === 2) return { type: 'array', items: generate(depth - 1, enclosingNames) };
    if (kind === 3) return { type: 'map', values: generate(depth - 1, enclosingNames) };
    if (kind === 4) return ['null', pick(enclosingNames)];
    if (kind === 5) {
      const branches = Array.from({ length: 1 + randomBelow(3) }, () => generate(depth - 1, enclosingNames));
      const kinds = branches.map((branch) =>
        typeof branch === 'string' ? branch : String(Object(branch).type),
      );
      // A valid union has at most one branch of each type, and no nested union.
      return branches.filter(
        (branch, index) => !Array.isArray(branch) && kinds.indexOf(kinds[index] ?? '') === index,
      );
    }
    const name = names.shift();
    if (name === undefined) return 'int';
    const named = { name: `${pick(['', 'a.', 'b.'])}${name}` };
    if (kind === 6) return { type: 'fixed', ...named, size: 1 + randomBelow(2) };
    if (kind === 7) {
      return {
        type: 'enum',
        ...named,
        symbols: symbols.slice(0, 1 + randomBelow(3)),
        ...(randomBelow(3) ? {} : { default: 'X' }),
      };
    }
    return record(named.name, depth, [...enclosingNames, named.name]);
  };
  const record = (name: string, depth: number, enclosingNames: readonly string[]): Json => ({
    type: 'record',
    name,
    fields: ['a', 'b', 'c'].slice(0, 1 + randomBelow(3)).map((field) => {
      const type = generate(depth - 1, enclosingNames);
      return { name: field, type, ...(type === 'int' && randomBelow(2) ? { default: 1 } : {}) };
    }),
  });

  /** Recursively mutates a part of the schema. */
  const mutate = (part: Json): Json => {
    if (Array.isArray(part)) return randomBelow(6) ? part.map(mutate) : part.slice(randomBelow(2));
    if (typeof part === 'string')
      return primitives.includes(part) && !randomBelow(6) ? pick(primitives) : part;
    const {
      type,
      name,
      items,
      values,
      size,
      fields,
      symbols: known,
    } = part as Readonly<Record<string, Json>>;
    if (type === 'array') return { type, items: mutate(items ?? 'int') };
    if (type === 'map') return { type, values: mutate(values ?? 'int') };
    const renamed = randomBelow(10)
      ? {}
      : { name: `${name}2`, ...(randomBelow(2) ? { aliases: [name] } : {}) };
    if (type === 'fixed') return { ...part, ...renamed, size: randomBelow(5) ? size : 3 };
    if (type === 'enum')
      return { ...part, ...renamed, symbols: randomBelow(3) ? known : symbols.slice(0, 2) };
    const changed = (fields as readonly { readonly name: string; readonly type: Json }[]).map((field) => ({
      ...field,
      ...(randomBelow(8)
        ? {}
        : { name: `${field.name}2`, ...(randomBelow(2) ? { aliases: [field.name] } : {}) }),
      type: mutate(field.type),
    }));
    const added = {
      name: 'z',
      type: pick<Json>(['int', { type: 'enum', name: 'New', symbols, default: 'X' }]),
    };
    return {
      ...part,
      fields: randomBelow(8)
        ? changed
        : [...changed, { ...added, ...(randomBelow(2) ? { default: added.type === 'int' ? 0 : 'X' } : {}) }],
    };
  };

  const writer = record('R', 4, ['R']);
  return { reader: mutate(writer), writer };
}
