/** Reads one field of a model, or one parameter of a handler: its wire name, default and constraints. */
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import { type CallParts, getKeywordArgument, readCall } from '../dynamic/expressions.ts';
import { type Constraints, createField, createUnknown, withoutNull } from '../dynamic/typeAlgebra.ts';
import type { Field } from '../payloadType.ts';
import type { Annotation, PythonTypes } from './pythonTypes.ts';

/** The settings of a class that affect its fields. */
export interface ModelOptions {
  readonly generateAlias?: ((name: string) => string) | undefined;
  /** True if the Python name is accepted besides an alias. */
  readonly acceptsNames?: boolean | undefined;
  /** True in a `TypedDict` with `total=False`. */
  readonly isPartial?: boolean | undefined;
  /** True in a Faust record, where `Optional` implies a default. */
  readonly defaultsToNone?: boolean | undefined;
}

const fieldFunction = /^(?:\w*Field|field|ib|attrib|Header)$/;
const aliasKeywords = ['validation_alias', 'alias', 'input_name', 'field_name', 'name'];
const constraintKeywords = new Map([
  ['gt', 'exclusiveMinimum'],
  ['ge', 'minimum'],
  ['min_value', 'minimum'],
  ['lt', 'exclusiveMaximum'],
  ['le', 'maximum'],
  ['max_value', 'maximum'],
  ['multiple_of', 'multipleOf'],
  ['min_length', 'minLength'],
  ['max_length', 'maxLength'],
  ['min_items', 'minItems'],
  ['max_items', 'maxItems'],
  ['pattern', 'pattern'],
  ['regex', 'pattern'],
]);

export interface FieldDeclaration {
  readonly name: string;
  readonly annotation: Annotation;
  readonly defaultValue: SyntaxNode | undefined;
}

/** Returns undefined for a field that is not read from the message. */
export function readField(
  { name, annotation, defaultValue }: FieldDeclaration,
  options: ModelOptions,
  types: PythonTypes,
): Field | undefined {
  const assigned = readCall(defaultValue);
  const descriptor = assigned && fieldFunction.test(assigned.name) ? assigned : undefined;
  const calls = [...(annotation.metadata ?? []), ...(descriptor ? [descriptor] : [])];
  // dataclasses-json nests its options in `field(metadata=config(…))`.
  calls.push(...calls.flatMap((call) => readCall(getKeywordArgument(call, 'metadata')) ?? []));
  const getOption = (keyword: string) =>
    calls.map((call) => getKeywordArgument(call, keyword)).findLast(Boolean);
  if (getOption('init')?.text === 'False') return undefined;
  const positional = descriptor?.name === 'Header' ? undefined : descriptor?.values[0];
  const fallback = descriptor || !defaultValue ? (positional ?? getOption('default')) : defaultValue;
  const hasDefault =
    (fallback !== undefined && fallback.text !== '...') ||
    (getOption('default_factory') ?? getOption('factory')) !== undefined ||
    getOption('required')?.text === 'False' ||
    (options.defaultsToNone === true &&
      annotation.type.kind === 'union' &&
      annotation.type.options.some(({ kind }) => kind === 'null'));
  const alias = aliasKeywords.map(getOption).find(Boolean);
  const choices = readCall(alias)?.name === 'AliasChoices' ? (readCall(alias)?.values ?? []) : [alias];
  const names = choices
    .map((choice) => types.names.readConstant(choice))
    .filter((choice) => typeof choice === 'string');
  const [wireName = options.generateAlias?.(name) ?? name, ...aliases] = names;
  if (options.acceptsNames && wireName !== name) aliases.push(name);
  // A plain validator replaces the parsing of the annotated type.
  const isCustom = calls.some((call) => call.name === 'PlainValidator');
  return createField({
    name: wireName,
    type: isCustom ? createUnknown('PlainValidator') : annotation.type,
    isRequired: annotation.isRequired ?? (!hasDefault && options.isPartial !== true),
    aliases,
    constraints: readConstraints(annotation, calls, types),
  });
}

function readConstraints(
  annotation: Annotation,
  calls: readonly CallParts[],
  types: PythonTypes,
): Constraints {
  const constraints = { ...annotation.constraints };
  const isList = withoutNull(annotation.type).kind === 'list';
  for (const call of calls) {
    for (const { keyword, value } of call.args) {
      // The annotated-types package has a class for each keyword, such as `Gt(0)` and `MinLen(1)`.
      const name = constraintKeywords.get(keyword ?? call.name.toLowerCase().replace(/len$/, '_length'));
      const limit = name && types.names.readConstant(value);
      if (name === undefined || limit === undefined || typeof limit === 'boolean') continue;
      if (typeof limit === 'number' || name === 'pattern')
        constraints[isList ? name.replace('Length', 'Items') : name] = limit;
    }
  }
  return constraints;
}
