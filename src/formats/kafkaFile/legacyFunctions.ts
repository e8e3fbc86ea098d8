/**
 * Maps functions from older faker releases to their replacements. Files written for "Tools for Apache Kafka"
 * still call the old names.
 */
import { createProblem, type KafkaFileProblem, replacementFix, type Span } from './syntax.ts';

interface FunctionCall {
  readonly module: string;
  readonly method: string;
  readonly values: readonly unknown[];
}

export interface FunctionReplacement {
  readonly module: string;
  readonly method: string;
  /**
   * The arguments to pass to the replacement if the old call has no arguments. They reproduce the default
   * behaviour of the old function.
   */
  readonly defaults: readonly unknown[];
  /** True if the replacement can be called automatically instead of the old function. */
  readonly isDropIn: boolean;
}

type ReplacementTable = Readonly<
  Record<string, string | readonly [name: string, ...defaults: readonly unknown[]]>
>;

const renamedModules = new Map([
  ['name', 'person'],
  ['address', 'location'],
]);

/** Replacements that take the same arguments. */
const sameArgumentReplacements: ReplacementTable = {
  'company.bs': 'company.buzzPhrase',
  'company.bsAdjective': 'company.buzzAdjective',
  'company.bsBuzz': 'company.buzzVerb',
  'company.bsNoun': 'company.buzzNoun',
  'datatype.bigInt': 'number.bigInt',
  'datatype.hexadecimal': 'string.hexadecimal',
  'datatype.number': ['number.int', 99_999],
  'datatype.string': 'string.sample',
  'datatype.uuid': 'string.uuid',
  'finance.account': 'finance.accountNumber',
  'git.shortSha': ['git.commitSha', { length: 7 }],
  'image.avatarLegacy': 'image.avatar',
  'internet.avatar': 'image.avatar',
  'internet.userName': 'internet.username',
  'location.cityName': 'location.city',
  'location.stateAbbr': ['location.state', { abbreviated: true }],
  'location.streetName': 'location.street',
  'random.alphaNumeric': 'string.alphanumeric',
  'random.arrayElement': ['helpers.arrayElement', ['a', 'b', 'c']],
  'random.boolean': 'datatype.boolean',
  'random.number': ['number.int', 99_999],
  'random.numeric': 'string.numeric',
  'random.uuid': 'string.uuid',
  'random.word': 'lorem.word',
  'random.words': 'lorem.words',
};

const legacyImageMethods =
  'abstract animals business cats city fashion food image imageUrl nature nightlife people sports technics transport urlPlaceholder';

/** Replacements that take different arguments. Only calls without arguments still work. */
const differentArgumentReplacements: ReplacementTable = {
  ...Object.fromEntries(legacyImageMethods.split(' ').map((name) => [`image.${name}`, 'image.url'])),
  'commerce.color': 'color.human',
  'company.companyName': 'company.name',
  'datatype.datetime': 'date.anytime',
  'datatype.float': ['number.float', { max: 99_999, fractionDigits: 2 }],
  'internet.color': 'color.rgb',
  'location.zipCodeByState': 'location.zipCode',
  'person.findName': 'person.fullName',
  'phone.phoneNumber': 'phone.number',
  'random.alpha': 'string.alpha',
  'random.float': ['number.float', { max: 99_999, fractionDigits: 2 }],
};

/** Replacements that return a different kind of result. */
const differentResultReplacements: ReplacementTable = {
  'company.companySuffix': 'company.name',
  'company.suffixes': 'company.name',
  'finance.mask': 'finance.accountNumber',
  'finance.maskedNumber': 'finance.accountNumber',
  'helpers.regexpStyleStringParse': 'helpers.fromRegExp',
  'helpers.replaceSymbolWithNumber': 'helpers.replaceSymbols',
  'random.locale': 'location.language',
};

const writeJsonHint = '"{0}" no longer exists. Write the JSON itself, with a template for each value.';

/** Advice for removed functions that have no replacement. */
export const removedFunctionHints: ReadonlyMap<string, string> = new Map([
  ['datatype.array', writeJsonHint],
  ['datatype.json', writeJsonHint],
  ['helpers.unique', '"{0}" no longer exists. Use string.uuid for unique values.'],
]);

export const legacyFunctionNames: readonly string[] = Object.keys({
  ...sameArgumentReplacements,
  ...differentArgumentReplacements,
  ...differentResultReplacements,
});

/**
 * Returns the replacement for a legacy function. Returns undefined if the function still exists or never
 * existed.
 */
export function findReplacement(
  call: FunctionCall,
  functions: { readonly modules: ReadonlyMap<string, ReadonlySet<string>> },
): FunctionReplacement | undefined {
  if (functions.modules.get(call.module)?.has(call.method)) return undefined;
  const legacyName = `${renamedModules.get(call.module) ?? call.module}.${call.method}`;
  const entry =
    sameArgumentReplacements[legacyName] ??
    differentArgumentReplacements[legacyName] ??
    differentResultReplacements[legacyName] ??
    legacyName;
  const [name, ...defaults] = typeof entry === 'string' ? [entry] : entry;
  const [module = '', method = ''] = name.split('.');
  const hasNoArguments = call.values.length === 0;
  const isDropIn =
    !(legacyName in differentResultReplacements) &&
    (hasNoArguments || !(legacyName in differentArgumentReplacements));
  return functions.modules.get(module)?.has(method)
    ? { module, method, defaults: hasNoArguments ? defaults : [], isDropIn }
    : undefined;
}

/**
 * Reports a call to a legacy function, with a fix.
 * @param text The template that contains the call.
 */
export function legacyCallProblem(
  call: FunctionCall & Span,
  { module, method, defaults, isDropIn }: FunctionReplacement,
  text: string,
): KafkaFileProblem {
  const [legacyName, newName] = [`${call.module}.${call.method}`, `${module}.${method}`];
  const span = { start: call.start + 2, end: call.start + 2 + legacyName.length };
  const values =
    defaults.length === 0 || text[span.end] === '(' ? '' : `(${JSON.stringify(defaults).slice(1, -1)})`;
  const template = isDropIn
    ? '"{0}" was renamed to "{1}".'
    : '"{0}" no longer exists. Use "{1}", and check its arguments.';
  return {
    ...createProblem('template', isDropIn ? 'information' : 'error', span, template, legacyName, newName),
    fix: replacementFix(span, newName + values),
  };
}
