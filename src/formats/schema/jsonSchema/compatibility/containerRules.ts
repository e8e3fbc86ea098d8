/**
 * The compatibility rules for objects and arrays. Both have declared members (properties, or the items of a
 * tuple) and a content model for all other members: open, closed, or limited by a schema.
 */
import type { JsonNode } from '../../exactJson.ts';
import { type Finding, keywordAdded, type RuleContext } from './rule.ts';
import type { Shape } from './shape.ts';

interface ContentModel {
  readonly declared: ReadonlyMap<string, Shape>;
  /** The name of the keyword for additional members in the schema's draft. */
  readonly keyword: string;
  /** Undefined if the keyword is missing or `true`. */
  readonly additional: Shape | undefined;
  readonly unevaluated: Shape | undefined;
  readonly patterns: ReadonlyMap<string, Shape>;
}

export function* compareObjects(reader: Shape, writer: Shape, context: RuleContext): Iterable<Finding> {
  const [readerModel, writerModel] = [objectModel(reader), objectModel(writer)];
  const writerRequired = new Set(writer.schema.strings('required'));
  const required = new Set(reader.schema.strings('required'));
  context.budget.spend((required.size + writerRequired.size) / 4);
  for (const name of required) {
    // Confluent skips a required name without a schema. A property that is new in an open model is
    // reported by `compareContent`.
    const property = readerModel.declared.get(name);
    const isChanged = writerModel.declared.has(name) ? !writerRequired.has(name) : !isOpen(writerModel);
    if (property === undefined || !isChanged || hasDefault(property)) continue;
    const hint = property.kind === '$ref' ? 'replace "$ref" with a schema that has' : 'give it';
    yield {
      type: 'REQUIRED_PROPERTY_ADDED',
      step: name,
      marked: property,
      message: `The reader requires it, and the writer may omit it. Make it optional, or ${hint} a "default".`,
    };
  }
  yield* compareContent('PROPERTY', readerModel, writerModel, context);
  yield* compareDependencies(reader, writer, context);
}

export function* compareArrays(reader: Shape, writer: Shape, context: RuleContext): Iterable<Finding> {
  const [items, writerItems] = [itemSchema(reader), itemSchema(writer)];
  if (items && writerItems) yield { reader: items, writer: writerItems, step: '*' };
  else if (items) yield { ...keywordAdded('ITEMS_ADDED', 'one schema for all "items"'), marked: items };
  yield* compareContent('ITEM', arrayModel(reader), arrayModel(writer), context);
  if (isTrue(reader.written('uniqueItems')) && !isTrue(writer.written('uniqueItems')))
    yield keywordAdded('UNIQUE_ITEMS_ADDED', '"uniqueItems": true');
}

function objectModel(shape: Shape): ContentModel {
  return {
    declared: shape.parts('properties'),
    keyword: 'additionalProperties',
    additional: unlessTrue(shape.part('additionalProperties')),
    unevaluated: shape.comparesNewKeywords ? shape.part('unevaluatedProperties') : undefined,
    patterns: shape.parts('patternProperties'),
  };
}

function arrayModel(shape: Shape): ContentModel {
  const isLegacyTuple = shape.written('items')?.type === 'array';
  // Parsing renames the `additionalItems` of a tuple to `items`.
  const additional = shape.part(shape.isLegacy && !isLegacyTuple ? 'additionalItems' : 'items');
  const isIgnored = itemSchema(shape) !== undefined && (!shape.isLegacy || additional?.kind === 'false');
  return {
    declared: shape.isLegacy && !isLegacyTuple ? new Map() : shape.parts('prefixItems'),
    keyword: shape.isLegacy ? 'additionalItems' : 'items',
    additional: isIgnored ? undefined : unlessTrue(additional),
    unevaluated: shape.comparesNewKeywords ? shape.part('unevaluatedItems') : undefined,
    patterns: new Map(),
  };
}

/** Returns the schema for all items of an array that is not a tuple. */
function itemSchema(shape: Shape): Shape | undefined {
  const items = shape.part('items');
  if (shape.isLegacy) return shape.written('items')?.type === 'array' ? undefined : items;
  return shape.schema.parts.has('prefixItems') || items?.schema.node.type === 'boolean' ? undefined : items;
}

function* compareContent(
  member: 'PROPERTY' | 'ITEM',
  reader: ContentModel,
  writer: ContentModel,
  context: RuleContext,
): Iterable<Finding> {
  const names = new Set([...reader.declared.keys(), ...writer.declared.keys()]);
  context.budget.spend(names.size + reader.patterns.size + writer.patterns.size);
  for (const step of names) {
    const [readerSchema, writerSchema] = [reader, writer].map((model) => memberSchema(model, step, context));
    if (typeof readerSchema === 'string' || typeof writerSchema === 'string') {
      const pattern = typeof readerSchema === 'string' ? readerSchema : writerSchema;
      const message = `Eddy cannot match it with the pattern ${pattern}. Declare it in both schemas, or simplify the pattern.`;
      yield { type: 'PATTERN_NOT_SUPPORTED', step, message };
    } else if (readerSchema && writerSchema) {
      yield { reader: readerSchema, writer: writerSchema, step };
    } else if (readerSchema && isOpen(writer) && readerSchema.kind !== 'any') {
      const message = `The writer does not declare it and has no "${writer.keyword}": false, so it may hold any value. Declare it in both schemas, or give it the schema {}.`;
      yield { type: `${member}_ADDED_TO_OPEN_CONTENT_MODEL`, step, marked: readerSchema, message };
    } else if (writerSchema && !isOpen(reader) && writerSchema.kind !== 'false') {
      const message = 'The writer allows it, and the reader does not declare it. Declare it in the reader.';
      yield { type: `${member}_REMOVED_FROM_CLOSED_CONTENT_MODEL`, step, message };
    }
  }
  yield* compareRemaining(reader.keyword, reader.additional, writer.additional);
  const unevaluatedKeyword = member === 'ITEM' ? 'unevaluatedItems' : 'unevaluatedProperties';
  yield* compareRemaining(unevaluatedKeyword, reader.unevaluated, writer.unevaluated);
}

/**
 * Returns the schema of a member, or undefined if the model is open or closed. Returns the text of a pattern
 * if the result depends on it and RE2 does not support it.
 */
function memberSchema(model: ContentModel, name: string, context: RuleContext): Shape | string | undefined {
  const declared = model.declared.get(name);
  if (declared) return declared;
  for (const [pattern, shape] of model.patterns) {
    const matches = context.patterns.matches(pattern, name);
    if (matches !== false) return matches ? shape : pattern;
  }
  const remaining = model.additional ?? (model.unevaluated?.kind === 'any' ? undefined : model.unevaluated);
  return remaining?.kind === 'false' ? undefined : remaining;
}

/** Confluent treats an object with `patternProperties` as closed for names that match no pattern. */
function isOpen({ additional, unevaluated, patterns }: ContentModel): boolean {
  return additional === undefined && patterns.size === 0 && (unevaluated?.kind ?? 'any') === 'any';
}

function* compareRemaining(keyword: string, reader?: Shape, writer?: Shape): Iterable<Finding> {
  if (reader === undefined || writer?.kind === 'false') return;
  if (reader.kind === 'false')
    yield { ...keywordAdded('CONTENT_MODEL_CLOSED', `"${keyword}": false`), marked: reader };
  else if (writer) yield { reader, writer, step: '*' };
  else yield { ...keywordAdded('CONTENT_MODEL_NARROWED', `a schema in "${keyword}"`), marked: reader };
}

function* compareDependencies(reader: Shape, writer: Shape, { budget }: RuleContext): Iterable<Finding> {
  const [dependencies, writerDependencies] = [readDependencies(reader), readDependencies(writer)];
  budget.spend(dependencies.size + writerDependencies.size);
  for (const [key, { name, keyword, shape, isList }] of dependencies) {
    const counterpart = writerDependencies.get(key)?.shape;
    if (isList) {
      const writerNames = new Set(counterpart?.schema.strings('required'));
      const added = shape.schema.strings('required').filter((other) => !writerNames.has(other));
      budget.spend(writerNames.size + added.length);
      if (added.length === 0) continue;
      const message = `If it is present, only the reader requires "${added.join('", "')}". Use the same list in "${keyword}".`;
      yield { type: 'DEPENDENCY_ADDED', step: name, marked: shape, message };
    } else if (counterpart) {
      yield { reader: shape, writer: counterpart };
    } else {
      yield {
        ...keywordAdded('DEPENDENCY_ADDED', `a schema for it in "${keyword}"`),
        step: name,
        marked: shape,
      };
    }
  }
}

/** A property can have a list of names and a schema as dependencies, so the key contains the form. */
function readDependencies(object: Shape) {
  const keywords = object.isLegacy ? ['dependencies'] : ['dependentRequired', 'dependentSchemas'];
  return new Map(
    keywords.flatMap((keyword) => {
      const written = object.written(keyword);
      const members = written?.type === 'object' ? written.members : [];
      return members.flatMap(({ name: { value: name }, value }) => {
        const [shape, isList] = [object.part(keyword, name), value.type === 'array'];
        return shape ? [[`${isList} ${name}`, { name, keyword, shape, isList }] as const] : [];
      });
    }),
  );
}

function hasDefault(property: Shape): boolean {
  const value = property.written('default');
  return value !== undefined && property.kind !== '$ref' && (property.isLegacy || value.type !== 'null');
}

function isTrue(node: JsonNode | undefined): boolean {
  return node?.type === 'boolean' && node.value;
}

function unlessTrue(shape: Shape | undefined): Shape | undefined {
  return isTrue(shape?.schema.node) ? undefined : shape;
}
