/** Finds the topics that a program creates, directly or through a helper function in another file. */
import { ExactEvaluator } from '../exact/exactEvaluator.ts';
import { type Call, expressionText, type Mapping, type Program, simpleName } from '../program.ts';
import type { ValueLookup } from '../resolve/openFile.ts';
import type { LanguageRules, TopicSite } from '../rules.ts';
import { creationRules } from './creationRules.ts';
import { findRetryableTopics } from './findRetryableTopics.ts';
import { type Creation, readCreation, type TopicTemplate, unknownTemplate } from './readCreation.ts';

export interface TopicDeclaration extends TopicTemplate {
  readonly offset: number;
  /** Identifies the call of the library. A helper function and its callers have the same ID. */
  readonly creationId: string;
  /** See `CreationRule.isFallback`. */
  readonly isFallback?: true | undefined;
}

const creationWord = /NewTopic|Topic(?:Builder|Specification|Config)|[cC]reate_?[tT]opic/;
const conditionAnnotation = /^(?:Profile|Requires|Conditional(?:On(?:\w*Property|Expression))?)$/;
/** Further creations in one file are reported as unknown. */
const maxCreations = 300;

export function findTopicDeclarations(
  program: Program,
  language: LanguageRules,
  sites: readonly TopicSite[],
  values: ValueLookup,
): readonly TopicDeclaration[] {
  const creations = [...findCreations(program, language, values, sites), ...findRetryableTopics(program)];
  const own = creations.flatMap((creation, index) => {
    const templates =
      index < maxCreations ? readCreation(creation, values, { file: values }) : [unknownTemplate];
    return templates.map((template) => ({
      ...template,
      offset: creation.site.offset,
      creationId: getId(creation, values),
      isFallback: creation.rule.isFallback,
    }));
  });
  const helperOffsets = new Set(
    sites.flatMap(({ use }) => (use?.supplies !== undefined && use.role === undefined ? [use.offset] : [])),
  );
  const helperCalls =
    helperOffsets.size === 0 ? [] : program.calls.filter(({ offset }) => helperOffsets.has(offset));
  const declarations = [
    ...own,
    ...helperCalls.slice(0, maxCreations).flatMap((call) => readHelperCall(call, language, values)),
  ];
  // A conditional bean can call any helper of its file, so the condition applies to the whole file.
  if (declarations.length === 0 || !program.calls.some(isBeanCondition)) return declarations;
  return declarations.map((declaration) => ({ ...declaration, isConditional: true }));
}

/** A profile that only excludes tests is no condition. */
function isBeanCondition({ form, callee, arguments: args }: Call): boolean {
  if (form !== 'annotation' || !conditionAnnotation.test(simpleName(callee) ?? '')) return false;
  return !args.every(({ value }) => /^![\w-]*test$/.test(expressionText(value)));
}

function findCreations(
  { text, imports, calls, structs }: Program,
  { libraries }: LanguageRules,
  { scopes }: ValueLookup,
  sites: readonly TopicSite[] = [],
): readonly Creation[] {
  const isImported = (library: RegExp) => imports.some(({ module }) => library.test(module));
  if ((sites.length === 0 && !isImported(libraries)) || !creationWord.test(text)) return [];
  const rules = creationRules.filter(({ library }) => library === undefined || isImported(library));
  const matchedOffsets = new Set(
    sites.map(({ use }) => (use?.supplies === undefined ? use?.offset : undefined)),
  );
  const isLibraryCall = (site: Call | Mapping, name: string) => {
    if (site.kind === 'mapping') return site.entries.length > 0;
    if (site.arguments.length === 0 || scopes.getFunctions(site.callee).length > 0) return false;
    // The project's own classes also have methods such as `createTopics`.
    return matchedOffsets.has(site.offset) || !/\.create/i.test(name) || /adm/i.test(name);
  };
  return [...calls, ...structs].flatMap((site) => {
    const name = site.kind === 'call' ? expressionText(site.callee) : (site.type ?? '');
    const [form, count] = site.kind === 'call' ? [site.form, site.arguments.length] : ['struct', 0];
    const rule = rules.find(
      (candidate) =>
        candidate.form === form &&
        (candidate.argumentCount ?? count) === count &&
        candidate.callee.test(name),
    );
    return rule !== undefined && isLibraryCall(site, name) ? [{ site, rule }] : [];
  });
}

/** Returns the topics that the helper's file creates only with the arguments of this call. */
function readHelperCall(
  call: Call,
  language: LanguageRules,
  values: ValueLookup,
): readonly TopicDeclaration[] {
  const { frame } = new ExactEvaluator(values).enter(call, { file: values });
  const path = frame.file.externalSymbols?.path;
  if (frame.file === values || path === undefined) return [];
  const read = (creation: Creation) => {
    const { offset } = creation.site;
    const parameters = frame.file.scopes.getParameters(simpleName(call.callee) ?? '');
    const isInHelper = parameters.some(({ from, to }) => from <= offset && offset < to);
    const ownNames = new Set(readCreation(creation, values, { file: frame.file }).map(({ name }) => name));
    return readCreation(creation, values, frame)
      .filter(({ name }) => (name === null ? isInHelper : !ownNames.has(name)))
      .map((template) => ({ ...template, offset: call.offset, creationId: getId(creation, frame.file) }));
  };
  return (
    values.externalSymbols?.inspect(path, ({ program }) =>
      findCreations(program, language, frame.file).flatMap(read),
    ) ?? []
  );
}

function getId({ site }: Creation, { externalSymbols }: ValueLookup): string {
  return `${externalSymbols?.path ?? ''}:${site.offset}`;
}
