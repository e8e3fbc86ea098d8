/**
 * An Avro schema's JSON with every name in full. Clients write one schema in many ways, and these become
 * equal.
 */
import { arrayNode, type JsonNode, type JsonObject, memberOf, objectNode, stringNode } from '../exactJson.ts';
import { textOf } from '../jsonText.ts';
import { fullName } from './parseSchema.ts';
import { primitives } from './types.ts';

export class FullNames {
  readonly node: JsonNode;
  /** Types that the schema uses and does not define. */
  readonly foreign: string[] = [];
  readonly #defined = new Set<string>(primitives);

  constructor(schema: JsonNode) {
    this.node = this.#type(schema, '');
  }

  #type(node: JsonNode, space: string): JsonNode {
    if (node.type === 'string') return stringNode(this.#use(node.value, space));
    if (node.type === 'array') return arrayNode(node.items.map((item) => this.#type(item, space)));
    const type = memberOf(node, 'type');
    if (node.type !== 'object' || type === undefined) return node;
    switch (textOf(type)) {
      case 'array':
        return this.#within(node, 'items', space);
      case 'map':
        return this.#within(node, 'values', space);
      case 'record':
      case 'error':
      case 'enum':
      case 'fixed':
        return this.#definition(node, space);
      default:
        return node.members.length === 1 ? this.#type(type, space) : this.#within(node, 'type', space);
    }
  }

  #use(name: string, space: string): string {
    const full = fullName(name, space);
    const known = [full, name].find((one) => this.#defined.has(one));
    if (known === undefined) this.foreign.push(full);
    return known ?? full;
  }

  #definition(node: JsonObject, around: string): JsonNode {
    const name = fullName(
      textOf(memberOf(node, 'name')) ?? '',
      textOf(memberOf(node, 'namespace')) ?? around,
    );
    const space = name.slice(0, Math.max(0, name.lastIndexOf('.')));
    this.#defined.add(name);
    const bare = objectNode(node.members.filter((member) => member.name.value !== 'namespace'));
    const named = changed(bare, 'name', () => stringNode(name));
    return changed(named, 'fields', (fields) =>
      fields.type === 'array'
        ? arrayNode(fields.items.map((field) => this.#within(field, 'type', space)))
        : fields,
    );
  }

  #within(node: JsonNode, member: string, space: string): JsonNode {
    return changed(node, member, (type) => this.#type(type, space));
  }
}

function changed(node: JsonNode, member: string, change: (value: JsonNode) => JsonNode): JsonNode {
  if (node.type !== 'object') return node;
  return objectNode(
    node.members.map(({ name, value }) => ({ name, value: name.value === member ? change(value) : value })),
  );
}
