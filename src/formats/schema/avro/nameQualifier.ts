/**
 * Rewrites an Avro schema's JSON with fully qualified names, so that different spellings of the same schema
 * become equal.
 */
import {
  arrayNode,
  getMember,
  type JsonNode,
  type JsonObject,
  objectNode,
  stringNode,
} from '../exactJson.ts';
import { stringValue } from '../jsonText.ts';
import { fullName } from './parseSchema.ts';
import { primitives } from './types.ts';

export class NameQualifier {
  readonly node: JsonNode;
  /** The types that the schema uses but does not define. */
  readonly externalNames: string[] = [];
  readonly #definedNames = new Set<string>(primitives);

  constructor(schema: JsonNode) {
    this.node = this.#qualifyType(schema, '');
  }

  #qualifyType(node: JsonNode, namespace: string): JsonNode {
    if (node.type === 'string') return stringNode(this.#resolveName(node.value, namespace));
    if (node.type === 'array') return arrayNode(node.items.map((item) => this.#qualifyType(item, namespace)));
    const type = getMember(node, 'type');
    if (node.type !== 'object' || type === undefined) return node;
    switch (stringValue(type)) {
      case 'array':
        return this.#qualifyMember(node, 'items', namespace);
      case 'map':
        return this.#qualifyMember(node, 'values', namespace);
      case 'record':
      case 'error':
      case 'enum':
      case 'fixed':
        return this.#qualifyDefinition(node, namespace);
      default:
        return node.members.length === 1
          ? this.#qualifyType(type, namespace)
          : this.#qualifyMember(node, 'type', namespace);
    }
  }

  #resolveName(name: string, namespace: string): string {
    const qualifiedName = fullName(name, namespace);
    const definedName = [qualifiedName, name].find((candidate) => this.#definedNames.has(candidate));
    if (definedName === undefined) this.externalNames.push(qualifiedName);
    return definedName ?? qualifiedName;
  }

  #qualifyDefinition(node: JsonObject, enclosingNamespace: string): JsonNode {
    const name = fullName(
      stringValue(getMember(node, 'name')) ?? '',
      stringValue(getMember(node, 'namespace')) ?? enclosingNamespace,
    );
    const namespace = name.slice(0, Math.max(0, name.lastIndexOf('.')));
    this.#definedNames.add(name);
    const withoutNamespace = objectNode(node.members.filter((member) => member.name.value !== 'namespace'));
    const withQualifiedName = mapMember(withoutNamespace, 'name', () => stringNode(name));
    return mapMember(withQualifiedName, 'fields', (fields) =>
      fields.type === 'array'
        ? arrayNode(fields.items.map((field) => this.#qualifyMember(field, 'type', namespace)))
        : fields,
    );
  }

  #qualifyMember(node: JsonNode, member: string, namespace: string): JsonNode {
    return mapMember(node, member, (type) => this.#qualifyType(type, namespace));
  }
}

function mapMember(node: JsonNode, member: string, change: (value: JsonNode) => JsonNode): JsonNode {
  if (node.type !== 'object') return node;
  return objectNode(
    node.members.map(({ name, value }) => ({ name, value: name.value === member ? change(value) : value })),
  );
}
