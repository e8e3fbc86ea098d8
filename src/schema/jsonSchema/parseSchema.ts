/**
 * The text of a JSON Schema becomes subschemas. A `$ref` leads into this text or a reference; nothing is
 * downloaded.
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
import { textOf, treeOf } from '../jsonText.ts';
import type { SchemaProblem, SchemaReference, TextPlace } from '../schema.ts';
import { dependentKeywords, keywords, modernMembers, referenceKeywords } from './keywords.ts';
import { anything, Subschema } from './subschema.ts';

/** A document, or a part of one with an `$id` of its own. */
interface Resource {
  readonly uri: string;
  readonly node: JsonNode;
  readonly anchors: Map<string, JsonNode>;
  /** Before draft 2019-09. Registries take a schema without `$schema` for draft 7. */
  readonly isOld: boolean;
  /** The reference that it stands in. */
  readonly reference: string | undefined;
}

export class ParsedSchema {
  readonly root: Subschema;
  readonly problems: SchemaProblem[] = [];
  /** Documents that a `$ref` names and that are not there. */
  readonly missing: string[] = [];
  /** By URI, and references by their names as well. */
  readonly #resources = new Map<string, Resource>();
  readonly #read = new Map<JsonNode, Subschema>();
  /** Thousands of pointers may lead through one object. */
  readonly #children = new Map<JsonNode, ReadonlyMap<string, JsonNode>>();
  readonly #links: { from: Subschema; target: JsonString; within: Resource }[] = [];

  /** @throws {SchemaError} when the text is no JSON */
  constructor(text: string, references: readonly SchemaReference[]) {
    this.root = this.#document(treeOf(text), undefined);
    for (const reference of references) {
      const { node, problem } = parseJson(reference.text);
      if (node === undefined) this.#problem(problem, reference.name, problem.message);
      else this.#document(node, reference.name);
    }
    // Grows meanwhile: a pointer may lead to a part that no keyword holds.
    for (const { from, target, within } of this.#links) {
      from.parts.set('$ref', new Map([['', this.#follow(target, within)]]));
    }
  }

  #document(node: JsonNode, reference: string | undefined): Subschema {
    const isOld = !/\/draft\/20/.test(textOf(getMember(node, '$schema')) ?? '');
    const uri = resolved(reference ?? '', 'schema:/');
    const resource: Resource = { uri, node, anchors: new Map(), isOld, reference };
    this.#resources.set(uri, resource).set(reference ?? uri, resource);
    return this.#subschema(node, { start: node.start, end: node.start + 1 }, resource);
  }

  #subschema(node: JsonNode, place: TextPlace, around: Resource): Subschema {
    const known = this.#read.get(node);
    if (known !== undefined) return known;
    const schema = new Subschema(node, around.reference === undefined ? place : undefined);
    this.#read.set(node, schema);
    if (node.type === 'object') {
      const resource = this.#identify(node, around);
      for (const [name, member] of modernMembers(node, resource.isOld))
        this.#keyword(schema, name, member, resource);
      schema.parts.delete('$defs');
      schema.parts.delete('definitions');
    } else if (node.type !== 'boolean') {
      this.#problem(node, around.reference, 'Expected a schema: an object, true or false.');
    }
    return schema;
  }

  #identify(node: JsonNode, around: Resource): Resource {
    const [id, fragment] = textOf(getMember(node, '$id') ?? getMember(node, 'id'))?.split('#') ?? [];
    let resource = around;
    if (id) {
      const anchors = node === around.node ? around.anchors : new Map();
      resource = { ...around, uri: resolved(id, around.uri), node, anchors };
      this.#resources.set(resource.uri, resource);
    }
    for (const anchor of [
      fragment,
      textOf(getMember(node, '$anchor')),
      textOf(getMember(node, '$dynamicAnchor')),
    ]) {
      if (anchor) resource.anchors.set(anchor, node);
    }
    return resource;
  }

  #keyword(schema: Subschema, name: string, member: JsonMember, within: Resource): void {
    const keyword = keywords.get(name);
    const { value } = member;
    if (keyword === undefined) return;
    if (!keyword.fits(value)) {
      this.#problem(value, within.reference, `"${member.name.value}" must be ${keyword.expected}.`);
    } else if (keyword.holds !== undefined) {
      const held: readonly Held[] =
        keyword.holds === 'one' ? [['', value, member.name]] : heldIn(value, name);
      schema.parts.set(
        name,
        new Map(held.map(([key, node, place]) => [key, this.#subschema(node, place, within)])),
      );
    } else if (value.type === 'string' && referenceKeywords.includes(name)) {
      this.#links.push({ from: schema, target: value, within });
    } else {
      schema.values.set(name, value);
    }
  }

  #follow(target: JsonString, within: Resource): Subschema {
    const [name = '', fragment = ''] = target.value.split('#');
    if (/^https?:\/\/json-schema\.org\/draft/.test(name)) return anything;
    const resource =
      name === '' ? within : (this.#resources.get(name) ?? this.#resources.get(resolved(name, within.uri)));
    const node = resource && this.#nodeIn(resource, fragment);
    if (resource && node) return this.#subschema(node, node, resource);
    if (resource === undefined) this.missing.push(name);
    const step = resource ? 'Check the part after "#".' : 'Add it as a file or as a reference.';
    this.#problem(target, within.reference, `The schema "${target.value}" was not found. ${step}`);
    return anything;
  }

  #nodeIn({ node, anchors }: Resource, fragment: string): JsonNode | undefined {
    const [anchor, ...steps] = unescaped(fragment).split('/');
    if (anchor) return anchors.get(anchor);
    return steps.reduce<JsonNode | undefined>(
      (at, step) => at && this.#child(at, step.replaceAll('~1', '/').replaceAll('~0', '~')),
      node,
    );
  }

  #child(node: JsonNode, step: string): JsonNode | undefined {
    const children =
      this.#children.get(node) ?? new Map(heldIn(node, '').map(([key, child]) => [key, child]));
    this.#children.set(node, children);
    return children.get(step);
  }

  #problem({ start, end }: TextPlace, reference: string | undefined, message: string): void {
    this.problems.push(
      reference === undefined
        ? { start, end, message }
        : { start: 0, end: 1, message: `${reference}: ${message}` },
    );
  }
}

type Held = readonly [key: string, node: JsonNode, place: TextPlace];

function heldIn(node: JsonNode, keyword: string): readonly Held[] {
  if (node.type === 'array') return node.items.map((item, index) => [String(index), item, item]);
  if (node.type !== 'object') return [];
  return node.members.map(({ name, value }) => {
    const listsNames = value.type === 'array' && dependentKeywords.includes(keyword);
    return [name.value, listsNames ? objectNode([{ name: stringNode('required'), value }]) : value, name];
  });
}

function resolved(uri: string, base: string): string {
  return URL.canParse(uri, base) ? new URL(uri, base).href : uri;
}

function unescaped(fragment: string): string {
  try {
    return decodeURIComponent(fragment);
  } catch {
    return fragment;
  }
}
