/**
 * Finds the topic names of a program. It collects the places where a topic belongs, from the library rules
 * and from the sinks of other files, and resolves each place to its literals. Some of those literals are in
 * other files.
 */
import type { Found, Occurrence, Tentative } from '../recogniser.ts';
import { formatPath } from './access.ts';
import { messageWord } from './callWords.ts';
import { anchorIn, CrossFileResolver, type OpenFile, type Project } from './crossFileResolver.ts';
import { type ExternalLiteral, Findings, type TopicUse } from './findings.ts';
import type { Viewpoint } from './imports.ts';
import { outboxProperties } from './outboxes.ts';
import {
  type Expression,
  type HandedOver,
  type Instance,
  lastName,
  type Program,
  simpleType,
} from './program.ts';
import { fieldTypesOf, takesPayloadFirst } from './projectClasses.ts';
import { type Dialect, type Place, topicPlaces } from './rules.ts';
import { Scopes } from './scopes.ts';
import { siblingConstants } from './siblingConstants.ts';
import { type ClientField, type Sink, sinkId } from './sinks.ts';
import { pieces } from './texts.ts';
import { propertyValues } from './topicProperties.ts';
import { Types } from './types.ts';
import { Values } from './values.ts';
import { WorkBudget } from './workBudget.ts';
import { wrapperArguments, wrapperFor } from './wrappers.ts';

/** An expression of this file that another file uses as a topic. See `Elsewhere.by`. */
export interface ExternalUse {
  readonly by: Expression;
  readonly through: NonNullable<Occurrence['through']>;
  readonly tentative: Tentative | undefined;
}

/** The facts from other files that the analysis of a file depends on. */
export interface FileContext {
  readonly sinks: readonly Sink[];
  readonly externalUses: readonly ExternalUse[];
  /** Modules that count as imported because they apply to the whole project. See `Dialect.projectWide`. */
  readonly modules: readonly string[];
}

export interface Surroundings extends FileContext {
  readonly view: Viewpoint;
  readonly project: Project;
  readonly budget: WorkBudget;
}

/** The facts that a file contributes to the contexts of other files. */
export interface FileExports {
  readonly elsewhere: readonly ExternalLiteral[];
  readonly sinks: readonly Sink[];
  /** See `Dialect.projectWide`. */
  readonly shared: readonly string[];
}

export interface FoundInProgram extends Found, FileExports {
  readonly uses: readonly TopicUse[];
  /** See `Outside.dependencies`. */
  readonly dependencies: readonly string[];
}

/** Without `around`, the file is analysed on its own. */
export function findNames(written: Program, dialect: Dialect, around?: Surroundings): FoundInProgram {
  const budget = around?.budget ?? new WorkBudget();
  const clients = around?.sinks.filter((sink) => sink.kind === 'client') ?? [];
  const modules = [...(around?.modules ?? []), ...clients.flatMap((client) => client.modules)];
  const program = { ...written, imports: [...written.imports, ...modules.map((module) => ({ module }))] };
  const scopes = new Scopes(program);
  const file =
    around &&
    new CrossFileResolver(around.project, budget).add({
      view: around.view,
      program,
      scopes,
      parsedLength: 0,
    });
  const values = file?.values ?? new Values(scopes, budget);
  const types = new Types(
    program,
    scopes,
    file && {
      fieldTypesOf: (field) =>
        clients.some(({ name }) => name === lastName(field)) ? fieldTypesOf(file, field) : [],
      takesPayloadFirst: (type, method) => takesPayloadFirst(file, type, method),
    },
  );
  const byRules = topicPlaces(program, dialect, values, types);
  const places = [
    ...byRules,
    ...(program.inStatements ?? []).map(
      (value): Place => ({ value, use: { at: value.start, role: undefined } }),
    ),
    ...(around === undefined || file === undefined ? [] : placesFromContext(file, types, around, byRules)),
  ];
  const findings = new Findings(dialect.expand);
  const sinks = new Map<string, Sink>();
  for (const place of places) {
    const { value, separator, use } = place;
    for (const text of values.texts(value))
      for (const piece of separator === undefined ? [text] : pieces(text, separator))
        findings.add(piece, place);
    if (use === undefined) continue;
    const exported = file === undefined ? [] : sinksAt(place, file).filter((sink) => !hasRule(sink, dialect));
    for (const sink of exported) sinks.set(sinkId(sink), sink);
    // A record that is sent has its topic where it is created.
    const records = values.resolve(value).flatMap((one) => (one.kind === 'call' ? [one.at] : []));
    findings.addUnknownUse(use, exported.map(sinkId), records);
  }
  for (const text of siblingConstants(program, (start) => findings.hasNameAt(start)))
    if (!findings.hasNameAt(text.start)) findings.add(text, {});
  return {
    ...findings.result(),
    ...(budget.cutoffs > 0 ? { isIncomplete: true } : {}),
    sinks: [
      ...sinks.values(),
      ...(file === undefined ? [] : [...clientFields(written, dialect, file), ...outboxProperties(file)]),
    ],
    shared: written.imports
      .map(({ module }) => module)
      .filter((module) => dialect.projectWide?.module.test(module)),
    dependencies: [...(file?.outside.dependencies ?? [])],
  };
}

function placesFromContext(
  file: OpenFile,
  types: Types,
  { sinks, externalUses }: FileContext,
  byRules: readonly Place[],
): readonly Place[] {
  return [
    ...wrapperArguments(
      file,
      types,
      sinks.filter((sink) => sink.kind === 'wrapper'),
      new Set(byRules.map(({ use }) => use?.at)),
    ),
    ...sinks.flatMap((sink) => (sink.kind === 'property' ? propertyValues(file, sink) : [])),
    ...externalUses.map(({ by, ...use }): Place => ({ value: anchorIn(file.scopes, by), ...use })),
  ];
}

/** The parameters and properties through which other code supplies the topic of a place. */
function sinksAt({ value, use }: Place, file: OpenFile): readonly Sink[] {
  const purpose = { role: use?.role, tentative: use?.tentative, isAdministrative: use?.isAdministrative };
  return file.values.elements(value).flatMap((element): readonly Sink[] => {
    if (element.kind !== 'instance' && element.kind !== 'handedOver') return [];
    if (element.access.length > 0 && (purpose.role === undefined || !isAboutMessages(element))) return [];
    if (element.kind === 'handedOver') return [wrapperFor(file, element, purpose) ?? []].flat();
    // Another service may fill a request, and then the direction is not its own.
    const role = /(?:Request|Dto|DTO)$/.test(element.owner) ? undefined : purpose.role;
    return element.access.length > 0 ? [{ ...element, kind: 'property', purpose: { ...purpose, role } }] : [];
  });
}

/**
 * Returns true for an options object, and if the object or its first member is about messages. Other objects
 * are not followed. Tools and libraries pass partitions and nodes through hundreds of classes, and following
 * those finds hardly any topic.
 */
function isAboutMessages(object: Instance | HandedOver): boolean {
  const holder = object.kind === 'instance' ? object.owner : `${object.to.name} ${object.to.type}`;
  return messageWord.test(holder + formatPath(object.access.slice(0, 1))) || /^opt(?:ion)?s /.test(holder);
}

/** In the sources of Apache Kafka, the rules already describe classes such as `ProducerRecord`. */
function hasRule(sink: Sink, { rules }: Dialect): boolean {
  const type = sink.kind === 'wrapper' ? (sink.owner ?? sink.name) : sink.owner;
  const isInKafka = sink.path.includes('org/apache/kafka/');
  return isInKafka && rules.some(({ form, name }) => form === 'new' && name.test(type));
}

function clientFields(
  { imports, declarations }: Program,
  { clientTypes, libraries }: Dialect,
  { view }: OpenFile,
): readonly ClientField[] {
  const modules = imports.map(({ module }) => module).filter((module) => libraries.test(module));
  if (clientTypes === undefined || modules.length === 0) return [];
  return [...declarations.values()]
    .flat()
    .flatMap(({ name, owner, type }) =>
      owner !== undefined && type !== undefined && clientTypes.test(simpleType(type))
        ? [{ kind: 'client', path: view.path, owner, name, modules } as const]
        : [],
    );
}
