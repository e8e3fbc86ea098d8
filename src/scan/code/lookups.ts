/**
 * Values that a program takes from its surroundings, variables of the environment and settings by their keys,
 * and their defaults.
 */
import { fallsBack, givesDefault } from './callWords.ts';
import {
  type Argument,
  anyElement,
  type Call,
  type Expression,
  lastName,
  type Member,
  type Text,
} from './program.ts';

type Resolve = (expression: Expression) => readonly Expression[];

const asks = /^(?:getenv|get_?env|lookupenv|getenvironmentvariable|env|var)$/i;
const gets = /^(?:get|fetch|getorthrow|get_?string|getvalue|getproperty)$/i;
const surroundings = /^_?(?:env|environ|environment|server|viper|config\w*|settings)$/i;
const environment = /^_?(?:env|environ|server)$/i;

/** `os.getenv("TOPIC")`, `config.get("kafka.topic")` */
export function settingsOf(call: Call, resolve: Resolve): readonly Text[] {
  const [key] = call.arguments;
  if (key === undefined || !isLookup(call)) return [];
  return resolve(key.value).flatMap((one) => (one.kind === 'text' ? [settingAt(one.value)] : []));
}

/**
 * `getenv("X", "orders")`, `Environment.get("X").orElse("orders")`: the text that holds when nothing is set.
 */
export function defaultOf({ callee, arguments: given }: Call, resolve: Resolve): readonly Expression[] {
  const name = lastName(callee) ?? '';
  const isDefault = givesDefault.test(name);
  if (!isDefault && !fallsBack.test(name)) return [];
  const named = given.find((one) => /^default/i.test(one.name ?? ''));
  if (named !== undefined) return resolve(named.value);
  const positional = given.filter((one) => one.name === undefined);
  const last = positional.at(-1);
  return last === undefined || (!isDefault && !saysKey(positional, resolve)) ? [] : resolve(last.value);
}

/**
 * Whether what stands before the last argument is a key: a text or a constant, unlike
 * `propertyOf(block, "topic")`.
 */
function saysKey(given: readonly Argument[], resolve: Resolve): boolean {
  const key = given.at(-2)?.value;
  if (key === undefined) return false;
  return /^[A-Z][A-Z\d_]+$/.test(lastName(key) ?? '') || resolve(key).some(({ kind }) => kind === 'text');
}

/** Whether the call's first argument is the key of such a value. */
function isLookup({ callee }: Call): boolean {
  const name = lastName(callee) ?? '';
  if (callee.kind !== 'member') return asks.test(name);
  return asks.test(name) || (gets.test(name) && surroundings.test(lastName(callee.of) ?? ''));
}

/** The key in `process.env.TOPIC`, `os.environ["TOPIC"]`, `configuration["Kafka:Topic"]`. */
export function keyOfMember({ of, name }: Member): string | undefined {
  if (name === anyElement) return undefined;
  const holder = lastName(of) ?? '';
  return environment.test(holder) || (surroundings.test(holder) && name.includes(':')) ? name : undefined;
}

/** The value, as far as anybody knows it. */
export function settingAt(key: string): Text {
  const setting = key.replaceAll(':', '.');
  return { kind: 'text', value: `\${${setting}}`, start: 0, end: 0, setting };
}
