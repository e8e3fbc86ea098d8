/** Models lookups of environment variables and settings by key, and their default values. */
import { lookupWithDefaultCall, orElseCall } from '../callPatterns.ts';
import {
  type Argument,
  anyElement,
  type Call,
  type Expression,
  type MemberAccess,
  type StringLiteral,
  simpleName,
} from '../program.ts';

type Resolve = (expression: Expression) => readonly Expression[];

const environmentCall = /^(?:getenv|get_?env|lookupenv|getenvironmentvariable|env|var)$/i;
const getterCall = /^(?:get|fetch|getorthrow|get_?string|getvalue|get(?:required)?property)$/i;
const settingsReceiver = /^_?(?:env|environ|environment|server|viper|config\w*|settings)$/i;
const environmentReceiver = /^_?(?:env|environ|server)$/i;

/** Resolves `os.getenv("TOPIC")` or `config.get("kafka.topic")` to a placeholder for the setting. */
export function resolveSettingLookup(call: Call, resolve: Resolve): readonly StringLiteral[] {
  const [key] = call.arguments;
  if (key === undefined || !isLookup(call)) return [];
  return resolve(key.value).flatMap((value) =>
    value.kind === 'text' ? [createSettingValue(value.value)] : [],
  );
}

/** Resolves the default value in `getenv("X", "orders")` or `Environment.get("X").orElse("orders")`. */
export function resolveDefault({ callee, arguments: args }: Call, resolve: Resolve): readonly Expression[] {
  const name = simpleName(callee) ?? '';
  const isOrElseCall = orElseCall.test(name);
  if (!isOrElseCall && !lookupWithDefaultCall.test(name)) return [];
  const defaultArgument = args.find((argument) => /^default/i.test(argument.name ?? ''));
  if (defaultArgument !== undefined) return resolve(defaultArgument.value);
  const positional = args.filter((argument) => argument.name === undefined);
  const lastArgument = positional.at(-1);
  if (lastArgument === undefined || (!isOrElseCall && !hasKeyArgument(positional, resolve))) return [];
  const defaults = resolve(lastArgument.value);
  const key = positional[0]?.value;
  if (name !== 'getProperty' || key?.kind !== 'text') return defaults;
  return defaults.map((value) => (value.kind === 'text' ? { ...value, defaultOf: key.value } : value));
}

/**
 * Returns true if the second-to-last argument is a string or a constant, and so may be a key. It is false for
 * `propertyOf(block, "topic")`.
 */
function hasKeyArgument(args: readonly Argument[], resolve: Resolve): boolean {
  const key = args.at(-2)?.value;
  if (key === undefined) return false;
  return /^[A-Z][A-Z\d_]+$/.test(simpleName(key) ?? '') || resolve(key).some(({ kind }) => kind === 'text');
}

/** Returns true if the call's first argument is the key of a setting or an environment variable. */
export function isLookup({ callee }: Call): boolean {
  const name = simpleName(callee) ?? '';
  if (callee.kind !== 'member') return environmentCall.test(name);
  return (
    environmentCall.test(name) ||
    (getterCall.test(name) && settingsReceiver.test(simpleName(callee.object) ?? ''))
  );
}

/** Returns the key in `process.env.TOPIC`, `os.environ["TOPIC"]` or `configuration["Kafka:Topic"]`. */
export function getSettingKey({ object, name }: MemberAccess): string | undefined {
  if (name === anyElement) return undefined;
  const receiverName = simpleName(object) ?? '';
  return environmentReceiver.test(receiverName) || (settingsReceiver.test(receiverName) && name.includes(':'))
    ? name
    : undefined;
}

/** Creates a placeholder for the value of a setting, which is looked up later. */
export function createSettingValue(key: string): StringLiteral {
  const setting = key.replaceAll(':', '.');
  return { kind: 'text', value: `\${${setting}}`, start: 0, end: 0, setting };
}

/** If one of the alternatives is an environment variable, marks the literals among them as its defaults. */
export function markVariableDefaults(alternatives: readonly Expression[]): readonly Expression[] {
  if (alternatives.length < 2) return alternatives;
  const texts = alternatives.filter((value) => value.kind === 'text');
  const [key = '', ...otherKeys] = new Set(texts.flatMap(({ setting }) => setting ?? []));
  if (otherKeys.length > 0 || !/^[A-Z][A-Z\d_]*$/.test(key)) return alternatives;
  return alternatives.map((value) => {
    if (value.kind !== 'text' || value.setting !== undefined) return value;
    return { ...value, defaultOf: value.defaultOf ?? key };
  });
}
