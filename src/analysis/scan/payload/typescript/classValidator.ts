/** Applies the decorators of class-validator and class-transformer to a field. */
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import { type CallParts, readCall, readEntries, readLiteral } from '../dynamic/expressions.ts';
import { type Constraints, stringType, withoutNull } from '../dynamic/typeAlgebra.ts';
import type { Field, PayloadType } from '../payloadType.ts';
import type { TypescriptTypes } from './typescriptTypes.ts';

const decoratorTypes = new Map<string, PayloadType>([
  ['IsUUID', { kind: 'string', format: 'uuid' }],
  ['IsEmail', { kind: 'string', format: 'email' }],
  ['IsUrl', { kind: 'string', format: 'uri' }],
  ['IsDateString', { kind: 'string', format: 'date-time' }],
  ['IsISO8601', { kind: 'string', format: 'date-time' }],
  ['IsNumberString', { kind: 'string', format: 'decimal' }],
  ['IsBase64', { kind: 'string', format: 'byte' }],
  ['IsInt', { kind: 'integer' }],
]);
/** The keywords that the arguments of a decorator set. */
const argumentKeywords = new Map([
  ['Min', ['minimum']],
  ['Max', ['maximum']],
  ['MinLength', ['minLength']],
  ['MaxLength', ['maxLength']],
  ['Length', ['minLength', 'maxLength']],
  ['ArrayMinSize', ['minItems']],
  ['ArrayMaxSize', ['maxItems']],
]);
const fixedConstraints = new Map<string, Constraints>([
  ['IsPositive', { exclusiveMinimum: 0 }],
  ['IsNegative', { exclusiveMaximum: 0 }],
  ['ArrayNotEmpty', { minItems: 1 }],
  ['IsMongoId', { pattern: '^[0-9a-f]{24}$' }],
]);

export function listDecorators(node: SyntaxNode): readonly CallParts[] {
  return node.fields('decorator').flatMap((decorator) => readCall(decorator.named[0]) ?? []);
}

/** Returns undefined for an excluded field. */
export function applyDecorators(field: Field, node: SyntaxNode, types: TypescriptTypes): Field | undefined {
  let { name, type, isRequired } = field;
  const constraints: Constraints = {};
  for (const decorator of listDecorators(node)) {
    const [first] = decorator.values;
    const options = readEntries(decorator.values.at(-1));
    if (decorator.name === 'Exclude' && !options.has('toPlainOnly')) return undefined;
    if (decorator.name === 'IsOptional') isRequired = false;
    if (decorator.name === 'Expose') name = String(readLiteral(options.get('name')) ?? name);
    if (decorator.name === 'IsString' && type.kind === 'any') type = stringType;
    const isChoice = /^(?:IsEnum|IsIn)$/.test(decorator.name) && first !== undefined;
    const narrowed = isChoice ? types.readValues(first) : decoratorTypes.get(decorator.name);
    const isList = withoutNull(type).kind === 'list';
    if (narrowed && narrowed.kind !== 'any') type = isList ? { kind: 'list', item: narrowed } : narrowed;
    if (options.has('each')) continue;
    Object.assign(constraints, fixedConstraints.get(decorator.name));
    for (const [index, keyword] of (argumentKeywords.get(decorator.name) ?? []).entries()) {
      const limit = types.names.readConstant(decorator.values[index]);
      if (typeof limit === 'number') constraints[keyword] = limit;
    }
    if (decorator.name === 'Matches') Object.assign(constraints, types.readPattern(first));
  }
  return { name, type, isRequired, constraints };
}
