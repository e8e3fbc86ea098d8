/**
 * Values that a program takes from its surroundings, variables of the environment and settings by their keys,
 * and their defaults.
 */
import { lookupWithDefaultCall, orElseCall } from './callWords.ts';
import {
  type Argument,
  anyElement,
  type Call,
  type Expression,
  type MemberAccess,
  type StringLiteral,
  simpleName,
} from './program.ts';

type Resolve = (expression: Expression) => readonly Expression[];

const environmentCall = /^(?:getenv|get_?env|lookupenv|getenvironmentvariable|env|var)$/i;
const getterCall = /^(?:get|fetch|getorthrow|get_?string|getvalue|getproperty)$/i;
const settingsReceiver = /^_?(?:env|environ|environment|server|viper|config\w*|settings)$/i;
const environmentReceiver = /^_?(?:env|environ|server)$/i;

/** `os.getenv("TOPIC")`, `config.get("kafka.topic")` */
export function resolveSettingLookup(call: Call, resolve: Resolve): readonly StringLiteral[] {
  const [key] = call.arguments;
  if (key === undefined || !isLookup(call)) return [];
  return resolve(key.value).flatMap((value) =>
    value.kind === 'text' ? [createSettingValue(value.value)] : [],
  );
}

/**
 * `getenv("X", "orders")`, `Environment.get("X").orElse("orders")`: the text that holds when nothing is set.
 */
export function resolveDefault({ callee, arguments: args }: Call, resolve: Resolve): readonly Expression[] {
  const name = simpleName(callee) ?? '';
  const isDefault = orElseCall.test(name);
  if (!isDefault && !lookupWithDefaultCall.test(name)) return [];
  const named = args.find((argument) => /^default/i.test(argument.name ?? ''));
  if (named !== undefined) return resolve(named.value);
  const positional = args.filter((argument) => argument.name === undefined);
  const last = positional.at(-1);
  return last === undefined || (!isDefault && !hasKeyArgument(positional, resolve))
    ? []
    : resolve(last.value);
}

/**
 * Whether what stands before the last argument is a key: a text or a constant, unlike
 * `propertyOf(block, "topic")`.
 */
function hasKeyArgument(args: readonly Argument[], resolve: Resolve): boolean {
  const key = args.at(-2)?.value;
  if (key === undefined) return false;
  return /^[A-Z][A-Z\d_]+$/.test(simpleName(key) ?? '') || resolve(key).some(({ kind }) => kind === 'text');
}

/** Whether the call's first argument is the key of such a value. */
function isLookup({ callee }: Call): boolean {
  const name = simpleName(callee) ?? '';
  if (callee.kind !== 'member') return environmentCall.test(name);
  return (
    environmentCall.test(name) ||
    (getterCall.test(name) && settingsReceiver.test(simpleName(callee.object) ?? ''))
  );
}

/** The key in `process.env.TOPIC`, `os.environ["TOPIC"]`, `configuration["Kafka:Topic"]`. */
export function getSettingKey({ object, name }: MemberAccess): string | undefined {
  if (name === anyElement) return undefined;
  const receiverName = simpleName(object) ?? '';
  return environmentReceiver.test(receiverName) || (settingsReceiver.test(receiverName) && name.includes(':'))
    ? name
    : undefined;
}

/** The value, as far as anybody knows it. */
export function createSettingValue(key: string): StringLiteral {
  const setting = key.replaceAll(':', '.');
  return { kind: 'text', value: `\${${setting}}`, start: 0, end: 0, setting };
}
