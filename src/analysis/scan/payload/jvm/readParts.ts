/** Reads the key and the headers that a listener's parameters require. */

import type { PartType, PayloadSite } from '../payloadType.ts';
import { findAnnotation, getWord, hasAnnotation, listValues } from './annotations.ts';
import { listPattern } from './builtinTypes.ts';
import type { ClassIndex } from './classIndex.ts';
import { findSerializerFormat } from './clientConfig.ts';
import { evaluateText } from './evaluateText.ts';
import { getCode, listCalls } from './expressions.ts';
import { JsonBinder } from './jsonBinder.ts';
import type { JvmClass, JvmMethod, JvmVariable } from './jvmClass.ts';
import { getSimpleName, type JvmType } from './jvmType.ts';

const keyHeaderPattern = /\bRECEIVED_(?:MESSAGE_)?KEY$|^"kafka_received(?:Message)?Key"$/;
/** The headers that Spring adds or reads itself. */
const containerHeaderPattern = /^(?:kafka_(?!correlationId)|id$|timestamp$|__TypeId__$)/;
const numberTypes = new Map([
  ['long', 'long'],
  ['int', 'integer'],
  ['integer', 'integer'],
  ['short', 'short'],
  ['double', 'double'],
  ['float', 'float'],
]);

/** Returns true for a parameter that receives something other than the value. */
export function isMetadataParameter(parameter: JvmVariable): boolean {
  return (
    hasAnnotation(parameter, 'Header', 'Headers') ||
    /^(?:Acknowledge?ment|(?:Kafka)?Consumer|\w*Metadata|(?:Message)?Headers|\w*HeaderAccessor)$/.test(
      getSimpleName(parameter.type ?? { name: '' }),
    )
  );
}

/** @param recordKey the key type of a parameter such as `ConsumerRecord<Long, Order>` */
export function readKey(
  parameters: readonly JvmVariable[],
  recordKey: JvmType | undefined,
  serializerClass: string | undefined,
  index: ClassIndex,
): PartType | undefined {
  const parameter = parameters.find((candidate) =>
    keyHeaderPattern.test(getHeaderName(candidate)?.text ?? ''),
  );
  const isRequired = parameter !== undefined && isRequiredParameter(parameter);
  const type = parameter === undefined ? recordKey : getElementType(parameter.type);
  const format =
    serializerClass === undefined ? getNumberFormat(type) : findSerializerFormat(serializerClass);
  if (format !== undefined && numberTypes.has(format))
    return { type: { kind: /double|float/.test(format) ? 'number' : 'integer' }, isRequired, format };
  if (serializerClass?.includes('UUID')) return { type: { kind: 'string', format: 'uuid' }, isRequired };
  if (parameter === undefined && (type === undefined || /^(?:Object|Any|Void)$/.test(type.name)))
    return undefined;
  return { type: convertPart(type, index), isRequired, format: format === 'string' ? undefined : format };
}

export function readHeaders(
  { parameters, owner, body }: JvmMethod,
  index: ClassIndex,
): PayloadSite['headers'] {
  const lookedUp = listCalls(body).flatMap(({ name: method, node, arguments: [nameNode] }) => {
    const name = method === 'lastHeader' ? evaluateText(nameNode, owner, index) : undefined;
    if (name === undefined || containerHeaderPattern.test(name)) return [];
    // `lastHeader("tenant").value()` fails without the header, unless a condition guards it.
    const isRequired = node.next?.type === '.' && !/\bif\b|\?/.test(getCode(body).split(node.text)[0] ?? '');
    return { name, type: { kind: 'string' } as const, isRequired };
  });
  const declared = parameters.flatMap((parameter) => {
    if (!hasAnnotation(parameter, 'Header')) return [];
    const nameNode = getHeaderName(parameter);
    let name = nameNode === undefined ? parameter.name : evaluateText(nameNode, owner, index);
    if (nameNode?.text.endsWith('KafkaHeaders.CORRELATION_ID')) name = 'kafka_correlationId';
    if (name === undefined || containerHeaderPattern.test(name)) return [];
    const type = getElementType(parameter.type);
    // Spring Kafka converts the bytes of a header to a number as big-endian binary.
    const format = getNumberFormat(type);
    return { name, type: convertPart(type, index), isRequired: isRequiredParameter(parameter), format };
  });
  const headers = [...declared, ...lookedUp];
  return headers.filter((header) => headers.find(({ name }) => name === header.name) === header);
}

/** Returns `key` or `header NAME` for a parameter with `@Header`. */
export function findParameterPart(
  parameter: JvmVariable,
  owner: JvmClass,
  index: ClassIndex,
): string | undefined {
  if (!hasAnnotation(parameter, 'Header')) return undefined;
  const nameNode = getHeaderName(parameter);
  if (keyHeaderPattern.test(nameNode?.text ?? '')) return 'key';
  return `header ${evaluateText(nameNode, owner, index) ?? parameter.name}`;
}

function getHeaderName(parameter: JvmVariable) {
  return listValues(findAnnotation(parameter, 'Header'), 'value', 'name')[0];
}

/** A batch listener receives a list, which can contain null. */
function isRequiredParameter(parameter: JvmVariable): boolean {
  const header = findAnnotation(parameter, 'Header');
  const { type } = parameter;
  return (
    getWord(header, 'required') !== 'false' &&
    header?.attributes.has('defaultValue') !== true &&
    !hasAnnotation(parameter, 'Nullable') &&
    type?.isNullable !== true &&
    getElementType(type) === type
  );
}

function getElementType(type: JvmType | undefined): JvmType | undefined {
  return type !== undefined && (type.name === 'Optional' || listPattern.test(type.name))
    ? type.arguments[0]
    : type;
}

function getNumberFormat(type: JvmType | undefined): string | undefined {
  return numberTypes.get(type?.name.toLowerCase() ?? '');
}

function convertPart(type: JvmType | undefined, index: ClassIndex): PartType['type'] {
  const isText = type === undefined || /^(?:ByteArray|Bytes|Object|Any)$/.test(type.name);
  return isText ? { kind: 'string' } : new JsonBinder(index, {}).convert(type);
}
