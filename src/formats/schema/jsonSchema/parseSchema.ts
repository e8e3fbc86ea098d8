/**
 * Parses a JSON Schema into subschemas. A `$ref` can point into the same schema or into one of the referenced
 * schemas that the caller provides. Nothing is downloaded.
 */
import {
  getMember,
  type JsonMember,
  type JsonNode,
  type JsonString,
  objectNode,
  parseJson,
  stringNode,
} from '../exactJson.ts';
import { parseJsonOrThrow, stringValue } from '../jsonText.ts';
import type { SchemaProblem, SchemaReference, TextRange } from '../schema.ts';
import { type Dialect, isLegacyDraft, readDialect } from './dialect.ts';
import { dependentKeywords, keywords, normalizeKeywords, referenceKeywords } from './keywords.ts';
import { metaSchemaNode } from './metaSchema.ts';
import { anySchema, Subschema } from './subschema.ts';

/** A document, or a part of a document that has its own `$id`. */
interface Resource {
  readonly uri: string;
  readonly node: JsonNode;
  readonly anchors: Map<string, JsonNode>;
  readonly dialect: Dialect;
  /** The name of the reference that contains the resource. Undefined for the main schema. */
  readonly reference: string | undefined;
}

export class ParsedJsonSchema {
  readonly root: Subschema;
  readonly dialect: Dialect;
  readonly problems: SchemaProblem[] = [];
  /** The documents that a `$ref` points to but that were not provided. */
  readonly missingDocuments: string[] = [];
  /** Resources by URI. References are also stored under their names. */
  readonly #resources = new Map<string, Resource>();
  readonly #parsed = new Map<JsonNode, Subschema>();
  /**
   * Caches the children of each node by key, because thousands of `$ref` pointers may pass through the same
   * object.
   */
  readonly #children = new Map<JsonNode, ReadonlyMap<string, JsonNode>>();
  readonly #links: { from: Subschema; target: JsonString; within: Resource }[] = [];

  /** @throws {SchemaError} If the text is not valid JSON. */
  constructor(text: string, references: readonly SchemaReference[]) {
    const rootNode = parseJsonOrThrow(text);
    const parsedReferences = references.map(({ name, text }) => ({ name, ...parseJson(text) }));
    const documents = new Map<string, JsonNode>();
    for (const { name, node } of parsedReferences) {
      if (node) documents.set(name, node).set(stringValue(getMember(node, '$id')) || name, node);
    }
    this.dialect = readDialect(rootNode, documents);
    this.root = this.#parseDocument(rootNode, undefined, this.dialect);
    for (const { name, node, problem } of parsedReferences) {
      if (node === undefined) this.#report(problem, name, problem.message);
      else this.#parseDocument(node, name, readDialect(node, documents));
    }
    // `#links` can grow during this loop. A `$ref` may point to a part of the document that has not been
    // parsed yet, and that part may contain another `$ref`.
    for (const { from, target, within } of this.#links) {
      from.parts.set('$ref', new Map([['', this.#resolveReference(target, within)]]));
    }
  }

  #parseDocument(node: JsonNode, reference: string | undefined, dialect: Dialect): Subschema {
    const uri = resolveUri(reference ?? '', 'schema:/');
    const resource: Resource = { uri, node, anchors: new Map(), dialect, reference };
    this.#resources.set(uri, resource).set(reference ?? uri, resource);
    return this.#parseSubschema(node, { start: node.start, end: node.start + 1 }, resource);
  }

  #parseSubschema(node: JsonNode, range: TextRange, parentResource: Resource): Subschema {
    const cached = this.#parsed.get(node);
    if (cached !== undefined) return cached;
    const schema = new Subschema(node, parentResource.reference === undefined ? range : undefined);
    this.#parsed.set(node, schema);
    if (node.type === 'object') {
      const resource = this.#registerIdentifiers(node, parentResource);
      for (const [name, member] of normalizeKeywords(node, resource.dialect))
        this.#parseKeyword(schema, name, member, resource);
      schema.parts.delete('$defs');
      schema.parts.delete('definitions');
    } else if (node.type !== 'boolean') {
      this.#report(node, parentResource.reference, 'Expected a schema: an object, true or false.');
    }
    return schema;
  }

  #registerIdentifiers(node: JsonNode, parentResource: Resource): Resource {
    const [id, fragment] = stringValue(getMember(node, '$id') ?? getMember(node, 'id'))?.split('#') ?? [];
    let resource = parentResource;
    if (id) {
      const anchors = node === parentResource.node ? parentResource.anchors : new Map();
      resource = { ...parentResource, uri: resolveUri(id, parentResource.uri), node, anchors };
      this.#resources.set(resource.uri, resource);
    }
    for (const anchor of [
      fragment,
      stringValue(getMember(node, '$anchor')),
      stringValue(getMember(node, '$dynamicAnchor')),
    ]) {
      if (anchor) resource.anchors.set(anchor, node);
    }
    // In a legacy draft, an `$id` next to a `$ref` does not change the base URI. It still names a document.
    const isIdIgnored =
      isLegacyDraft(resource.dialect) && node !== parentResource.node && getMember(node, '$ref');
    return isIdIgnored ? parentResource : resource;
  }

  #parseKeyword(schema: Subschema, name: string, member: JsonMember, within: Resource): void {
    const keyword = keywords.get(name);
    const { value } = member;
    if (keyword === undefined) return;
    if (!keyword.isValid(value)) {
      this.#report(value, within.reference, `"${member.name.value}" must be ${keyword.expected}.`);
    } else if (keyword.holds !== undefined) {
      const children: readonly ChildEntry[] =
        keyword.holds === 'one' ? [['', value, member.name]] : childEntries(value, name);
      schema.parts.set(
        name,
        new Map(children.map(([key, node, range]) => [key, this.#parseSubschema(node, range, within)])),
      );
    } else if (value.type === 'string' && referenceKeywords.includes(name)) {
      this.#links.push({ from: schema, target: value, within });
    } else {
      schema.values.set(name, value);
    }
  }

  #resolveReference(target: JsonString, within: Resource): Subschema {
    const [name = '', fragment = ''] = target.value.split('#');
    if (/^https?:\/\/json-schema\.org\/draft/.test(name)) {
      const isWholeMetaSchema = name.endsWith('/schema') && fragment === '';
      return isWholeMetaSchema
        ? this.#parseDocument(metaSchemaNode, 'meta-schema', readDialect(metaSchemaNode, new Map()))
        : anySchema;
    }
    const resource =
      name === '' ? within : (this.#resources.get(name) ?? this.#resources.get(resolveUri(name, within.uri)));
    const node = resource && this.#nodeIn(resource, fragment);
    if (resource && node) return this.#parseSubschema(node, node, resource);
    if (resource === undefined) this.missingDocuments.push(name);
    const hint = resource ? 'Check the part after "#".' : 'Add it as a file or as a reference.';
    this.#report(target, within.reference, `The schema "${target.value}" was not found. ${hint}`);
    return anySchema;
  }

  #nodeIn({ node, anchors }: Resource, fragment: string): JsonNode | undefined {
    const [anchor, ...steps] = decodeFragment(fragment).split('/');
    if (anchor) return anchors.get(anchor);
    return steps.reduce<JsonNode | undefined>(
      (parent, step) => parent && this.#child(parent, step.replaceAll('~1', '/').replaceAll('~0', '~')),
      node,
    );
  }

  #child(node: JsonNode, step: string): JsonNode | undefined {
    const children =
      this.#children.get(node) ?? new Map(childEntries(node, '').map(([key, child]) => [key, child]));
    this.#children.set(node, children);
    return children.get(step);
  }

  #report({ start, end }: TextRange, reference: string | undefined, message: string): void {
    this.problems.push(
      reference === undefined
        ? { start, end, message }
        : { start: 0, end: 1, message: `${reference}: ${message}` },
    );
  }
}

type ChildEntry = readonly [key: string, node: JsonNode, range: TextRange];

function childEntries(node: JsonNode, keyword: string): readonly ChildEntry[] {
  if (node.type === 'array') return node.items.map((item, index) => [String(index), item, item]);
  if (node.type !== 'object') return [];
  return node.members.map(({ name, value }) => {
    const listsNames = value.type === 'array' && dependentKeywords.includes(keyword);
    return [name.value, listsNames ? objectNode([{ name: stringNode('required'), value }]) : value, name];
  });
}

function resolveUri(uri: string, base: string): string {
  return URL.canParse(uri, base) ? new URL(uri, base).href : uri;
}

function decodeFragment(fragment: string): string {
  try {
    return decodeURIComponent(fragment);
  } catch {
    return fragment;
  }
}
