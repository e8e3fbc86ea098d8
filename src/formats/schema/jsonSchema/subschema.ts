/** A parsed JSON Schema. Its keywords are normalized to draft 2020-12, and each `$ref` is resolved. */
import { type JsonNode, toJsonNode } from '../exactJson.ts';
import type { TextRange } from '../schema.ts';

export class Subschema {
  /** The original JSON, including annotations such as `default`. */
  readonly node: JsonNode;
  /**
   * The position of the subschema's name in the main schema. Undefined if the subschema is in a referenced
   * schema.
   */
  readonly range: TextRange | undefined;
  /** The keywords that contain plain values. */
  readonly values = new Map<string, JsonNode>();
  /**
   * The keywords that contain subschemas. The inner key is a property name or an array index, or '' if the
   * keyword has a single subschema.
   */
  readonly parts = new Map<string, ReadonlyMap<string, Subschema>>();

  constructor(node: JsonNode, range?: TextRange) {
    this.node = node;
    this.range = range && { start: range.start, end: range.end };
  }

  get isFalse(): boolean {
    return this.node.type === 'boolean' && !this.node.value;
  }

  /** The allowed types. */
  get types(): readonly string[] {
    return this.values.has('type') ? this.strings('type') : typeNames;
  }

  allows(type: string): boolean {
    const { types } = this;
    return types.includes(type) || (type === 'integer' && types.includes('number'));
  }

  /** The values of `const` or `enum`. */
  get choices(): readonly JsonNode[] | undefined {
    const constant = this.values.get('const');
    return constant ? [constant] : this.values.has('enum') ? this.items('enum') : undefined;
  }

  part(keyword: string, name = ''): Subschema | undefined {
    return this.parts.get(keyword)?.get(name);
  }

  list(keyword: string): readonly Subschema[] {
    return [...(this.parts.get(keyword)?.values() ?? [])];
  }

  number(keyword: string): number | bigint | undefined {
    const node = this.values.get(keyword);
    return node?.type === 'number' ? node.value : undefined;
  }

  /** Returns a keyword's values as a list. A single value becomes a list of one. */
  items(keyword: string): readonly JsonNode[] {
    const node = this.values.get(keyword);
    return node === undefined ? [] : node.type === 'array' ? node.items : [node];
  }

  strings(keyword: string): readonly string[] {
    return this.items(keyword).flatMap((item) => (item.type === 'string' ? item.value : []));
  }
}

export const anySchema = new Subschema(toJsonNode(true));

export const typeNames: readonly string[] = [
  'object',
  'array',
  'string',
  'number',
  'integer',
  'boolean',
  'null',
];

export interface BoundKeyword {
  readonly keyword: string;
  /** The type whose value or size is limited. */
  readonly type: JsonNode['type'];
  readonly comparison: 'at least' | 'at most' | 'more than' | 'less than';
}

export const bounds: readonly BoundKeyword[] = [
  { keyword: 'minimum', type: 'number', comparison: 'at least' },
  { keyword: 'maximum', type: 'number', comparison: 'at most' },
  { keyword: 'exclusiveMinimum', type: 'number', comparison: 'more than' },
  { keyword: 'exclusiveMaximum', type: 'number', comparison: 'less than' },
  { keyword: 'minLength', type: 'string', comparison: 'at least' },
  { keyword: 'maxLength', type: 'string', comparison: 'at most' },
  { keyword: 'minItems', type: 'array', comparison: 'at least' },
  { keyword: 'maxItems', type: 'array', comparison: 'at most' },
  { keyword: 'minProperties', type: 'object', comparison: 'at least' },
  { keyword: 'maxProperties', type: 'object', comparison: 'at most' },
];

export function isWithin(
  value: number | bigint,
  { comparison }: BoundKeyword,
  limit: number | bigint,
): boolean {
  switch (comparison) {
    case 'at least':
      return value >= limit;
    case 'at most':
      return value <= limit;
    case 'more than':
      return value > limit;
    case 'less than':
      return value < limit;
  }
}
