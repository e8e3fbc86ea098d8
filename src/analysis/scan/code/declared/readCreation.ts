/** Reads the name, counts and configs at a call or struct that creates topics. */
import { ExactEvaluator } from '../exact/exactEvaluator.ts';
import { type ExactValue, type Frame, type LazyValue, toText } from '../exact/exactValue.ts';
import {
  type Argument,
  anyElement,
  type Call,
  type Expression,
  type Mapping,
  simpleName,
  spreadKey,
} from '../program.ts';
import type { ValueLookup } from '../resolve/openFile.ts';
import type { SymbolTable } from '../resolve/symbolTable.ts';
import { type CreationRule, fieldSetters, type TopicField } from './creationRules.ts';

/** Texts may contain placeholders. `null` is unknown, and an absent field is not set. */
export interface TopicTemplate {
  readonly name: string | null;
  /** True if the name is unknown because the code updates it. Its literals are then only parts of it. */
  readonly isNameUpdated?: boolean | undefined;
  readonly partitions?: string | null | undefined;
  readonly replicas?: string | null | undefined;
  readonly configs?: readonly ConfigTemplate[] | null | undefined;
  readonly isConditional?: boolean | undefined;
}

type ConfigTemplate = readonly [key: string, value: string];

export interface Creation {
  readonly site: Call | Mapping;
  readonly rule: CreationRule;
}

export const unknownTemplate: TopicTemplate = { name: null, partitions: null, replicas: null, configs: null };
const maxAliasDepth = 4;

/** Returns one template for each caller, loop element and branch. `root` is the file under analysis. */
export function readCreation(
  { site, rule }: Creation,
  root: ValueLookup,
  frame: Frame,
): readonly TopicTemplate[] {
  const evaluator = new ExactEvaluator(root);
  const evaluate = (argument: Argument | undefined) => evaluator.evaluate(argument?.value, frame);
  const args =
    site.kind === 'call' ? site.arguments : site.entries.map(({ key, value }) => ({ name: key, value }));
  const { chain, uncertain } = findSetters(site, frame.file.scopes);
  const select = (selector: string | undefined): LazyValue | undefined => {
    const paths = selector?.split(' ').map((path) => path.split('.')) ?? [];
    const [selected] = paths.flatMap(([first = '', ...rest]) => {
      const argument = evaluator.select(site, selectArguments(args, first));
      if (argument?.value.kind === 'unknown' && argument.value.isNull) return [];
      return (argument && followPath(evaluate(argument), rest, evaluator)) ?? [];
    });
    return selected ?? (args.some(({ name }) => name === spreadKey) ? () => undefined : undefined);
  };
  const readCount = (field: TopicField) => {
    if (
      uncertain.some(sets(field)) ||
      [...chain, ...uncertain].some(sets('assignments')) ||
      select(rule.assignments)
    )
      return null;
    const setter = chain.findLast(sets(field));
    const value = setter ? () => evaluate(setter.arguments[0]) : select(rule[field]);
    return value && (toText(value()) ?? null);
  };
  const readConfigs = () => {
    if (uncertain.some(sets('configs'))) return null;
    const initial = select(rule.configs);
    const added = chain.filter(sets('configs')).flatMap(({ arguments: [first, second] }) => {
      if (first === undefined) return [['cleanup.policy', 'compact'] as const];
      return second ? [toConfig(evaluate(first), evaluate(second))] : listConfigs(evaluate(first), evaluator);
    });
    const configs = [...(initial ? listConfigs(initial(), evaluator) : []), ...added];
    return configs.every((config) => config !== undefined) ? configs : null;
  };
  const isBuilt =
    !rule.isBuilder || [...chain, ...uncertain].some(({ callee }) => simpleName(callee) === 'build');
  const templates = evaluator.enumerate((): TopicTemplate => {
    const topic = select(rule.topic)?.();
    const name = toText(topic?.kind === 'list' ? evaluator.selectElement(topic, 'names') : topic) ?? null;
    const isNameUpdated = name === null && evaluator.hasReadUpdate;
    if (!isBuilt) return { ...unknownTemplate, name, isNameUpdated };
    return {
      name,
      isNameUpdated,
      partitions: readCount('partitions'),
      replicas: readCount('replicas'),
      configs: readConfigs(),
      isConditional: evaluator.isFiltered,
    };
  });
  return templates === undefined ? [unknownTemplate] : mergeAlternatives(templates);
}

/** Returns one template for each name. A field is unknown if it depends on a condition. */
function mergeAlternatives(templates: readonly TopicTemplate[]): readonly TopicTemplate[] {
  const byName = new Map<string | null, TopicTemplate>();
  for (const template of templates) {
    const previous = byName.get(template.name) ?? template;
    const merge = <Field extends keyof TopicTemplate>(field: Field) =>
      String(previous[field]) === String(template[field]) ? template[field] : null;
    byName.set(template.name, {
      name: template.name,
      isNameUpdated: previous.isNameUpdated || template.isNameUpdated,
      partitions: merge('partitions'),
      replicas: merge('replicas'),
      configs: merge('configs'),
      isConditional: previous.isConditional && template.isConditional,
    });
  }
  return [...byName.values()];
}

function sets(field: TopicField): (call: Call) => boolean {
  return ({ callee }) => fieldSetters[field].includes(simpleName(callee) ?? '');
}

function selectArguments(args: readonly Argument[], key: string): readonly Argument[] {
  if (key.endsWith('+')) return args.slice(Number.parseInt(key, 10));
  return args.filter(({ name }, index) => (name ?? String(index)) === key);
}

/** Returns undefined only if the path is certainly absent. */
function followPath(
  value: ExactValue,
  [key, ...rest]: readonly string[],
  evaluator: ExactEvaluator,
): LazyValue | undefined {
  if (key === undefined) return () => value;
  if (key === anyElement) return followPath(evaluator.selectElement(value, anyElement), rest, evaluator);
  if (
    value?.kind === 'map' &&
    !value.entries.some(([name]) => [key, spreadKey].includes(toText(name()) ?? key))
  )
    return undefined;
  return followPath(evaluator.readMember(value, key), rest, evaluator);
}

function listConfigs(
  configs: ExactValue,
  evaluator: ExactEvaluator,
): readonly (ConfigTemplate | undefined)[] {
  if (configs?.kind === 'map') return configs.entries.map(([key, value]) => toConfig(key(), value()));
  if (configs?.kind !== 'list' || configs.hasOptionalItems) return [undefined];
  return configs.items.map((item) => {
    const read = (key: string) => evaluator.readMember(item(), key);
    return toConfig(read('name') ?? read('ConfigName'), read('value') ?? read('ConfigValue'));
  });
}

function toConfig(key: ExactValue, value: ExactValue): ConfigTemplate | undefined {
  const [name = '', text] = [toText(key), toText(value)];
  return /^[a-z]+(?:\.[a-z\d]+)+$/.test(name) && text !== undefined ? [name, text] : undefined;
}

/**
 * Returns the calls that are chained to the site, and those that reach it through a variable, a function or a
 * Kotlin scope function. The latter are uncertain, because they may depend on a condition.
 */
function findSetters(
  site: Call | Mapping,
  scopes: SymbolTable,
): { chain: readonly Call[]; uncertain: readonly Call[] } {
  const reaches = (expression: Expression | undefined, depth: number): boolean => {
    if (expression === site) return true;
    if (expression === undefined || depth > maxAliasDepth) return false;
    if (expression.kind === 'choice') return expression.options.some((option) => reaches(option, depth));
    const name = expression.kind === 'call' ? expression.callee : expression;
    if (name.kind === 'member' && reaches(name.object, depth)) return true;
    return scopes.getDeclarations(name).some((declaration) => {
      if (visited.has(declaration)) return false;
      visited.add(declaration);
      return [declaration.value, ...scopes.getArguments(declaration)].some((value) =>
        reaches(value, depth + 1),
      );
    });
  };
  const visited = new Set<unknown>();
  const calls = [...Object.values(fieldSetters).flat(), 'build']
    .flatMap((name) => scopes.getCalls(name))
    .filter((call) => {
      visited.clear();
      const isGetter =
        call.arguments.length === 0 && !/^(?:build|compact)$/.test(simpleName(call.callee) ?? '');
      return !isGetter && call.callee.kind === 'member' && reaches(call.callee.object, 0);
    });
  // The links of a chain start at the same offset.
  const chain = calls
    .filter(({ offset }) => offset === site.offset)
    .sort((a, b) => countLinks(a) - countLinks(b));
  return { chain, uncertain: calls.filter((call) => !chain.includes(call)) };
}

function countLinks(expression: Expression): number {
  return expression.kind === 'call' && expression.callee.kind === 'member'
    ? 1 + countLinks(expression.callee.object)
    : 0;
}
