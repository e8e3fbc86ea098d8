/**
 * The values of calls that every language has, recognised by their names: lists, maps, formats, joins and
 * defaults.
 */
import {
  collects,
  flagDefault,
  formats,
  iterates,
  keepsList,
  looksUp,
  mapsEach,
  mapsPairs,
  pairs,
  passesOn,
  wraps,
} from './callWords.ts';
import { joinedBy, joins, keysOf, sequence, viewsOf } from './lists.ts';
import { defaultOf, settingsOf } from './lookups.ts';
import { mapOf, mapOfPairs, pairOf } from './mappings.ts';
import {
  anyElement,
  type Call,
  type Expression,
  lastName,
  type Mapping,
  other,
  type Sequence,
  said,
} from './program.ts';
import { pieces, templateParts } from './texts.ts';
import type { Values } from './values.ts';

type Found = readonly Expression[];

/**
 * `receivers` are the values of the object that the call is made on. The call itself is the value of an
 * unknown call.
 */
export function resolveBuiltinCall(call: Call, receivers: Found, values: Values): Found {
  const { arguments: given } = call;
  const name = lastName(call.callee) ?? '';
  const { resolve } = values;
  const flag = flagDefault(name, given.length);
  if (flag !== undefined) return values.argument(call, flag);
  if (mapsEach.test(name) && given.length > 0) return [sequence(given.slice(-1).map(({ value }) => value))];
  if (name === 'array_map') return [sequence(given.slice(0, 1).map(({ value }) => value))];
  if (looksUp.test(name) && receivers.some(({ kind }) => kind === 'mapping')) return lookUp(call, values);
  if (iterates.test(name) && given.length === 1) {
    const keys = values
      .argument(call, 0)
      .flatMap((value) => (value.kind === 'mapping' ? [keysOf(value)] : []));
    if (keys.length > 0) return keys;
    if (name === 'iter') return values.argument(call, 0);
  }
  if (name === 'next' && given.length > 0)
    return values
      .argument(call, 0)
      .flatMap((list) => (list.kind === 'sequence' ? list.items.flatMap(resolve) : []));
  if (keepsList.test(name)) return receivers.filter(({ kind }) => kind === 'sequence');
  const literals = receivers.filter(isLiteral);
  if (literals.length > 0 && passesOn.test(name))
    return literals.flatMap((value) => split(value, call, values));
  if (/^split$/i.test(name) && given.length === 2)
    return values.argument(call, 0).flatMap((value) => split(value, call, values, 1));
  const view = viewsOf.get(name);
  if (view !== undefined) return contentOf(call, values).map(view);
  if (formats.test(name)) return format(call, values);
  if (joins.test(name)) return values.join(joinedBy(call, receivers, resolve));
  if (pairs.test(name) && given.length === 2) return [pairOf(call)];
  if (mapsPairs.test(name)) return mapOfPairs(call, resolve);
  if (name === 'of' && call.callee.kind === 'member' && /Map$/.test(lastName(call.callee.of) ?? ''))
    return [mapOf(call, resolve)];
  if (collects.test(name)) return [sequence(given.map(({ value }) => value))];
  if (wraps.test(name)) return values.argument(call, 0);
  // `topic.trim()`, `getenv("TOPIC").getOrElse("orders")`
  const settings = passesOn.test(name) ? receivers.filter(isSetting) : [];
  return [
    ...defaultOf(call, resolve),
    ...settingsOf(call, resolve),
    ...settings,
    ...readBack(call, values),
    call,
  ];
}

/** `config.getString(KEY)` returns what `config.put(KEY, "orders")` stored, if the key is about a topic. */
function readBack(call: Call, values: Values): Found {
  const isConstantKey = /(?:^|\.)[A-Z][A-Z\d_]*$|[tT]opic/.test(said(call.arguments[0]?.value ?? other));
  if (!isConstantKey || !/^get(?:String|Property)?$/i.test(lastName(call.callee) ?? '')) return [];
  return values
    .argument(call, 0)
    .flatMap((key) => (key.kind === 'text' && /topic/i.test(key.value) ? values.storedAt(key.value) : []));
}

function isSetting(value: Expression): boolean {
  return value.kind === 'text' && value.setting !== undefined;
}

function isLiteral(value: Expression): boolean {
  return value.kind === 'text' ? !isSetting(value) : value.kind === 'sequence' || value.kind === 'mapping';
}

/** `topics.get("orders", fallback)` */
function lookUp(call: Call, values: Values): Found {
  const { callee, at } = call;
  if (callee.kind !== 'member') return [];
  const key = values.argument(call, 0).find((value) => value.kind === 'text');
  const entry = values.resolve({ kind: 'member', of: callee.of, name: key?.value ?? anyElement, at });
  return [...entry, ...values.argument(call, 1)];
}

/** `"orders.{}".format(x)` and `sprintf("orders.%s", x)` have a value if all their arguments have one. */
function format(call: Call, values: Values): Found {
  const { callee, arguments: given } = call;
  const receivers = callee.kind === 'member' ? values.resolve(callee.of) : [];
  const isReceiverTemplate = receivers.some(({ kind }) => kind === 'text');
  const fill = isReceiverTemplate ? given : given.slice(1);
  return (isReceiverTemplate ? receivers : values.argument(call, 0)).flatMap((template) =>
    template.kind === 'text' ? values.join(templateParts(template, fill)) : [],
  );
}

/** The mapping, list, enum or class of constants that `Object.values(topics)` and `topics.values()` read. */
function contentOf({ callee, arguments: given }: Call, values: Values): readonly (Mapping | Sequence)[] {
  const content = given[0]?.value ?? (callee.kind === 'member' ? callee.of : undefined);
  if (content === undefined) return [];
  const constants = values.constantsOf(lastName(content) ?? '');
  if (constants.entries.length > 0) return [sequence(constants.entries.map(({ value }) => value))];
  return values.resolve(content).filter((value) => value.kind === 'mapping' || value.kind === 'sequence');
}

/** The parts of a text if the call splits it, otherwise the value itself. */
function split(value: Expression, call: Call, values: Values, separatorIndex = 0): Found {
  if (value.kind !== 'text' || !/^split/i.test(lastName(call.callee) ?? '')) return [value];
  const separator = values.argument(call, separatorIndex).find((argument) => argument.kind === 'text');
  return pieces(value, separator?.value ?? ',');
}
