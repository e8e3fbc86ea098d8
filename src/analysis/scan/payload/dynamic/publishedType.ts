/** Infers the type of the value that a call publishes. */
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import type { PayloadSite, PayloadType } from '../payloadType.ts';
import { type Dialect, getInitializer } from './dialect.ts';
import {
  type CallParts,
  getKeywordArgument,
  listChildren,
  readAlternatives,
  readCall,
  readEntries,
  readItems,
  readLiteral,
  readMember,
  unwrap,
} from './expressions.ts';
import { anyType, describeType, expand, findField, flatten, stringType, withoutNull } from './typeAlgebra.ts';

/** The functions and methods that serialize a value and keep its fields. */
const serializingFunction =
  /^(?:JSON\.stringify|Buffer\.from|\w*json\.dumps|dumps|(?:dataclasses\.)?asdict|bytes|jsonable_encoder|instanceToPlain)$/;
const serializingMethod = /^(?:encode|model_dump|model_dump_json|dict|json|dumps|asdict)$/;
const resultTypes: readonly (readonly [RegExp, PayloadType])[] = [
  [/^(?:toISOString|isoformat|Date|now|utcnow)$/, { kind: 'string', format: 'date-time' }],
  [/^(?:randomUUID|uuid|uuidv4|uuid4)$/, { kind: 'string', format: 'uuid' }],
  [/^(?:String|toString|str)$/, stringType],
  [/^(?:int|len|parseInt|getTime|randint)$/, { kind: 'integer' }],
  [/^(?:Number|float|parseFloat|time|uniform|round)$/, { kind: 'number' }],
];
const valueOption = ['value', 'message', 'payload', 'data', 'event'];

/** Returns no site unless exactly one argument is an object with known fields. */
export function findPublishedSites(node: SyntaxNode, dialect: Dialect): readonly PayloadSite[] {
  const call = readCall(node);
  if (call === undefined) return [];
  const types = listValueArguments(call, dialect)
    .map((argument) => withoutNull(inferType(argument, dialect)))
    .filter((type) => flatten(type, dialect.sources).fields.length > 0);
  const [value] = types;
  if (value === undefined || types.length > 1) return [];
  return [{ site: dialect.sources.locate(node), typeName: describeType(value), value }];
}

function listValueArguments(call: CallParts, dialect: Dialect): readonly SyntaxNode[] {
  const named = valueOption.flatMap((name) => getKeywordArgument(call, name) ?? []);
  if (named.length > 0) return named;
  const readObject = (node: SyntaxNode | undefined) => readEntries(node && getInitializer(node, dialect));
  return call.values.flatMap((argument) => {
    const entries = readObject(argument);
    const messages = entries.get('messages');
    if (messages) return readObject(readItems(getInitializer(messages, dialect))?.[0]).get('value') ?? [];
    if (entries.has('topic')) return valueOption.flatMap((name) => entries.get(name) ?? []);
    // NestJS takes an object with `value` for a record.
    const isRecord =
      entries.has('value') &&
      [...entries.keys()].every((key) => /^(?:key|value|headers|partition)$/.test(key));
    return isRecord ? (entries.get('value') ?? []) : [argument];
  });
}

function inferType(node: SyntaxNode | undefined, dialect: Dialect): PayloadType {
  return (node && dialect.sources.step(() => inferNodeType(node, dialect))) ?? anyType;
}

function inferNodeType(node: SyntaxNode, dialect: Dialect): PayloadType | undefined {
  const created = dialect.readCreatedType(node);
  if (created !== undefined) return created;
  if (unwrap(node) !== node) return inferType(unwrap(node), dialect);
  const literal = readLiteral(node);
  if (typeof literal === 'number')
    return { kind: Number.isInteger(literal) && node.type === 'integer' ? 'integer' : 'number' };
  if (typeof literal === 'boolean') return { kind: 'boolean' };
  if (node.type.endsWith('string')) return stringType;
  if (node.type === 'object' || node.type === 'dictionary') return inferObjectType(node, dialect);
  const items = readItems(node);
  if (items !== undefined) return { kind: 'list', item: inferType(items[0], dialect) };
  const call = readCall(node);
  if (call !== undefined) return inferResultType(call, dialect);
  if (readAlternatives(node)) return inferType(node.named[0], dialect);
  const member = readMember(node);
  if (member?.name === '__dict__') return inferType(member.object, dialect);
  const field = member && findField(inferType(member.object, dialect), member.name, dialect.sources);
  if (field !== undefined) return field.type;
  const declaration = dialect.resolve(node);
  const annotation = declaration?.field('type');
  if (annotation) return dialect.readAnnotation(annotation);
  return inferType(declaration?.field('value') ?? declaration?.field('right'), dialect);
}

function inferObjectType(node: SyntaxNode, dialect: Dialect): PayloadType {
  const parents = listChildren(node)
    .filter(({ type }) => type === 'spread_element' || type === 'dictionary_splat')
    .map((spread) => inferType(spread.named[0], dialect));
  // Without the fields of a spread, the description would be misleading.
  if (parents.some((parent) => expand(parent, dialect.sources).kind === 'any')) return anyType;
  const fields = [...readEntries(node)].map(([name, value]) => {
    const constant = /(?:type|event|event_?name|status)$/i.test(name)
      ? dialect.readConstant(value)
      : undefined;
    const type: PayloadType =
      constant === undefined
        ? inferType(value, dialect)
        : { kind: 'union', options: [{ kind: 'enum', values: [constant] }, stringType] };
    return { name, type, isRequired: false };
  });
  return { kind: 'object', parents, fields, isInferred: true };
}

function inferResultType({ callee, name, receiver, values }: CallParts, dialect: Dialect) {
  if (serializingFunction.test(callee.text)) return inferType(values[0], dialect);
  if (serializingMethod.test(name)) return inferType(receiver, dialect);
  if (receiver?.text === 'Date') return { kind: 'integer' } as const;
  const converted = name === 'str' ? inferType(values[0], dialect) : undefined;
  if (converted?.kind === 'string') return converted;
  const annotation = dialect.findFunction(callee)?.field('return_type');
  if (annotation) return dialect.readAnnotation(annotation);
  return resultTypes.find(([pattern]) => pattern.test(name))?.[1];
}
