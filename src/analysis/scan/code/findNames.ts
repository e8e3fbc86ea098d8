/**
 * Finds the topic names in a program, in two steps. First it collects the topic sites, which are the
 * expressions that are used as topics. They come from the library rules, and from sinks (parameters and
 * properties that other files use as topics). Then it resolves each site to string literals, which may be in
 * other files.
 */

import type { NameOccurrence, RecogniserResult, TentativeReason } from '../recogniserResult.ts';
import { messageWord } from './callPatterns.ts';
import { findTopicDeclarations, type TopicDeclaration } from './declared/findTopicDeclarations.ts';
import { type ExternalLiteral, FindingsCollector, type TopicUse } from './findingsCollector.ts';
import { findNameHint } from './findNameHint.ts';
import { findIds, type ProgramIds } from './ids/findIds.ts';
import { findOutboxProperties } from './outboxes.ts';
import {
  anyElement,
  type Expression,
  type Instance,
  type ParameterValue,
  type Program,
  simpleName,
  simpleTypeName,
} from './program.ts';
import { resolveFieldTypes, takesPayloadFirst } from './projectClasses.ts';
import { formatAccessPath } from './resolve/accessPath.ts';
import { anchorAtTopLevel, CrossFileResolver } from './resolve/crossFileResolver.ts';
import type { ImportContext } from './resolve/imports.ts';
import type { OpenFile, ValueLookup } from './resolve/openFile.ts';
import type { Project } from './resolve/project.ts';
import { splitLiteral } from './resolve/stringLiterals.ts';
import { SymbolTable } from './resolve/symbolTable.ts';
import { TypeResolver } from './resolve/typeResolver.ts';
import { ValueResolver } from './resolve/valueResolver.ts';
import { findTopicSites, type LanguageRules, type TopicCallSite, type TopicSite } from './rules.ts';
import { findSiblingConstants } from './siblingConstants.ts';
import { type ClientFieldSink, type Sink, SinkCollector, type SinkLink, sinkId } from './sinks.ts';
import { findPropertySites } from './topicProperties.ts';
import { WorkBudget } from './workBudget.ts';
import { createWrapperSink, findWrapperSites } from './wrappers.ts';

/** An expression of this file that another file uses as a topic. See `LiteralOrigin.expression`. */
export interface ExternalUse {
  readonly expression: Expression;
  readonly through: NonNullable<NameOccurrence['through']>;
  readonly tentative: TentativeReason | undefined;
}

/** The information from other files that the analysis of a file depends on. */
export interface FileContext {
  readonly sinks: readonly Sink[];
  readonly externalUses: readonly ExternalUse[];
  /**
   * Modules that count as imported because they apply to the whole project. See `LanguageRules.projectWide`.
   */
  readonly modules: readonly string[];
}

export interface AnalysisContext extends FileContext {
  readonly importContext: ImportContext;
  readonly project: Project;
  readonly budget: WorkBudget;
}

/** The results of one file that the analysis of other files needs. */
export interface FileExports {
  readonly externalLiterals: readonly ExternalLiteral[];
  readonly sinks: readonly Sink[];
  readonly sinkLinks: readonly SinkLink[];
  /** See `findContradictedSinks`. */
  readonly contradictedSinks: readonly string[];
  /** See `LanguageRules.projectWide`. */
  readonly projectWideModules: readonly string[];
}

export interface ProgramFindings extends RecogniserResult, FileExports {
  readonly uses: readonly TopicUse[];
  readonly ids?: ProgramIds | undefined;
  readonly declarations: readonly TopicDeclaration[];
  /** See `ExternalLookup.dependencies`. */
  readonly dependencies: readonly string[];
}

/** Analyses a program. Without `context`, no other file is considered. */
export function findNames(
  sourceProgram: Program,
  language: LanguageRules,
  context?: AnalysisContext,
): ProgramFindings {
  const budget = context?.budget ?? new WorkBudget();
  const clients = context?.sinks.filter((sink) => sink.kind === 'client') ?? [];
  const modules = [...(context?.modules ?? []), ...clients.flatMap((client) => client.modules)];
  const program = {
    ...sourceProgram,
    imports: [...sourceProgram.imports, ...modules.map((module) => ({ module }))],
  };
  const scopes = new SymbolTable(program);
  const file =
    context &&
    new CrossFileResolver(context.project, budget).add({
      importContext: context.importContext,
      program,
      scopes,
      parsedLength: 0,
    });
  const values = file?.values ?? new ValueResolver(scopes, budget);
  const types = new TypeResolver(
    program,
    scopes,
    file && {
      getFieldTypes: (field) =>
        clients.some(({ name }) => name === simpleName(field)) ? resolveFieldTypes(file, field) : [],
      takesPayloadFirst: (type, method) => takesPayloadFirst(file, type, method),
    },
  );
  const ruleSites = findTopicSites(program, language, values, types);
  const sites = [
    ...ruleSites,
    ...findSqlSites(program),
    ...(context && file ? findSitesFromContext(file, types, context, ruleSites) : []),
  ];
  const findings = new FindingsCollector(language.expand);
  const sinks = new SinkCollector();
  const untracedUses: TopicCallSite[] = [];
  for (const topicSite of sites.filter(({ use }) => use?.id === undefined)) {
    const site = withNameHint(topicSite, values);
    const { value, separator, use } = site;
    const texts = values.resolveStrings(value);
    for (const text of texts)
      for (const piece of separator === undefined ? [text] : splitLiteral(text, separator))
        findings.add(piece, site);
    if (use === undefined) continue;
    findings.addListItems(site, values);
    const siteSinks =
      file === undefined ? [] : findSinks(site, file).filter((sink) => !hasRule(sink, language));
    sinks.add(siteSinks, use.supplies);
    if (texts.length > 0) findings.addBranches(site, siteSinks.map(sinkId), values);
    const isUntraced = texts.length + siteSinks.length === 0 && use.record !== 'sent';
    if (isUntraced && use.supplies === undefined) untracedUses.push(use);
    findings.addUnknownUse(use, siteSinks.map(sinkId), value, values);
  }
  for (const text of findSiblingConstants(program, (start) => findings.hasNameAt(start)))
    if (!findings.hasNameAt(text.start)) findings.add(text, {});
  if (file !== undefined)
    sinks.add([...findClientFields(sourceProgram, language, file), ...findOutboxProperties(file)]);
  return {
    ...findings.result(),
    ...(budget.cutoffs > 0 ? { isIncomplete: true } : {}),
    ids: file && findIds(file, sites, sinks),
    ...sinks.result(),
    declarations: findTopicDeclarations(program, language, sites, values),
    contradictedSinks: findContradictedSinks(program, untracedUses, context?.sinks ?? []),
    projectWideModules: sourceProgram.imports
      .map(({ module }) => module)
      .filter((module) => language.projectWide?.module.test(module)),
    dependencies: [...(file?.externalSymbols.dependencies ?? [])],
  };
}

/**
 * Returns the IDs of the property sinks whose class may also be used in the opposite direction. This is the
 * case if a function receives such an object, and uses a topic of unknown origin in that direction.
 */
function findContradictedSinks(
  { declarations }: Program,
  untracedUses: readonly TopicCallSite[],
  sinks: readonly Sink[],
): readonly string[] {
  const properties = sinks.filter((sink) => sink.kind === 'property');
  if (properties.length === 0 || untracedUses.length === 0) return [];
  const parameters = [...declarations.values()].flat().filter(({ parameter }) => parameter !== undefined);
  const contradicted = untracedUses.flatMap(({ offset, role }) => {
    if (role === undefined) return [];
    const inScope = parameters.filter(({ from, to }) => from <= offset && offset < to);
    const types = new Set(inScope.flatMap(({ type }) => type?.match(/\w+/g) ?? []));
    return properties.filter(({ owner, purpose }) => purpose.role !== role && types.has(owner));
  });
  return [...new Set(contradicted.map(sinkId))];
}

/** Call this site by site. Finding all hints first could use up the budget before any name is collected. */
function withNameHint(site: TopicSite, values: ValueLookup): TopicSite {
  const { use, value } = site;
  if (use?.role === undefined || use.isChannel || use.certainty !== undefined) return site;
  const nameHint = findNameHint(value, values);
  return nameHint === undefined ? site : { ...site, use: { ...use, nameHint } };
}

function findSqlSites({ sqlTopicNames = [] }: Program): readonly TopicSite[] {
  return sqlTopicNames.map((value) => ({ value, use: { offset: value.start, role: undefined } }));
}

function findSitesFromContext(
  file: OpenFile,
  types: TypeResolver,
  { sinks, externalUses }: FileContext,
  ruleSites: readonly TopicSite[],
): readonly TopicSite[] {
  return [
    ...findWrapperSites(
      file,
      types,
      sinks.filter((sink) => sink.kind === 'wrapper'),
      new Set(ruleSites.map(({ use }) => use?.offset)),
    ),
    ...sinks.flatMap((sink) => (sink.kind === 'property' ? findPropertySites(file, sink) : [])),
    ...externalUses.map(
      ({ expression, ...use }): TopicSite => ({ value: anchorAtTopLevel(file.scopes, expression), ...use }),
    ),
  ];
}

/**
 * Returns the sinks of a topic expression: the parameters and properties through which other code supplies
 * its value.
 */
function findSinks({ value, use }: TopicSite, file: OpenFile): readonly Sink[] {
  const purpose = { role: use?.role, tentative: use?.tentative, isAdministrative: use?.isAdministrative };
  return file.values.resolveElements(value).flatMap((element): readonly Sink[] => {
    if (element.kind !== 'instance' && element.kind !== 'parameter') return [];
    // A helper may create each topic of a list that it receives.
    // JVM tools pass such lists through many classes.
    const isListItem =
      element.kind === 'parameter' && element.access.every(({ name }) => name === anyElement);
    const isTraced =
      purpose.role === undefined
        ? isListItem && file.importContext.family !== 'jvm'
        : isAboutMessages(element);
    if (element.access.length > 0 && !isTraced) return [];
    if (element.kind === 'parameter') return [createWrapperSink(file, element, purpose) ?? []].flat();
    // A request or DTO may be created by another service. The code that sets its topic therefore does not
    // inherit this file's role (reads or writes).
    const role = /(?:Request|Dto|DTO)$/.test(element.owner) ? undefined : purpose.role;
    return element.access.length > 0 ? [{ ...element, kind: 'property', purpose: { ...purpose, role } }] : [];
  });
}

/**
 * Returns true for an options object, or if the name of the object or of its first accessed member relates to
 * messages. The scanner does not trace other objects. Tools and libraries pass objects such as partitions and
 * nodes through hundreds of classes, and tracing them finds almost no topics.
 */
function isAboutMessages(object: Instance | ParameterValue): boolean {
  const description =
    object.kind === 'instance' ? object.owner : `${object.declaration.name} ${object.declaration.type}`;
  return (
    messageWord.test(description + formatAccessPath(object.access.slice(0, 1))) ||
    /^opt(?:ion)?s /.test(description)
  );
}

/**
 * Returns true if a rule already covers the sink. This happens in Apache Kafka's own sources, for classes
 * such as `ProducerRecord`.
 */
function hasRule(sink: Sink, { rules }: LanguageRules): boolean {
  const type = sink.kind === 'wrapper' ? (sink.owner ?? sink.name) : sink.owner;
  const isInKafka = sink.path.includes('org/apache/kafka/');
  return isInKafka && rules.some(({ form, name }) => form === 'new' && name.test(type));
}

function findClientFields(
  { imports, declarations }: Program,
  { clientTypes, libraries }: LanguageRules,
  { importContext }: OpenFile,
): readonly ClientFieldSink[] {
  const modules = imports.map(({ module }) => module).filter((module) => libraries.test(module));
  if (clientTypes === undefined || modules.length === 0) return [];
  return [...declarations.values()]
    .flat()
    .flatMap(({ name, owner, type }) =>
      owner !== undefined && type !== undefined && clientTypes.test(simpleTypeName(type))
        ? [{ kind: 'client', path: importContext.path, owner, name, modules } as const]
        : [],
    );
}
