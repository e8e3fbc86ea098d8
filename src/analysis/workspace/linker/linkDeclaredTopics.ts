/** Resolves the declarations of topics with the settings of each service that contains them. */
import { isTestPath } from '../../../base/files/projectPaths.ts';
import { validateTopicName } from '../../../formats/naming/validity.ts';
import { toCodeValue } from '../../scan/code/codeValue.ts';
import { entryKeySuffix } from '../../scan/code/exact/exactValue.ts';
import type { FileAnalysis, LocatedDeclaration } from '../analysis/fileAnalysis.ts';
import type { LocatedUse } from '../analysis/locatedName.ts';
import type { DeclaredTopic } from '../model/declaredTopic.ts';
import { type Fact, getValue, type SourceLine } from '../model/fact.ts';
import type { ServiceSettings } from '../settings/serviceSettings.ts';
import { linkCodeValue } from './linkCodeValue.ts';
import type { AssignServices } from './serviceAssigner.ts';

type Link = (text: string | null) => Fact<string>;

export function linkDeclaredTopics(
  analyses: readonly FileAnalysis[],
  uses: readonly LocatedUse[],
  assign: AssignServices,
  getSettings: (serviceFolder: string) => ServiceSettings,
): readonly DeclaredTopic[] {
  const declarations = analyses
    .flatMap((analysis) => analysis.declarations)
    .filter(({ path }) => !isTestPath(path));
  const isCaller = ({ creationId, path }: LocatedDeclaration) =>
    !creationId.startsWith(`${path}:`) && !creationId.startsWith(':');
  const calledHelpers = new Set(declarations.filter(isCaller).map(({ creationId }) => creationId));
  const effective = declarations.filter(
    (declaration) =>
      declaration.name !== null || isCaller(declaration) || !calledHelpers.has(declaration.creationId),
  );
  const link = (declaration: LocatedDeclaration) =>
    assign(declaration).flatMap(({ serviceFolder }) =>
      linkDeclaration(declaration, serviceFolder, getSettings(serviceFolder)),
    );
  const explicit = effective.filter(({ isFallback }) => !isFallback).flatMap(link);
  const fallbacks = effective.filter(({ isFallback }) => isFallback).flatMap(link);
  const isReplaced = ({ name, serviceFolder }: DeclaredTopic) =>
    explicit.some((topic) => topic.name === name && topic.serviceFolder === serviceFolder);
  const topics = [...explicit, ...fallbacks.filter((topic) => !isReplaced(topic))];
  const updated = declarations.filter(({ isNameUpdated }) => isNameUpdated);
  const wholeUses = uses.filter(
    (use) => !updated.some(({ path, line }) => path === use.path && line === use.line),
  );
  const named = deduplicate(topics).flatMap((topic) =>
    topic.name === '' ? findNames(topic, topics, wholeUses) : topic,
  );
  return deduplicate(named).sort((a, b) => a.path.localeCompare(b.path, 'en') || a.line - b.line);
}

function deduplicate(topics: readonly DeclaredTopic[]): DeclaredTopic[] {
  return [...new Map(topics.map((topic) => [JSON.stringify(topic), topic])).values()];
}

function linkDeclaration(
  declaration: LocatedDeclaration,
  serviceFolder: string,
  settings: ServiceSettings,
): readonly DeclaredTopic[] {
  const source = { path: declaration.path, line: declaration.line };
  return listIterations(declaration, settings).map((substitute) => {
    const link: Link = (template) => {
      const text = template === null ? undefined : substitute(template);
      return linkCodeValue(toCodeValue([text?.includes('.*') ? undefined : text]), settings, source);
    };
    const name = link(declaration.name);
    return {
      ...source,
      serviceFolder,
      name: name.kind === 'unknown' || validateTopicName(name.value) !== undefined ? '' : name.value,
      isConditional: declaration.isConditional || undefined,
      partitions: linkCount(declaration.partitions, link, source),
      replicas: linkCount(declaration.replicas, link, source),
      configs: linkConfigs(declaration.configs, link, source),
    };
  });
}

/** For a loop over a list or map in the settings, returns for each element a function that replaces `*`. */
function listIterations(
  declaration: LocatedDeclaration,
  settings: ServiceSettings,
): readonly ((text: string) => string)[] {
  const unchanged = [(text: string) => text];
  const prefix = /\$\{([^{}:*]+)\.\*/.exec(declaration.name ?? '')?.[1];
  if (prefix === undefined) return unchanged;
  const hasFields = JSON.stringify(declaration).includes(`${prefix}.*.`);
  const items = hasFields ? undefined : getValue(settings.get(prefix))?.split(',');
  if (items) return items.map((item) => (text) => text.replaceAll(`\${${prefix}.*}`, item.trim()));
  const keys = [...settings.getBelow(prefix).keys()];
  // `a.b.size` belongs to the element `a` if that has a field of its own, and otherwise to `[a.b]`.
  const parents = new Set(keys.map((key) => key.replace(/\.[^.]*$/, '')));
  const elements = hasFields
    ? [...parents].filter((key) => !key.includes('.') || !parents.has(key.replace(/\..*/, '')))
    : keys;
  if (elements.length === 0) return unchanged;
  return elements.map(
    (element) => (text) =>
      text
        .replaceAll(`\${${prefix}.*${entryKeySuffix}}`, element)
        .replaceAll(`${prefix}.*`, `${prefix}.${element}`),
  );
}

function linkCount(
  text: string | null | undefined,
  link: Link,
  source: SourceLine,
): Fact<number> | undefined {
  if (text === undefined) return undefined;
  // Adjacent placeholders are an addition that was read as a concatenation.
  const fact = link(text?.includes('}$') ? null : text);
  if (fact.kind === 'unknown') return fact;
  if (fact.value === '-1') return undefined;
  return /^[1-9]\d{0,8}$/.test(fact.value.trim())
    ? { ...fact, value: Number(fact.value) }
    : { kind: 'unknown', source };
}

function linkConfigs(
  configs: LocatedDeclaration['configs'],
  link: Link,
  source: SourceLine,
): DeclaredTopic['configs'] {
  if (configs === null) return { kind: 'unknown', source };
  if (configs === undefined || configs.length === 0) return undefined;
  const value: Record<string, string> = {};
  let result: DeclaredTopic['configs'] = { kind: 'known', value, source };
  for (const [key, text] of configs) {
    const fact = link(text);
    // If a key is set twice, a condition probably selects the value.
    if (fact.kind === 'unknown' || (value[key] ?? fact.value) !== fact.value)
      return { kind: 'unknown', source };
    if (fact.kind === 'inferred') result = { ...fact, value };
    value[key] = fact.value;
  }
  return result;
}

/** The resolver of names follows more idioms. Its names apply if no name was read at that line. */
function findNames(
  topic: DeclaredTopic,
  topics: readonly DeclaredTopic[],
  uses: readonly LocatedUse[],
): readonly DeclaredTopic[] {
  const isNamedHere = ({ name, path, line, serviceFolder }: DeclaredTopic | LocatedUse) =>
    name !== '' && line === topic.line && path === topic.path && serviceFolder === topic.serviceFolder;
  const named = topics.some(isNamedHere) ? [] : uses.filter(isNamedHere);
  if (named.length > 0) return named.map(({ name }) => ({ ...topic, name }));
  const serviceUses = uses.filter(
    ({ name, serviceFolder }) => name !== '' && serviceFolder === topic.serviceFolder,
  );
  return [{ ...topic, possibleNames: [...new Set(serviceUses.map(({ name }) => name))] }];
}
