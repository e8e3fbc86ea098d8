/**
 * Compares a JSON value with a declared type. Unlike the validator of JSON Schema, it follows the rules of
 * deserializers: an optional field can be null, a field can have aliases, and a time can be a number.
 */
import { findSimilarName } from '../../../base/text/findSimilarName.ts';
import { type JsonNode, type JsonObject, printJson } from '../../schema/exactJson.ts';
import { jsonSchemaType } from '../../schema/jsonSchema/values.ts';
import { createRenameFix, createTypeFix, type ShapeFix, type ShapeWarning } from './compareShape.ts';
import type { DeclaredPayload, PayloadSchema } from './declaredPayload.ts';
import { findExpectedText, violatesFormat } from './findExpectedText.ts';
import { isTime } from './sampleTime.ts';
import { isJsonText, type JsonField, type JsonType, parseJsonBytes } from './topicShape.ts';

export const unknownFieldTemplate = '{1} has no field {0}.';
export const wrongTypeTemplate = 'The field {0} has the type {1}, but {2} declares the type {3}.';
const wrongFormatTemplate = 'The field {0} is {1}, but {2} needs a value such as {3}.';

const maxItems = 100;
const maxListedSymbols = 10;

/** `owner` is the name of the class that declares the field. */
type OwnedField = JsonField & { readonly owner: string };

/** The first value of a warning about a field is the field's path. */
export function checkValue(bytes: Uint8Array, payload: DeclaredPayload): readonly ShapeWarning[] {
  const node = payload.isQuoted ? parseJsonBytes(bytes) : undefined;
  if (node?.type === 'string') return checkContent(Buffer.from(node.value), payload);
  if (node?.type === 'object' || node?.type === 'array')
    return [describeWrongType({ path: '', name: '', node, owner: 'JsonDeserializer<String>' }, 'string')];
  return checkContent(bytes, payload);
}

export function isFormatWarning({ template }: ShapeWarning): boolean {
  return template === wrongFormatTemplate;
}

function checkContent(
  bytes: Uint8Array,
  { value: schema, typeName }: DeclaredPayload,
): readonly ShapeWarning[] {
  const options = schema?.anyOf?.filter(({ type }) => type !== 'null') ?? [schema];
  if (
    schema === undefined ||
    !options.every((option) => option?.type === 'object' || option?.type === 'array')
  )
    return [];
  const node = parseJsonBytes(bytes);
  if (node !== undefined) return checkField({ path: '', name: '', node, owner: typeName }, schema);
  // A large value is not parsed.
  if (isJsonText(bytes)) return [];
  return [
    {
      field: 'value',
      template: 'The value is not valid JSON, so it cannot be read as {0}.',
      values: [typeName],
    },
  ];
}

function checkField(field: OwnedField, schema: PayloadSchema): readonly ShapeWarning[] {
  const { node, path } = field;
  if (node.type === 'null' || schema['x-unknown']) return [];
  if (schema.anyOf !== undefined) {
    const options = schema.anyOf.filter(({ type }) => type !== 'null');
    const results = options.map((option) => checkField(field, option));
    results.sort((a, b) => a.length - b.length);
    return results.find((warnings) => warnings.every(isFormatWarning)) ?? results[0] ?? [];
  }
  if (schema.enum !== undefined) return checkSymbol(field, schema.enum);
  if (!hasType(node, schema)) return [describeWrongType(field, schema.type ?? '')];
  if (node.type === 'string') return checkFormat(node.value, field, schema);
  if (node.type === 'object') return checkObject(node, field, schema);
  if (node.type !== 'array') return [];
  return node.items
    .slice(0, maxItems)
    .flatMap((item) => checkField({ ...field, path: `${path}[]`, node: item }, schema.items ?? {}));
}

function hasType(node: JsonNode, schema: PayloadSchema): boolean {
  const { type, format } = schema;
  if (type === undefined || type === node.type || type === jsonSchemaType(node)) return true;
  // Jackson writes a time as a number or as a list of numbers by default.
  if (isTime(schema)) return node.type === 'number' || node.type === 'array';
  return node.type === 'number' && (format === 'decimal' || format === 'duration');
}

function describeWrongType(field: OwnedField, type: string): ShapeWarning {
  const { path, node, owner } = field;
  if (path === '') {
    const template = 'The value has the type {0}, but {1} needs the type {2}.';
    return { field: 'value', template, values: [node.type, owner, type] };
  }
  return {
    field: 'value',
    template: wrongTypeTemplate,
    values: [path, node.type, owner, type],
    fix: createTypeFix(field, type === 'integer' ? 'number' : (type as JsonType)),
  };
}

function checkFormat(
  text: string,
  { path, node, owner }: OwnedField,
  schema: PayloadSchema,
): readonly ShapeWarning[] {
  const example = findExpectedText(text, schema);
  if (example === undefined || !violatesFormat(text, schema)) return [];
  const values = [path, printJson(node).slice(0, 40), owner, example];
  return [{ field: 'value', template: wrongFormatTemplate, values }];
}

function checkSymbol(
  { path, node, owner }: OwnedField,
  symbols: NonNullable<PayloadSchema['enum']>,
): readonly ShapeWarning[] {
  if ('value' in node && symbols.some((symbol) => symbol === node.value)) return [];
  const listed =
    symbols.slice(0, maxListedSymbols).join(', ') + (symbols.length > maxListedSymbols ? ', …' : '');
  const template = 'The field {0} is {1}, but {2} allows only {3}.';
  return [{ field: 'value', template, values: [path, printJson(node).slice(0, 40), owner, listed] }];
}

function checkObject(node: JsonObject, parent: OwnedField, schema: PayloadSchema): readonly ShapeWarning[] {
  const { properties = {}, required = [], additionalProperties = true, title: owner = parent.owner } = schema;
  const toPath = (name: string): string => (parent.path === '' ? name : `${parent.path}.${name}`);
  const declared = new Map(
    Object.entries(properties).flatMap(([name, type]) =>
      [name, ...(type['x-aliases'] ?? [])].map((alias) => [alias, { name, type }] as const),
    ),
  );
  const missing = new Set(required);
  const warnings = node.members.flatMap(({ name: { value: name }, value }): readonly ShapeWarning[] => {
    const { name: declaredName = name, type = additionalProperties } = declared.get(name) ?? {};
    if (type === true) return [];
    const path = toPath(name);
    if (type === false) {
      const fix = findRenameFix(name, Object.keys(properties), node);
      return [{ field: 'value', template: unknownFieldTemplate, values: [path, owner], fix }];
    }
    if (value.type !== 'null' || allowsNull(type)) missing.delete(declaredName);
    return checkField({ path, name, node: value, owner }, type);
  });
  const template = 'The field {0} has no value, but {1} requires one.';
  return [
    ...warnings,
    ...[...missing].map((name) => ({ field: 'value' as const, template, values: [toPath(name), owner] })),
  ];
}

function allowsNull(schema: PayloadSchema): boolean {
  return (
    schema.anyOf?.some(allowsNull) ?? (schema.type === 'null' || (schema.type ?? schema.enum) === undefined)
  );
}

function findRenameFix(
  name: string,
  names: readonly string[],
  { members }: JsonObject,
): ShapeFix | undefined {
  const similar = findSimilarName(name, names)?.name;
  if (similar === undefined || members.some((member) => member.name.value === similar)) return undefined;
  return createRenameFix(name, similar);
}
