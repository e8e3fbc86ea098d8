/**
 * Reports the errors that protoc finds after parsing, such as duplicate names and numbers, and features that
 * proto3 does not support.
 */
import { partitionPoint } from '../../../base/collections/partitionPoint.ts';
import type { SchemaProblem } from '../schema.ts';
import {
  type DescriptorProto,
  type EnumDescriptorProto,
  type FieldDescriptorProto,
  FieldDescriptorProto_Label as Label,
  FieldDescriptorProto_Type as Type,
} from './library.ts';
import { maxFieldNumber } from './parseContext.ts';
import type { ProtoFile } from './readFile.ts';

type Report = (node: object, message: string) => void;

export function validateProtoFile({ descriptor, ranges }: ProtoFile): readonly SchemaProblem[] {
  const problems: SchemaProblem[] = [];
  const report: Report = (node, message) => {
    const { start, end } = ranges.get(node) ?? { start: 0, end: 0 };
    problems.push({ start, end, message });
  };
  const isProto3 = descriptor.syntax === 'proto3';
  const { messageType, enumType, extension, service } = descriptor;
  checkNames([...messageType, ...enumType, ...enumValues(enumType), ...extension, ...service], report);
  for (const type of enumType) checkEnum(type, isProto3, report);
  for (const message of messageType) checkMessage(message, isProto3, report);
  return problems;
}

function checkMessage(message: DescriptorProto, isProto3: boolean, report: Report): void {
  const { field, oneofDecl, nestedType, enumType, extension } = message;
  checkNames(
    [...field, ...oneofDecl, ...nestedType, ...enumType, ...enumValues(enumType), ...extension],
    report,
  );
  const byNumber = new Map<number, string>();
  const isReserved = createRangeTest(message.reservedRange);
  const isForExtensions = createRangeTest(message.extensionRange);
  const reservedNames = new Set(message.reservedName);
  const numberProblem = ({ name, number }: FieldDescriptorProto): string | undefined => {
    if (number < 1 || number > maxFieldNumber) return `A field number must be from 1 to ${maxFieldNumber}.`;
    if (number >= 19_000 && number <= 19_999) return 'The numbers 19000 to 19999 are reserved by Protobuf.';
    if (isReserved(number)) return `The number ${number} is reserved.`;
    if (isForExtensions(number)) return `The number ${number} is reserved for extensions.`;
    return reservedNames.has(name) ? `The name ${name} is reserved.` : undefined;
  };
  for (const candidate of field) {
    const problem =
      numberProblem(candidate) ?? (isProto3 ? proto3Problem(candidate) : defaultProblem(candidate));
    const otherName = byNumber.get(candidate.number);
    if (problem !== undefined) report(candidate, problem);
    else if (otherName !== undefined)
      report(candidate, `${otherName} already uses the number ${candidate.number}.`);
    byNumber.set(candidate.number, candidate.name);
  }
  const usedOneofs = new Set(
    field
      .filter((candidate) => Object.hasOwn(candidate, 'oneofIndex'))
      .map((candidate) => candidate.oneofIndex),
  );
  for (const [index, oneof] of oneofDecl.entries()) {
    if (!usedOneofs.has(index)) {
      report(oneof, 'A oneof must have at least one field.');
    }
  }
  const key = message.options?.mapEntry ? field[0] : undefined;
  if (key !== undefined && invalidKeyTypes.has(key.type)) {
    report(key, 'Map keys must be strings, integers or booleans.');
  }
  for (const type of enumType) checkEnum(type, isProto3, report);
  for (const nested of nestedType) checkMessage(nested, isProto3, report);
}

const invalidKeyTypes: ReadonlySet<Type> = new Set([
  Type.DOUBLE,
  Type.FLOAT,
  Type.BYTES,
  Type.MESSAGE,
  Type.ENUM,
  Type.GROUP,
]);

interface Range {
  readonly start: number;
  /** The exclusive end. */
  readonly end: number;
}

/**
 * Returns a function that tests whether a number is in one of the ranges. It uses binary search, because a
 * file may have many fields and many ranges.
 */
function createRangeTest(ranges: readonly Range[]): (number: number) => boolean {
  const sorted = ranges.toSorted((a, b) => a.start - b.start);
  const ends: number[] = [];
  for (const { end } of sorted) ends.push(Math.max(end, ends.at(-1) ?? 0));
  return (number) => {
    const startedCount = partitionPoint(sorted, ({ start }) => start <= number);
    return number < (ends[startedCount - 1] ?? 0);
  };
}

function proto3Problem(field: FieldDescriptorProto): string | undefined {
  const { label, type } = field;
  if (Object.hasOwn(field, 'defaultValue')) return 'proto3 does not allow default values.';
  if (label === Label.REQUIRED) return 'proto3 does not allow required fields.';
  return type === Type.GROUP ? 'proto3 does not allow groups.' : undefined;
}

/** Checks that a default matches the field type. `link.ts` checks enum defaults. */
function defaultProblem(field: FieldDescriptorProto): string | undefined {
  const { type, defaultValue } = field;
  if (
    !Object.hasOwn(field, 'defaultValue') ||
    type === Type.STRING ||
    type === Type.BYTES ||
    type === Type.ENUM
  ) {
    return undefined;
  }
  const isFloatingPoint = type === Type.DOUBLE || type === Type.FLOAT;
  const pattern =
    type === Type.BOOL ? /^(?:true|false)$/ : isFloatingPoint ? /^-?(?:inf|nan|\d.*)$/ : /^-?\d+$/;
  return pattern.test(defaultValue) ? undefined : 'The default value does not match the type of the field.';
}

function checkEnum(type: EnumDescriptorProto, isProto3: boolean, report: Report): void {
  const [first] = type.value;
  if (first === undefined) report(type, 'An enum must have at least one value.');
  else if (isProto3 && first.number !== 0) report(first, 'The first value of an enum must be 0 in proto3.');
  if (type.options?.allowAlias) return;
  const byNumber = new Map<number, string>();
  for (const value of type.value) {
    const otherName = byNumber.get(value.number);
    if (otherName !== undefined) report(value, `${otherName} already uses the number ${value.number}.`);
    byNumber.set(value.number, value.name);
  }
}

/**
 * Returns the values of enums. In Protobuf, their names belong to the scope that contains the enum, not to
 * the enum itself.
 */
function enumValues(enums: readonly EnumDescriptorProto[]): readonly { readonly name: string }[] {
  return enums.flatMap(({ value }) => value);
}

function checkNames(nodes: readonly { readonly name: string }[], report: Report): void {
  const seen = new Set<string>();
  for (const node of nodes) {
    if (seen.has(node.name)) report(node, `${node.name} appears twice.`);
    seen.add(node.name);
  }
}
