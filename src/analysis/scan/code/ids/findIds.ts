/**
 * Finds the IDs that a program sets, and connects them with its listeners and publishers. An ID that another
 * file supplies becomes a sink, as a topic name does.
 */

import { partitionPoint } from '../../../../base/collections/partitionPoint.ts';
import { isTestPath } from '../../../../base/files/projectPaths.ts';
import { LineIndex } from '../../../../base/text/lineIndex.ts';
import { type CodeValue, readCodeValue } from '../codeValue.ts';
import { type Call, type Expression, expressionText, simpleName } from '../program.ts';
import type { OpenFile } from '../resolve/openFile.ts';
import type { TopicSite } from '../rules.ts';
import { type Sink, type SinkCollector, sinkId } from '../sinks.ts';
import { createWrapperSink } from '../wrappers.ts';
import { type FactoryBean, findFactoryBeans } from './factoryBeans.ts';
import { findIdKind, findIdSites, type IdSite } from './idSites.ts';
import { ListenerMethods, type MissingAck } from './listenerMethods.ts';

export interface IdDeclaration extends Omit<IdSite, 'value'> {
  readonly value: CodeValue;
  readonly line: number;
  /** The sinks through which other files may supply the value. */
  readonly suppliedBy: readonly string[];
  /** True if the value is a member of a settings object, whose key is not known. */
  readonly isSetting: boolean;
}

/** The client of the listener or publisher in a line. */
export interface ClientUse {
  readonly line: number;
  readonly framework?: 'spring' | 'nest' | 'streams' | undefined;
  /** The offsets of the declarations that configure this client. */
  readonly offsets?: readonly number[];
  readonly groupId?: CodeValue | undefined;
  readonly containerFactory?: CodeValue | undefined;
  readonly missingAck?: MissingAck | undefined;
  /** The channel of MicroProfile Reactive Messaging. */
  readonly channel?: CodeValue | undefined;
}

export interface ProgramIds {
  readonly declarations: readonly IdDeclaration[];
  readonly clients: readonly ClientUse[];
  readonly factories: readonly FactoryBean[];
}

const maxSites = 200;
const maxReachedExpressions = 200;
const clientAnnotation = /(?:KafkaListener|Incoming|Channel)$/;

/** @param topicSites the sites of topics, and those that supply the ID sinks of other files */
export function findIds(
  file: OpenFile,
  topicSites: readonly TopicSite[],
  sinks: SinkCollector,
): ProgramIds | undefined {
  const { program, values, importContext } = file;
  if (isTestPath(importContext.path)) return undefined;
  const lines = new LineIndex(program.text);
  const suppliedSites = topicSites.flatMap(({ value, use }): IdSite[] => {
    if (use?.id === undefined) return [];
    // A field without an initial value supplies nothing.
    if (use.certainty !== undefined && readCodeValue(value, values).kind === 'unknown') return [];
    return [{ kind: use.id, value, offset: use.offset, context: '', supplies: use.supplies }];
  });
  const sites = [...findIdSites(program), ...suppliedSites];
  const declarations = sites.map((site, index): IdDeclaration => {
    const value: CodeValue = index < maxSites ? readCodeValue(site.value, values) : { kind: 'unknown' };
    // Other files may pass further values to a parameter that has a caller in this file.
    const origins = values
      .resolve(site.value)
      .filter(({ kind }) => value.kind === 'unknown' || kind === 'parameter');
    const siteSinks = origins.flatMap((origin) => toSink(file, origin, site) ?? []);
    sinks.add(siteSinks, site.supplies);
    const isSetting = origins.some(
      (origin) => origin.kind === 'section' && /group/i.test(origin.keys.join()),
    );
    return { ...site, value, line: lines.lineAt(site.offset), suppliedBy: siteSinks.map(sinkId), isSetting };
  });
  const nodes = Map.groupBy([...program.calls, ...program.structs], (node) => node.offset);
  const annotations = program.calls
    .filter(({ form, callee }) => form === 'annotation' && clientAnnotation.test(expressionText(callee)))
    .sort((a, b) => a.offset - b.offset);
  const isStreams = program.imports.some(({ module }) => /kafka\.streams|Streamiz/.test(module));
  const useOffsets = new Set(topicSites.flatMap(({ use }) => (use?.role === undefined ? [] : use.offset)));
  const methods = annotations.length === 0 ? undefined : new ListenerMethods(program);
  const clients = [...useOffsets].map((offset): ClientUse => {
    const line = lines.lineAt(offset);
    const roots = nodes.get(offset) ?? [];
    const names = roots.flatMap((node) => (node.kind === 'call' ? simpleName(node.callee) : []));
    const isCall = (pattern: RegExp) => names.some((name = '') => pattern.test(name));
    if (isCall(/^(?:Event|Message)Pattern$/)) return { line, framework: 'nest' };
    if (isStreams && isCall(/^(?:stream|table|addSource)$/i)) return { line, framework: 'streams' };
    const annotation =
      isCall(/^(?:KafkaListener|TopicPartition|Incoming|Channel)$/) &&
      annotations[partitionPoint(annotations, (call) => call.offset <= offset) - 1];
    if (annotation)
      return {
        line,
        ...readAnnotation(annotation, file),
        missingAck: methods?.findMissingAck(annotation.offset),
      };
    return { line, offsets: sites.length === 0 ? [] : findReachedOffsets(roots, file) };
  });
  return {
    declarations,
    clients,
    factories: findFactoryBeans(file, sites, (offset) => lines.lineAt(offset)),
  };
}

function toSink(file: OpenFile, origin: Expression, { kind }: IdSite): Sink | undefined {
  const purpose = { role: undefined, id: kind };
  // Kafka's own sources pass IDs through hundreds of classes.
  if (file.importContext.path.includes('org/apache/kafka/')) return undefined;
  if (origin.kind === 'parameter') return createWrapperSink(file, origin, purpose);
  if (origin.kind !== 'instance' || findIdKind(origin.access.at(-1)?.name ?? '') !== kind) return undefined;
  return { ...origin, kind: 'property', purpose };
}

function readAnnotation({ callee, arguments: args }: Call, { values }: OpenFile): Omit<ClientUse, 'line'> {
  const read = (key: string): CodeValue | undefined => {
    const value = args.find(({ name = 'value' }) => name === key)?.value;
    return value?.kind === 'text' && value.value === '' ? undefined : value && readCodeValue(value, values);
  };
  if (simpleName(callee) !== 'KafkaListener') return { channel: read('value') };
  const idIsGroup = args.every(({ name, value }) => name !== 'idIsGroup' || simpleName(value) === 'true');
  const groupId = read('groupId') ?? (idIsGroup ? read('id') : undefined);
  return { framework: 'spring', groupId, containerFactory: read('containerFactory') };
}

/** Returns the offsets of the calls and mappings from which a call's receiver and arguments are built. */
function findReachedOffsets(roots: readonly Expression[], { scopes }: OpenFile): readonly number[] {
  const reached = new Set(roots);
  for (const node of reached) {
    if (reached.size > maxReachedExpressions) return [];
    const next = scopes
      .getDeclarations(node)
      .flatMap((symbol) => [symbol.value, ...scopes.getInsertions(symbol)]);
    if (node.kind === 'call') next.push(node.callee, ...node.arguments.map(({ value }) => value));
    if (node.kind === 'member') next.push(node.object);
    if (node.kind === 'choice') next.push(...node.options);
    for (const child of next) if (child !== undefined) reached.add(child);
  }
  return [...reached].flatMap((node) => (node.kind === 'call' || node.kind === 'mapping' ? node.offset : []));
}
