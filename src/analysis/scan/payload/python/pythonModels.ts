/** Reads a Python class as JSON: Pydantic models, dataclasses, `TypedDict`, Faust records and enums. */
import { textAt } from '../../code/syntax/nodes.ts';
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import {
  getKeywordArgument,
  getLastName,
  listChildren,
  listParameters,
  readCall,
  readEntries,
  readItems,
} from '../dynamic/expressions.ts';
import { anyType, createEnum, createUnknown, type TypeBindings } from '../dynamic/typeAlgebra.ts';
import type { Field, PayloadType } from '../payloadType.ts';
import { type ModelOptions, readField } from './pythonFields.ts';
import { listAssignments, listDecorators } from './pythonNames.ts';
import { type PythonTypes, splitGeneric } from './pythonTypes.ts';

interface Ancestor {
  readonly definition: SyntaxNode;
  readonly bindings: TypeBindings;
}

/** A class and its parents in the workspace, the most basic first, and its parents in libraries. */
interface Lineage {
  readonly classes: Ancestor[];
  readonly libraryBases: { readonly name: string; readonly args: readonly PayloadType[] }[];
}

/** The library classes that add no fields. */
const emptyBase =
  /^(?:BaseModel|GenericModel|SQLModel|AvroBaseModel|AvroModel|TypedDict|NamedTuple|Record|Struct|Generic|ABC|Protocol|object|DataClass\w+Mixin|JSONWizard)$/;
const capitalize = (word: string) => word.charAt(0).toUpperCase() + word.slice(1);
const toCamelCase = (name: string) => name.replace(/(?<=[^_])_+([^_])/g, (_, letter) => letter.toUpperCase());
const aliasGenerators: readonly (readonly [RegExp, (name: string) => string])[] = [
  [/pascal|upper_?camel/i, (name) => capitalize(toCamelCase(name))],
  [/camel/i, toCamelCase],
  [/kebab|replace\(["']_["'], ["']-["']\)/i, (name) => name.replaceAll('_', '-')],
  [/snake/i, (name) => name.replace(/(?<=[a-z\d])[A-Z]/g, '_$&').toLowerCase()],
  [/\.upper\b/, (name) => name.toUpperCase()],
];

export function readClass(
  definition: SyntaxNode,
  args: readonly PayloadType[],
  types: PythonTypes,
): PayloadType {
  const name = textAt(definition, 'name');
  const lineage: Lineage = { classes: [], libraryBases: [] };
  collectLineage(definition, args, lineage, types);
  const { classes, libraryBases } = lineage;
  const findBase = (pattern: RegExp) => libraryBases.find((base) => pattern.test(base.name));
  if (findBase(/^(?:\w*Enum|TextChoices)$/))
    return readEnum(definition, findBase(/^StrEnum$/) !== undefined, types);
  const settings = new Map(classes.flatMap((ancestor) => listSettings(ancestor.definition, types)));
  const isSet = (key: string) => settings.get(key)?.text === 'True';
  const generator = settings.get('alias_generator') ?? settings.get('letter_case') ?? settings.get('rename');
  const generatorText =
    (getKeywordArgument(readCall(generator), 'validation_alias') ?? generator)?.text ?? 'None';
  const isForOutput =
    readCall(generator)?.args.every(({ keyword }) => keyword === 'serialization_alias') === true;
  const generateAlias = isForOutput
    ? undefined
    : aliasGenerators.find(([pattern]) => pattern.test(generatorText))?.[1];
  const acceptsNames = ['populate_by_name', 'validate_by_name', 'allow_population_by_field_name'].some(isSet);
  // With an unknown alias generator, no field name is known.
  if (generatorText !== 'None' && !generateAlias && !isForOutput && !acceptsNames) return createUnknown(name);
  const options = { generateAlias, acceptsNames, defaultsToNone: findBase(/^Record$/) !== undefined };
  const fields = [...new Map(classes.flatMap((ancestor) => listFields(ancestor, options, types))).values()];
  const rootBase = findBase(/^RootModel$/);
  const root =
    fields.find((field) => field.name === (rootBase ? 'root' : '__root__'))?.type ?? rootBase?.args[0];
  if (root !== undefined) return root;
  const parents = libraryBases
    .filter((base) => !emptyBase.test(base.name))
    .map((base) => createUnknown(base.name));
  return { kind: 'object', name, parents, fields, isOpen: /allow/.test(settings.get('extra')?.text ?? '') };
}

export function bindTypeParameters(
  parameters: readonly SyntaxNode[],
  args: readonly PayloadType[],
): TypeBindings {
  return new Map(parameters.map(({ text }, index) => [/^\w*/.exec(text)?.[0] ?? '', args[index] ?? anyType]));
}

function collectLineage(
  definition: SyntaxNode,
  args: readonly PayloadType[],
  lineage: Lineage,
  types: PythonTypes,
): void {
  const bases = listChildren(definition.field('superclasses'))
    .filter(({ type }) => type !== 'keyword_argument')
    .map(splitGeneric);
  const generic = bases.find(({ base }) => getLastName(base) === 'Generic');
  const bindings = bindTypeParameters(
    generic?.args ?? listChildren(definition.field('type_parameters')),
    args,
  );
  // An earlier base overrides a later one.
  for (const { base, args: baseArguments } of bases.toReversed()) {
    const parent = types.names.resolve(base);
    const parentArguments = baseArguments.map((argument) => types.read(argument, bindings).type);
    if (parent?.type !== 'class_definition' || parent === definition)
      lineage.libraryBases.push({ name: types.names.getOriginalName(base), args: parentArguments });
    else if (!lineage.classes.some((ancestor) => ancestor.definition === parent))
      types.sources.step(() => collectLineage(parent, parentArguments, lineage, types));
  }
  lineage.classes.push({ definition, bindings });
}

/** Returns the keywords of the class and its decorators, `model_config`, and Pydantic 1's `Config`. */
function listSettings(definition: SyntaxNode, types: PythonTypes): (readonly [string, SyntaxNode])[] {
  const assigned = listAssignments(definition)
    .find((assignment) => textAt(assignment, 'left') === 'model_config')
    ?.field('right');
  const config = assigned && types.names.getValue(assigned);
  const nested = listChildren(definition.field('body')).find((member) => textAt(member, 'name') === 'Config');
  const lists = [config, ...listDecorators(definition)].map((call) => call?.field('arguments'));
  const settings = [
    ...[definition.field('superclasses'), ...lists].flatMap(listChildren),
    ...listAssignments(nested),
  ];
  return [
    ...readEntries(config),
    ...settings.flatMap((setting) => {
      const value = setting.field('value') ?? setting.field('right');
      return value ? [[textAt(setting, 0), value] as const] : [];
    }),
  ];
}

/** Returns the own fields by their Python names. A plain class declares them in its constructor. */
function listFields(
  { definition, bindings }: Ancestor,
  options: ModelOptions,
  types: PythonTypes,
): (readonly [string, Field])[] {
  const isPartial = /\btotal\s*=\s*False/.test(textAt(definition, 'superclasses'));
  const attributes = listAssignments(definition)
    .filter(
      (assignment) => assignment.field('type') && !/^(?:\w+\.)?ClassVar\b/.test(textAt(assignment, 'type')),
    )
    .map((assignment) => ({
      pattern: assignment.field('left'),
      annotation: assignment.field('type'),
      defaultValue: assignment.field('right'),
    }));
  const initializer = listChildren(definition.field('body')).find(
    (member) => textAt(member, 'name') === '__init__',
  );
  const declarations = attributes.length === 0 && initializer ? listParameters(initializer) : attributes;
  return declarations.flatMap(({ pattern, annotation, defaultValue }) => {
    const name = pattern?.text ?? '';
    if (name.startsWith('_') || name === 'model_config') return [];
    const declaration = { name, annotation: types.read(annotation, bindings), defaultValue };
    const field = readField(declaration, { ...options, isPartial }, types);
    return field ? [[name, field] as const] : [];
  });
}

function readEnum(definition: SyntaxNode, usesNames: boolean, types: PythonTypes): PayloadType {
  const members = listAssignments(definition).filter(
    (member) => member.field('right') && !textAt(member, 'left').startsWith('_'),
  );
  const values = members.map((member, index) => {
    const value = member.field('right');
    if (readCall(value)?.name === 'auto') return usesNames ? textAt(member, 'left').toLowerCase() : index + 1;
    // A member with several values has a constructor, which by convention makes the first one its value.
    return types.names.readConstant(readItems(value)?.[0] ?? value);
  });
  return createEnum(values);
}
