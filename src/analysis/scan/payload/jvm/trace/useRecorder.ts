/** Applies reads, casts and conversions to the parts of a message, and records them for a trace. */
import type { SyntaxNode } from '../../../code/syntax/syntaxNode.ts';
import { UnknownGuards } from '../../unknownGuards.ts';
import { findScalarType, listPattern } from '../builtinTypes.ts';
import { compareClasses } from '../compareClasses.ts';
import { evaluateText } from '../evaluateText.ts';
import type { JvmCall } from '../expressions.ts';
import type { JvmMethod } from '../jvmClass.ts';
import { isTypeVariable, type JvmType, parseType } from '../jvmType.ts';
import { findTargetType } from '../resolveCall.ts';
import type { ServiceConfig } from '../serviceConfig.ts';
import { isUntyped, unwrapMessage } from '../unwrapMessage.ts';
import {
  findAccessorType,
  findProperty,
  getElement,
  hasDeclaredType,
  identityPattern,
  isUntypedPart,
  lookupPattern,
} from './partAccess.ts';
import { findEnumKey, listEnumClasses, toPropertyName } from './readConstants.ts';
import {
  type ClassOption,
  isTypeSubject,
  type MessagePart,
  type PartUse,
  type TracedBranch,
  type TraceValue,
  unknownOutcomes,
  type ValueTest,
} from './traceValue.ts';

export type TraceResult = TraceValue | undefined;

/** A position in one call of a method. */
export interface TraceFrame {
  readonly method: JvmMethod;
  readonly depth: number;
  readonly variables: Map<string, TraceResult>;
  /** The constant arguments, such as the field name that a helper reads. */
  readonly texts: ReadonlyMap<string, string | undefined>;
  readonly typeArgument?: JvmType | undefined;
  readonly results: TraceResult[];
  /** The conditions that hold here. Undefined in code that the message cannot reach. */
  tests: readonly ValueTest[] | undefined;
}

const textParserPattern = /^(?:read|fromJson|decode|deserial|parse|to(?:Object|Bean)|JSONObject)/;
const treeParserPattern = /^(?:readTree|valueToTree|parseString|JSONObject)$/;
const wrapperPattern =
  /^(?:String|valueOf|toString|ofNullable|of|just|requireNonNull|requireNotNull|checkNotNull)$/;
const scalarParserPattern = /^(?:valueOf|from\w*|of|parse\w*|BigDecimal)$/;
const handOverPattern = /^(?:[A-Z]|publish|save|payload$|from|of$|map[A-Z]|to[A-Z])/;
const envelopeMembers = ['type', 'eventType', 'payload', 'data'];
const dispatchPattern =
  /^(?:get(?:OrDefault)?$|support|canHandle|handle|process|dispatch|execute|accept|apply|on[A-Z])/;

export class UseRecorder {
  readonly uses: PartUse[] = [];
  readonly branches: TracedBranch[] = [];
  readonly unknownGuards = new UnknownGuards();
  readonly #config: ServiceConfig;

  constructor(config: ServiceConfig) {
    this.#config = config;
  }

  addBranch(node: SyntaxNode, { tests, method }: TraceFrame, before: readonly ValueTest[]): void {
    if (tests === undefined || tests.length === before.length) return;
    const isDefault = tests.slice(before.length).every(({ isNegated }) => isNegated);
    this.branches.push({ tests, isDefault, site: this.#config.index.locate(method.owner, node) });
  }

  addResult(node: SyntaxNode, result: TraceResult): void {
    if (/^(?:field|header|key)$/.test(result?.kind ?? '')) this.unknownGuards.addContent(node);
    if (result?.kind === 'outcomes' && (result.whenTrue?.length !== 0 || result.whenFalse?.length !== 0))
      this.unknownGuards.addApplied(node);
  }

  checkGuard(condition: SyntaxNode, { tests, method }: TraceFrame): void {
    const types = tests?.find(({ isNegated }) => !isNegated)?.values;
    this.unknownGuards.check(condition, this.#config.index.locate(method.owner, condition), types);
  }

  readMember(
    owner: TraceResult,
    name: string,
    argument: SyntaxNode | undefined,
    frame: TraceFrame,
  ): TraceResult {
    if (owner === undefined) return undefined;
    const property = toPropertyName(name);
    if (owner.kind === 'field') return this.#readPart(owner, name, argument, frame);
    if (owner.kind === 'record') {
      if (property === 'value' || property === 'payload') return owner.value;
      if (property === 'headers') return { kind: 'headers' };
      if (property === 'key') return { kind: 'key' };
      if (property === 'topic') return { kind: 'topic', name: this.#config.topic };
    }
    if (owner.kind !== 'headers') return identityPattern.test(name) ? owner : undefined;
    const header = this.readText(argument, frame);
    return header === undefined ? undefined : { kind: 'header', path: [header] };
  }

  #readPart(
    part: MessagePart,
    name: string,
    argument: SyntaxNode | undefined,
    frame: TraceFrame,
  ): TraceResult {
    const { index } = this.#config;
    const same = identityPattern.test(name) ? part : undefined;
    if (/^(?:get|getFirst|first)$/.test(name) && listPattern.test(part.type?.name ?? ''))
      return getElement(part);
    if (!isUntypedPart(part)) {
      const declared = part.type && index.resolve(part.type);
      if (declared?.kind !== 'enum') return (argument ? undefined : findProperty(part, name, index)) ?? same;
      const options = listEnumClasses(part, declared, name, this.#config);
      return options.length > 0 ? { kind: 'class', options } : same;
    }
    const typeName = findAccessorType(name);
    if (argument !== undefined && lookupPattern.test(name) && part.type?.name !== 'String') {
      const key = this.readText(argument, frame);
      if (key === undefined) return this.recordUnresolved(part, frame);
      const keys = name === 'at' ? key.split('/').slice(1) : [key];
      const path = [...part.path, ...keys.map((step) => step.replace(/^\d+$/, '[]'))];
      const type = parseType(typeName, frame.method.owner) ?? part.type?.arguments[1];
      const child: MessagePart = { kind: 'field', path, type };
      this.uses.push({ ...child, tests: frame.tests ?? [], isLookup: part.path.length === 0 });
      return /^(?:has|contains)/.test(name) ? unknownOutcomes : child;
    }
    if (typeName === undefined || part.path.length === 0) return same;
    // Every value can be printed, so `toString()` is weaker evidence than a declaration.
    if (name === 'toString' && hasDeclaredType(part)) return part;
    const scalar = this.cast(part, typeName, frame);
    // `toString()` also turns a subtree into JSON text.
    return name === 'toString' ? part : scalar;
  }

  /** Reads `UUID.fromString(part)`, `new BigDecimal(part)` and `Status.valueOf(part)`. */
  parseScalar({ name, receiver }: JvmCall, value: TraceResult, frame: TraceFrame): TraceResult {
    if (
      value === undefined ||
      !('path' in value) ||
      value.path.length === 0 ||
      !scalarParserPattern.test(name)
    )
      return undefined;
    const type = parseType(receiver?.text ?? name, frame.method.owner);
    if (type === undefined) return undefined;
    if (findScalarType(type.name) !== undefined) return this.cast(value, type.name, frame);
    const declared = this.#config.index.resolve(type);
    if (declared?.kind !== 'enum') return undefined;
    const enumKey = findEnumKey(declared, name);
    const unreadFactory = enumKey === undefined ? `${type.name}.${name}` : undefined;
    if (value.kind === 'header') return { ...value, type, unreadFactory, enumKey };
    return this.#record({ ...value, type, unreadFactory, enumKey: enumKey ?? 'name' }, frame);
  }

  convert(
    call: JvmCall,
    receiver: TraceResult,
    values: readonly TraceResult[],
    frame: TraceFrame,
  ): TraceResult {
    const { name } = call;
    const classes = [...values, receiver].filter((value) => value?.kind === 'class');
    if (name === 'constructParametricType' || name === 'constructCollectionType') {
      const [raw, ...typeArguments] = classes.flatMap(({ options }) => options[0]?.type ?? []);
      return raw && { kind: 'class', options: [{ type: { ...raw, arguments: typeArguments }, tests: [] }] };
    }
    const inputs = [...values, receiver].map((value) => (value?.kind === 'record' ? value.value : value));
    const part = inputs.find((value) => value?.kind === 'field');
    const options = classes[0]?.options ?? this.#inferTarget(call, frame);
    if (part === undefined || options.length === 0) {
      if (part !== undefined && /^(?:writeValueAs\w+|toJson)$/.test(name))
        return { ...part, type: undefined };
      return wrapperPattern.test(name) && (name !== 'of' || call.receiver?.text === 'Optional')
        ? values[0]
        : undefined;
    }
    const isText = part.path.length > 0 && part.type?.name === 'String';
    // Other calls with a class, such as a query by ID, do not parse their argument.
    if (name === 'send' || (isText && !textParserPattern.test(name))) return undefined;
    if (name === 'cast') return this.#narrow(part, options[0]?.type, frame);
    const isWhole = part.path.length === 0;
    if (isWhole && !isUntypedPart(part)) return undefined;
    const converted = options.map(({ type: written, tests }) => {
      const type = isTypeVariable(written) ? (frame.typeArgument ?? written) : written;
      const inner = { ...frame, tests: [...(frame.tests ?? []), ...tests] };
      this.addBranch(call.node, inner, frame.tests ?? []);
      return this.#record({ ...part, type, parser: [call, frame.method] }, inner, isText);
    });
    return converted.length === 1 ? converted[0] : undefined;
  }

  #inferTarget(call: JvmCall, { method }: TraceFrame): readonly ClassOption[] {
    const type = treeParserPattern.test(call.name)
      ? parseType('JsonNode', method.owner)
      : findTargetType(call, method);
    return type === undefined ? [] : [{ type, tests: [] }];
  }

  cast(value: TraceResult, typeName: string | undefined, frame: TraceFrame, isTested = false): TraceResult {
    const type = parseType(typeName, frame.method.owner);
    if (value?.kind !== 'field' || type === undefined || isTypeVariable(type)) return value;
    if (isUntyped(type) && !isUntypedPart(value)) return value;
    // A parameter of the type `Object` receives the whole record.
    if (unwrapMessage(type, this.#config.index).value !== type) return { kind: 'record', value };
    return this.#narrow(value, type, frame, isTested);
  }

  /** A helper of several listeners also tests for the classes of the others, which cannot occur here. */
  #narrow(part: MessagePart, type: JvmType | undefined, frame: TraceFrame, isTested = false): TraceResult {
    // A parser can return several classes, of which the trace has only one.
    if (part.parser === undefined && !part.isNarrowed && type !== undefined) {
      const relation = compareClasses(part.type, type, this.#config.index);
      if (relation === 'unrelated') return undefined;
      if (relation === 'supertype') return part;
    }
    this.uses.push({ ...part, type, tests: frame.tests ?? [], isTested });
    return { ...part, type, isNarrowed: true };
  }

  #record(part: MessagePart, { tests = [] }: TraceFrame, isJsonText = false): MessagePart {
    this.uses.push({ ...part, tests, isJsonText });
    return part;
  }

  recordUnresolved(part: MessagePart, { tests = [] }: TraceFrame): undefined {
    this.uses.push({ kind: 'field', path: part.path, tests, isUnresolved: true });
  }

  /** A handler that is selected at run time can read further fields, and accepts only some types. */
  recordDispatch({ name }: JvmCall, values: readonly TraceResult[], frame: TraceFrame): undefined {
    const isDispatch = dispatchPattern.test(name);
    for (const part of values.filter((value) => value?.kind === 'field')) {
      const isTree = isUntypedPart(part) && (part.path.length === 0 || part.type?.name !== 'String');
      // Constructors are not traced, and a stored message is parsed later.
      const leavesTrace = isDispatch || (part.path.length === 0 && handOverPattern.test(name));
      if ((isTree && leavesTrace) || (isDispatch && isTypeSubject(part))) this.recordUnresolved(part, frame);
      if (!isDispatch || part.path.length > 0) continue;
      for (const member of envelopeMembers) {
        const property = findProperty(part, member, this.#config.index);
        if (property?.type?.name === 'String') this.recordUnresolved(property, frame);
      }
    }
  }

  readText(node: SyntaxNode | undefined, { texts, method, variables }: TraceFrame): string | undefined {
    if (node === undefined || variables.has(node.text)) return texts.get(node?.text ?? '');
    return evaluateText(node, method.owner, this.#config.index);
  }
}
