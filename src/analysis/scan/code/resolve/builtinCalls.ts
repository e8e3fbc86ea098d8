/**
 * Evaluates common calls that exist in every language, such as calls that create a list, format a string or
 * supply a default. The calls are recognised by name.
 */
import {
  formatCall,
  getFlagDefaultIndex,
  keyIterationCall,
  listFactory,
  listPreservingCall,
  mapCall,
  mapFactory,
  mapLookupCall,
  pairFactory,
  passThroughCall,
  topicObjectFactory,
  wrapperCall,
} from '../callPatterns.ts';
import {
  anyElement,
  type Call,
  type Expression,
  expressionText,
  type Mapping,
  type Sequence,
  simpleName,
  unknownValue,
} from '../program.ts';
import { collectionViews, createSequence, getJoinedParts, joinCall, listKeys } from './lists.ts';
import {
  createMapFromArguments,
  createMapFromPairs,
  createPairFromArguments,
  getConstants,
} from './mappings.ts';
import type { ValueLookup } from './openFile.ts';
import { readLiteralMember } from './readLiteralMember.ts';
import type { ResolvedValues } from './resolvedValues.ts';
import { markVariableDefaults, resolveDefault, resolveSettingLookup } from './settingLookups.ts';
import { fillTemplate, splitLiteral } from './stringLiterals.ts';

const regexSyntax = /[\\[*+]/;
const otherSeparator = /[\s|;]/;

/**
 * Returns the possible results of a call, or the call itself if it is not recognised. `receivers` are the
 * possible values of `x` in `x.method()`.
 */
export function resolveBuiltinCall(
  call: Call,
  receivers: ResolvedValues,
  values: ValueLookup,
): ResolvedValues {
  const { arguments: args } = call;
  const name = simpleName(call.callee) ?? '';
  const { resolve } = values;
  const defaultIndex = getFlagDefaultIndex(name, args.length);
  if (defaultIndex !== undefined) return values.resolveArgument(call, defaultIndex);
  if (mapCall.test(name) && args.length > 0)
    return [createSequence(args.slice(-1).map(({ value }) => value))];
  if (name === 'array_map') return [createSequence(args.slice(0, 1).map(({ value }) => value))];
  if (mapLookupCall.test(name) && receivers.some(({ kind }) => kind === 'mapping'))
    return resolveLookup(call, values);
  if (keyIterationCall.test(name) && args.length === 1) {
    const keys = values
      .resolveArgument(call, 0)
      .flatMap((value) => (value.kind === 'mapping' ? [listKeys(value)] : []));
    if (keys.length > 0) return keys;
    if (name === 'iter') return values.resolveArgument(call, 0);
  }
  if (name === 'next' && args.length > 0)
    return values
      .resolveArgument(call, 0)
      .flatMap((list) => (list.kind === 'sequence' ? list.items.flatMap(resolve) : []));
  if (listPreservingCall.test(name)) return receivers.filter(({ kind }) => kind === 'sequence');
  const literals = receivers.filter(isLiteral);
  const index = getListIndex(call);
  if (literals.length > 0 && index !== undefined)
    return literals.flatMap((list) => readLiteralMember(list, index)).flatMap(resolve);
  if (literals.length > 0 && passThroughCall.test(name))
    return literals.flatMap((value) => resolveSplit(value, call, values));
  if (/^split$/i.test(name) && args.length === 2)
    return values.resolveArgument(call, 0).flatMap((value) => resolveSplit(value, call, values, 1));
  const collectionView = collectionViews.get(name);
  if (collectionView !== undefined) return resolveCollection(call, values).map(collectionView);
  if (formatCall.test(name)) return resolveFormat(call, values);
  if (joinCall.test(name)) return values.join(getJoinedParts(call, resolve));
  if (pairFactory.test(name) && args.length === 2) return [createPairFromArguments(call)];
  if (mapFactory.test(name)) return createMapFromPairs(call, resolve);
  if (name === 'of' && call.callee.kind === 'member' && /Map$/.test(simpleName(call.callee.object) ?? ''))
    return [createMapFromArguments(call, resolve)];
  if (listFactory.test(name)) return [createSequence(args.map(({ value }) => value))];
  if (wrapperCall.test(name)) return values.resolveArgument(call, 0);
  if (/^(?:topic|Stream|Table)$/.test(name) && topicObjectFactory.test(expressionText(call.callee)))
    return [
      ...args.flatMap((argument) => (argument.name === undefined ? resolve(argument.value) : [])),
      call,
    ];
  // `topic.trim()`, `getenv("TOPIC").getOrElse("orders")`
  const settings = passThroughCall.test(name) ? receivers.filter(isSetting) : [];
  return [
    ...markVariableDefaults([
      ...resolveDefault(call, resolve),
      ...resolveSettingLookup(call, resolve),
      ...settings.flatMap((setting) => resolveSplit(setting, call, values)),
    ]),
    ...resolveStoredValue(call, values),
    call,
  ];
}

/**
 * Resolves `config.getString(KEY)` to the value from `config.put(KEY, "orders")`, if the key contains
 * "topic".
 */
function resolveStoredValue(call: Call, values: ValueLookup): ResolvedValues {
  const isConstantKey = /(?:^|\.)[A-Z][A-Z\d_]*$|[tT]opic/.test(
    expressionText(call.arguments[0]?.value ?? unknownValue),
  );
  if (!isConstantKey || !/^get(?:String|Property)?$/i.test(simpleName(call.callee) ?? '')) return [];
  return values
    .resolveArgument(call, 0)
    .flatMap((key) =>
      key.kind === 'text' && /topic/i.test(key.value) ? values.resolveStored(key.value) : [],
    );
}

/** Returns the index in `list.get(1)`. */
function getListIndex({ callee, arguments: [first] }: Call): string | undefined {
  if (simpleName(callee) !== 'get' || first?.value.kind !== 'unknown') return undefined;
  return first.value.integer;
}

function isSetting(value: Expression): boolean {
  return value.kind === 'text' && value.setting !== undefined;
}

function isLiteral(value: Expression): boolean {
  return value.kind === 'text' ? !isSetting(value) : value.kind === 'sequence' || value.kind === 'mapping';
}

/** Resolves a map lookup such as `topics.get("orders", fallback)`. */
function resolveLookup(call: Call, values: ValueLookup): ResolvedValues {
  const { callee, offset } = call;
  if (callee.kind !== 'member') return [];
  const key = values.resolveArgument(call, 0).find((value) => value.kind === 'text');
  const entry = values.resolve({
    kind: 'member',
    object: callee.object,
    name: key?.value ?? anyElement,
    offset,
  });
  return [...entry, ...values.resolveArgument(call, 1)];
}

/** Resolves `"orders.{}".format(x)` and `sprintf("orders.%s", x)`. All arguments must have a known value. */
function resolveFormat(call: Call, values: ValueLookup): ResolvedValues {
  const { callee, arguments: args } = call;
  const receivers = callee.kind === 'member' ? values.resolve(callee.object) : [];
  const isReceiverTemplate = receivers.some(({ kind }) => kind === 'text');
  const formatArgs = isReceiverTemplate ? args : args.slice(1);
  return (isReceiverTemplate ? receivers : values.resolveArgument(call, 0)).flatMap((template) =>
    template.kind === 'text' ? values.join(fillTemplate(template, formatArgs)) : [],
  );
}

/**
 * Resolves the mapping, list, enum or class of constants that `Object.values(topics)` or `topics.values()`
 * reads.
 */
function resolveCollection(
  { callee, arguments: args }: Call,
  values: ValueLookup,
): readonly (Mapping | Sequence)[] {
  const content = args[0]?.value ?? (callee.kind === 'member' ? callee.object : undefined);
  if (content === undefined) return [];
  const constants = getConstants(simpleName(content) ?? '', values.scopes);
  if (constants.entries.length > 0) return [createSequence(constants.entries.map(({ value }) => value))];
  return values.resolve(content).filter((value) => value.kind === 'mapping' || value.kind === 'sequence');
}

/** Returns the parts of a string if the call splits it, and otherwise the value itself. */
function resolveSplit(
  value: Expression,
  call: Call,
  values: ValueLookup,
  separatorIndex = 0,
): ResolvedValues {
  if (value.kind !== 'text' || !/^split/i.test(simpleName(call.callee) ?? '')) return [value];
  // The linker supplies all items of a setting, so an index cannot select one.
  if (isSetting(value)) return [{ ...value, pieceIndex: 'unknown' }];
  const separator = values.resolveArgument(call, separatorIndex).find((argument) => argument.kind === 'text');
  if (separator !== undefined && !regexSyntax.test(separator.value))
    return splitLiteral(value, separator.value);
  // Without the separator, only a list with commas can be read, because no topic name contains a comma.
  const pieces = splitLiteral(value, ',');
  if (pieces.some((piece) => otherSeparator.test(piece.value))) return [];
  return pieces.map((piece) => ({ ...piece, pieceIndex: 'unknown' }));
}
