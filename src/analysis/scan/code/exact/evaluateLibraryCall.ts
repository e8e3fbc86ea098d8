/** Evaluates the calls of standard libraries whose result is certain. */
import { equalsAny } from '../../patterns.ts';
import { formatCall, listFactory, mapFactory, orElseCall, pairFactory } from '../callPatterns.ts';
import { type Call, type Expression, expressionText, simpleName, spreadKey } from '../program.ts';
import { isLookup } from '../resolve/settingLookups.ts';
import { fillTemplate } from '../resolve/stringLiterals.ts';
import {
  createNumber,
  createText,
  type ExactEntry,
  type ExactValue,
  entryKeySuffix,
  joinValues,
  type LazyValue,
  toText,
} from './exactValue.ts';

const returnsArgument = equalsAny({
  casts: /u?int(?:16|32|64)?|str|[sS]tring|Number|Some|(?:\w+\.)?(?:Fixed|(?:String)?Ptr)/,
  parsers: /(?:\w+\.)?(?:parse(?:Int|Short|Long)|Atoi|Itoa)|(?:int|short)\.Parse/,
  trimming: /strings\.TrimSpace/,
  boxes: /(?:String|Integer|Short|Long)\.(?:valueOf|toString)|Optional\.of(?:Nullable)?/,
  copies: /Arrays\.stream|\w+\.copyOf|Object\.freeze|(?:Objects\.)?requireNo[nt]Null|list|lazy/,
});
export const filterCall = /filter(?:Not)?|Where/;
const returnsReceiver = equalsAny({
  conversions: /to(?:Int|Short|Long|String)|(?:int|short|long)Value|ToString|to_(?:string|owned|i|s)|trim/,
  lists: /stream|asSequence|to(?:List|Set|Array|TypedArray)|ToList|iter|distinct|sorted/,
  filters: filterCall,
});
const unitsMs: Readonly<Record<string, number>> = {
  days: 86_400_000,
  hours: 3_600_000,
  minutes: 60_000,
  seconds: 1_000,
};

export function evaluateLibraryCall(
  call: Call,
  receiver: ExactValue,
  evaluate: (expression: Expression) => ExactValue,
): ExactValue {
  const name = simpleName(call.callee) ?? '';
  const qualifiedName = expressionText(call.callee);
  const args = call.arguments.map(
    ({ value }) =>
      () =>
        evaluate(value),
  );
  const [first = () => undefined, second] = args;
  if (qualifiedName === 'iter') return readCollectionView(first(), 'keys') ?? first();
  if (returnsArgument.test(qualifiedName)) return first();
  if (/^p?flag\.(?:String|Int)$/.test(qualifiedName)) return second?.();
  if (/^(?:pydantic\.)?Field$/.test(qualifiedName))
    return args[call.arguments.findIndex((argument) => (argument.name ?? 'default') === 'default')]?.();
  if (/^Object\.(?:keys|values|entries)$/.test(qualifiedName)) return callMethod(first(), name, []);
  // Kafka's protocol uses -1 for "the broker's default".
  if (qualifiedName === 'Optional.empty') return createNumber(-1);
  const unit = /^(?:Duration\.of(\w+)|TimeUnit\.(\w+)\.toMillis)$/.exec(qualifiedName)?.slice(1).join('');
  if (unit !== undefined) return createNumber(Number(toText(first())) * Number(unitsMs[unit.toLowerCase()]));
  if (formatCall.test(name)) {
    const value = toText(receiver ?? first());
    if (value === undefined || value.includes('${')) return undefined;
    const values = call.arguments.slice(receiver === undefined ? 1 : 0);
    return joinValues(fillTemplate({ kind: 'text', value, start: 0, end: 0 }, values).map(evaluate));
  }
  const isList = receiver?.kind === 'list' || receiver?.kind === 'setting';
  if (isList && /^(?:map|Select)$/.test(name)) return { kind: 'list', items: args };
  // Java passes a single array as the variable arguments: `Stream.of(Topic.values())`.
  const isSpread = args.length === 1 && /^(?:Stream|List|Set|Arrays)\.(?:of|asList)$/.test(qualifiedName);
  if (isSpread || (isList && name === 'flatMap')) return { kind: 'list', items: args, flattenedBy: call };
  if (receiver !== undefined) return callMethod(receiver, name, args);
  if (!isLookup(call)) return createCollection(name, qualifiedName, args);
  const key = toText(first())?.replaceAll(':', '.');
  return key === undefined
    ? undefined
    : { kind: 'setting', key, fallback: second && args.at(-1), isLookup: true };
}

function callMethod(receiver: ExactValue, name: string, args: readonly LazyValue[]): ExactValue {
  if (returnsReceiver.test(name)) return receiver;
  if (name === 'toMillis') return receiver?.kind === 'text' && receiver.isNumber ? receiver : undefined;
  if (receiver?.kind === 'setting' && orElseCall.test(name) && args.length === 1)
    return { ...receiver, fallback: args[0] };
  return readCollectionView(receiver, /^(?:entrySet|items)$/.test(name) ? 'entries' : name);
}

/** Returns the keys, values or entries of a map. */
export function readCollectionView(map: ExactValue, name: string): ExactValue {
  const entries = listEntries(map);
  if (entries === undefined) return undefined;
  if (name === 'values') return { kind: 'list', items: entries.map(([, value]) => value) };
  if (name === 'keys' || name === 'keySet') return { kind: 'list', items: entries.map(([key]) => key) };
  if (name !== 'entries') return undefined;
  return { kind: 'list', items: entries.map((entry) => () => ({ kind: 'pair', entry })) };
}

function listEntries(map: ExactValue): readonly ExactEntry[] | undefined {
  // Go cannot iterate over a struct, so these keys are the identifiers of constants.
  if (map?.kind === 'map' && map.hasFieldNames) return undefined;
  if (map?.kind === 'map')
    return map.entries.map(([key, value]) => [
      () => (toText(key()) === spreadKey ? undefined : key()),
      value,
    ]);
  if (map?.kind !== 'setting' || !map.isMap) return undefined;
  const key = `${map.key}.*`;
  return [
    [
      () => createText(`\${${key}${entryKeySuffix}}`),
      () => ({ kind: 'setting', key, boundClass: map.boundClass }),
    ],
  ];
}

function createCollection(name: string, qualifiedName: string, args: readonly LazyValue[]): ExactValue {
  const [first, second] = args;
  if (pairFactory.test(name) && first && second) return { kind: 'pair', entry: [first, second] };
  if (/^(?:\w*HashMap|TreeMap|emptyMap)$/.test(name)) return first ? first() : { kind: 'map', entries: [] };
  if (/^(?:ArrayList|LinkedList|\w*HashSet)$/.test(name))
    return first ? first() : { kind: 'list', items: [] };
  if (/Map\.of$|singletonMap$/.test(qualifiedName)) {
    const entries = args.flatMap((key, index): ExactEntry[] =>
      index % 2 === 0 ? [[key, () => args[index + 1]?.()]] : [],
    );
    return { kind: 'map', entries };
  }
  if (!mapFactory.test(name)) return listFactory.test(name) ? { kind: 'list', items: args } : undefined;
  const pairs = args.map((pair) => pair());
  if (!pairs.every((pair) => pair?.kind === 'pair')) return undefined;
  return { kind: 'map', entries: pairs.map(({ entry }) => entry) };
}
