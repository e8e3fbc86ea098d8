/** Recognizes the calls that parse a text as a number, a UUID, a time or an enum. */
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import type { PayloadType } from '../payloadType.ts';
import { findScalarType, javaTimePattern } from './builtinTypes.ts';
import type { ClassIndex } from './classIndex.ts';
import { evaluateText } from './evaluateText.ts';
import { findVariable, type JvmCall, listCalls } from './expressions.ts';
import type { JvmMethod } from './jvmClass.ts';
import { getSimpleName } from './jvmType.ts';
import { readEnumInputs } from './readEnumValues.ts';

const numberText: PayloadType = { kind: 'string', format: 'decimal' };
const unknownText: PayloadType = { kind: 'unknownText' };
const numberParserPattern =
  /^(?:(?:parse|to)(?:Long|Int|Short|Double|Float|BigDecimal|BigInteger)(?:OrNull)?|Big(?:Decimal|Integer))$/;

/** Returns the text that a call accepts. `split` and calls without arguments parse their receiver. */
export function readTextParser(call: JvmCall, method: JvmMethod, index: ClassIndex): PayloadType | undefined {
  const { name, receiver } = call;
  if (numberParserPattern.test(name)) return numberText;
  if (name === 'split') return unknownText;
  const dateText = name === 'parse' ? readDateFormatText(receiver, method, index) : undefined;
  if (dateText !== undefined) return dateText;
  const className = (name === 'enumValueOf' ? call.typeArgument : receiver?.text) ?? '';
  const simpleName = getSimpleName({ name: className });
  if (!/^[A-Z]\w*$/.test(simpleName)) return undefined;
  if (name === 'valueOf' && /^(?:Long|Integer|Short|Double|Float)$/.test(simpleName)) return numberText;
  if (/^(?:UUID\.fromString|Uuid\.parse)$/.test(`${simpleName}.${name}`)) return findScalarType(simpleName);
  if (name === 'parse' && javaTimePattern.test(simpleName))
    return readTimeText(simpleName, call.arguments[1], method, index);
  const declared = index.resolve({ name: className, scope: method.owner });
  if (declared?.kind !== 'enum') return undefined;
  const values = readEnumInputs(declared, name, index);
  if (values.length === 0) return undefined;
  // Other texts get no warning, because the listener may change their case or catch the exception.
  return { kind: 'union', options: [{ kind: 'enum', values }, { kind: 'string' }] };
}

/** Returns undefined if the receiver is no `DateFormat`. */
function readDateFormatText(
  receiver: SyntaxNode | undefined,
  method: JvmMethod,
  index: ClassIndex,
): PayloadType | undefined {
  const variable = findVariable(receiver, method);
  const creation = listCalls(variable?.initializer ?? receiver).find(
    ({ name }) => name === 'SimpleDateFormat',
  );
  if (creation === undefined && !variable?.type?.name.endsWith('DateFormat')) return undefined;
  const pattern = evaluateText(creation?.arguments[0], method.owner, index);
  return pattern === undefined ? unknownText : { kind: 'formattedTime', pattern };
}

function readTimeText(
  className: string,
  formatter: SyntaxNode | undefined,
  method: JvmMethod,
  index: ClassIndex,
): PayloadType | undefined {
  const source = findVariable(formatter, method)?.initializer ?? formatter;
  if (source === undefined || /\bISO_(?!WEEK|ORDINAL)/.test(source.text)) return findScalarType(className);
  const factory = listCalls(source).find(({ name }) => name === 'ofPattern');
  const pattern = evaluateText(factory?.arguments[0], method.owner, index);
  if (pattern !== undefined) return { kind: 'formattedTime', pattern };
  // An unresolved reference becomes a note on the sample.
  return { kind: 'reference', name: 'DateTimeFormatter', resolve: () => undefined };
}
