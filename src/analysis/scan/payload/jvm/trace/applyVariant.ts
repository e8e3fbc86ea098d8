/** Completes a message's type with the inner classes, read fields and fixed values of one variant. */
import type { Discriminator, PayloadGap } from '../../../../../formats/messages/shape/declaredPayload.ts';
import type { Field, PayloadSite, PayloadType } from '../../payloadType.ts';
import { findCallMapper } from '../findMapper.ts';
import { JsonBinder } from '../jsonBinder.ts';
import type { ServiceConfig } from '../serviceConfig.ts';
import type { FixedValue, Variant } from './listVariants.ts';
import { isUntypedPart } from './partAccess.ts';
import type { PartUse } from './traceValue.ts';

type Change = (field: Field, wirePath: readonly string[]) => Field;

const anyType: PayloadType = { kind: 'any' };
const maxAliasDepth = 8;

/** Returns no site if the type cannot have the variant's values, as with another subtype. */
export function applyVariant(
  base: PayloadSite,
  variant: Variant,
  config: ServiceConfig,
): readonly PayloadSite[] {
  let value = applyUses(base.value, variant.uses, config);
  for (const { subject, values } of variant.excluded.filter((test) => test.subject.kind === 'field'))
    value = changeField(value, subject.path, (field) => excludeValues(field, values));
  const declared = { ...base, value: applyConversions(base.value, variant.uses, config) };
  let site: PayloadSite | undefined = { ...base, value, declared };
  for (const fixed of variant.fixed) site &&= fixValue(site, fixed);
  if (site === undefined) return [];
  site = variant.unknownGuards.annotate(site);
  const isBranch = site.discriminator !== base.discriminator;
  return [{ ...site, gaps: listGaps(site, variant), site: (isBranch && variant.site) || base.site }];
}

/** Adds the classes that the listener converts parts to. Other uses, such as `asInt()`, declare nothing. */
export function applyConversions(
  base: PayloadType,
  uses: readonly PartUse[],
  config: ServiceConfig,
): PayloadType {
  const isConversion = (use: PartUse): boolean =>
    use.isJsonText === true || (use.parser !== undefined && !isUntypedPart(use));
  const value = applyUses(base, uses, config, isConversion);
  const readsFields = uses.some(({ isLookup, path }) => isLookup && path[0] !== '[]');
  return value.kind === 'any' && readsFields ? { kind: 'object', fields: [], isOpen: true } : value;
}

function applyUses(
  base: PayloadType,
  uses: readonly PartUse[],
  config: ServiceConfig,
  setsType: (use: PartUse) => boolean = () => true,
): PayloadType {
  let value = base;
  // The listener can read a field from a tree, and then parse a class that lacks this field.
  for (const {
    path: [name],
    isLookup,
  } of uses)
    if (isLookup && name !== undefined && name !== '[]') value = addField(value, name);
  // An outer part must have its type before its fields are looked up.
  const sorted = uses
    .filter((use) => use.path.length > 0 && setsType(use))
    .sort((a, b) => a.path.length - b.path.length);
  for (const use of sorted)
    value = changeField(value, use.path, (field) => {
      // `applyParsedTexts` handles the strings of classes.
      if (field.member !== undefined && field.type.kind === 'string' && !use.isJsonText) return field;
      return { ...field, type: applyUse(field.type, use, config) };
    });
  return value;
}

function listGaps(
  { typeName, value, gaps: baseGaps = [] }: PayloadSite,
  { uses, fixed, isTruncated }: Variant,
): readonly PayloadGap[] {
  const fields = new Set(uses.filter(({ isUnresolved }) => isUnresolved).map(({ path }) => path.join('.')));
  for (const { subject } of fixed) fields.delete(subject.path.join('.'));
  for (const use of uses)
    if (use.parser !== undefined && !isUntypedPart(use)) fields.delete(use.path.join('.'));
  // A class declares all its fields.
  if (value.kind === 'reference') fields.delete('');
  const gaps = [...fields].map((field): PayloadGap => ({ field, typeName, reason: 'untyped' }));
  for (const { path, unreadFactory } of [...fixed.map(({ subject }) => subject), ...uses]) {
    const field = path.join('.');
    if (unreadFactory !== undefined && !gaps.some((gap) => gap.field === field))
      gaps.push({ field, typeName: unreadFactory, reason: 'guessed' });
  }
  if (isTruncated) gaps.unshift({ field: '', typeName, reason: 'untraced' });
  else gaps.unshift(...baseGaps);
  return gaps;
}

function addField(type: PayloadType, name: string): PayloadType {
  if (type.kind !== 'reference') return type;
  const resolved = type.resolve();
  if (resolved?.type.kind !== 'object') return type;
  const { fields } = resolved.type;
  if (fields.some((field) => ignoreNaming(field.name) === ignoreNaming(name))) return type;
  const extended = { ...resolved.type, fields: [{ name, type: anyType, isRequired: false }, ...fields] };
  return { ...type, resolve: () => ({ ...resolved, type: extended }) };
}

function applyUse(current: PayloadType, use: PartUse, config: ServiceConfig): PayloadType {
  if (current.kind === 'jsonText')
    return { ...current, content: applyUse(current.content, { ...use, isJsonText: false }, config) };
  const mapper = use.parser === undefined ? {} : findCallMapper(...use.parser, config);
  const used = new JsonBinder(config.index, mapper).convert(use.type);
  if (use.isJsonText) return { kind: 'jsonText', content: used };
  const known = resolveType(current);
  if (known.kind === 'any') return used;
  if (isUntypedPart(use)) return current;
  if (known.kind === 'map' || (known.kind === 'list' && used.kind === 'list')) return used;
  if (known.kind === 'union' && used.kind === 'reference') return used;
  if (known.kind !== 'string' || known.format !== undefined) return current;
  // The listener reads a text and then parses it, so the value must remain a text.
  if (used.kind === 'number' || used.kind === 'integer') return { kind: 'string', format: 'decimal' };
  return used.kind === 'boolean' ? current : used;
}

function excludeValues(field: Field, excluded: readonly string[]): Field {
  const type = resolveType(field.type);
  if (type.kind === 'union' && type.options[0]?.kind === 'enum') {
    const known = excludeValues({ ...field, type: type.options[0] }, excluded).type;
    return { ...field, type: { ...type, options: type.options.with(0, known) } };
  }
  if (type.kind !== 'enum') return field;
  const constants = excluded.map((text) => toConstant(text, type));
  const values = type.values.filter((value) => !constants.includes(value));
  const defaultSpellings = type.defaultSpellings?.filter((text) => values.includes(toConstant(text, type)));
  return values.length === 0 ? field : { ...field, type: { kind: 'enum', values, defaultSpellings } };
}

function fixValue(site: PayloadSite, { subject, value: text }: FixedValue): PayloadSite | undefined {
  const guess = subject.unreadFactory === undefined ? {} : { isGuessed: true };
  if (subject.kind === 'header') {
    const name = subject.path.join('.');
    const declared = site.headers?.find((header) => header.name === name);
    const others = site.headers?.filter((header) => header !== declared) ?? [];
    const header = { ...declared, name, type: { kind: 'enum', values: [text] }, isRequired: true } as const;
    return {
      ...site,
      headers: [header, ...others],
      discriminator: site.discriminator ?? { kind: 'header', name, value: text, ...guess },
    };
  }
  let { discriminator } = site;
  let isPossible = true;
  const value = changeField(site.value, subject.path, (field, wirePath) => {
    const type = resolveType(field.type);
    const constant = toConstant(text, type);
    if (type.kind === 'enum' && type.values.length === 1) isPossible = type.values[0] === constant;
    discriminator ??= { kind: 'field', name: wirePath.join('.'), value: constant, ...guess };
    return { ...field, type: { kind: 'enum', values: [constant] }, isRequired: true };
  });
  return isPossible ? { ...site, value, discriminator } : undefined;
}

function toConstant(text: string, type: PayloadType): Discriminator['value'] {
  if (type.kind === 'enum') {
    const respelled = type.values[type.defaultSpellings?.indexOf(text) ?? -1];
    return respelled ?? type.values.find((value) => String(value) === text) ?? text;
  }
  if (type.kind === 'union' && type.options[0]?.kind === 'enum') return toConstant(text, type.options[0]);
  if (type.kind === 'boolean') return text === 'true';
  const isNumber = (type.kind === 'integer' || type.kind === 'number') && Number.isFinite(Number(text));
  return isNumber ? Number(text) : text;
}

function resolveType(type: PayloadType): PayloadType {
  let resolved = type;
  for (let depth = 0; depth < maxAliasDepth && resolved.kind === 'reference'; depth++)
    resolved = resolved.resolve()?.type ?? resolved;
  return resolved;
}

/** Changes the field at a path. A tree or a map gains the field, but a class does not. */
function changeField(
  type: PayloadType,
  path: readonly string[],
  change: Change,
  wirePath: readonly string[] = [],
): PayloadType {
  const [name = '', ...rest] = path;
  const descend = (field: Field): Field => {
    const fieldPath = [...wirePath, field.name];
    if (rest.length === 0) return change(field, fieldPath);
    if (field.member !== undefined && !canContain(field.type, rest)) return field;
    return { ...field, type: changeField(field.type, rest, change, fieldPath) };
  };
  const create = (fieldType: PayloadType): Field => descend({ name, type: fieldType, isRequired: false });
  switch (type.kind) {
    case 'reference': {
      const resolved = type.resolve();
      const target = resolveType(resolved?.type ?? type);
      if (resolved === undefined || target.kind === 'reference') return type;
      const changed = { ...resolved, type: changeField(target, path, change, wirePath) };
      return { ...type, resolve: () => changed };
    }
    case 'jsonText':
      return { ...type, content: changeField(type.content, path, change, wirePath) };
    case 'list':
      return name === '[]' ? { kind: 'list', item: create(type.item).type } : type;
    // A subtree that the listener also prints has been recorded as a string.
    case 'string':
    case 'any':
    case 'map':
      if (name === '[]') return { kind: 'list', item: create(anyType).type };
      return { kind: 'object', fields: [create(anyType)], isOpen: true };
    case 'object': {
      const isTree = type.name === undefined;
      const found = type.fields.find((field) =>
        isTree ? field.name === name : ignoreNaming(field.name) === ignoreNaming(name),
      );
      if (found !== undefined)
        return { ...type, fields: type.fields.with(type.fields.indexOf(found), descend(found)) };
      return isTree && name !== '[]' ? { ...type, fields: [...type.fields, create(anyType)] } : type;
    }
    default:
      return type;
  }
}

/** Returns false if a traced path contradicts a declared type, which is the stronger evidence. */
function canContain(declared: PayloadType, [name, ...rest]: readonly string[]): boolean {
  if (name === undefined) return true;
  if (declared.kind === 'list') return canContain(declared.item, rest);
  if (declared.kind === 'map') return name !== '[]';
  return declared.kind !== 'string';
}

/** A naming strategy changes only the case and the separators of a property's name. */
function ignoreNaming(name: string): string {
  return name.replaceAll(/[-_.]/g, '').toLowerCase();
}
