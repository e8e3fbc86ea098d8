/** Parses and validates the text of `.eddy/cluster.json`, without reading any file. */

import { englishLocalizer, type Localizer } from '../../base/localizer.ts';
import { LineIndex } from '../../base/text/lineIndex.ts';
import {
  getMember,
  type JsonMember,
  type JsonNode,
  type JsonString,
  parseJsonWithComments,
} from '../../formats/schema/exactJson.ts';
import { type JsonProblem, problemAt, syntaxErrorAt } from '../../formats/schema/jsonRules.ts';
import { checkPartitionTotal } from './checkPartitionTotal.ts';
import type { ClusterFile } from './clusterFile.ts';
import { clusterFileRule } from './clusterFileRule.ts';
import { findListenerConflicts } from './findListenerConflicts.ts';
import { defaultBrokerCount, defaultPartitionCount } from './mergeServerOptions.ts';

export interface ClusterFileProblem extends Omit<JsonProblem, 'message'> {
  readonly message: string;
  /** Starts at 1. */
  readonly line: number;
}

export interface ParsedClusterFile {
  /** Undefined if there are problems. */
  readonly content: ClusterFile | undefined;
  readonly problems: readonly ClusterFileProblem[];
  /** The paths of the schema files and seed files, with their positions. Empty if there are problems. */
  readonly paths: readonly JsonString[];
}

export function parseClusterFile(text: string, l10n: Localizer = englishLocalizer): ParsedClusterFile {
  const reject = (problems: readonly JsonProblem[]): ParsedClusterFile => ({
    content: undefined,
    problems: formatProblems(text, problems, l10n),
    paths: [],
  });
  const { node, problem } = parseJsonWithComments(text.trim() === '' ? '{}' : text);
  if (problem !== undefined) return reject(syntaxErrorAt(problem, () => problem.message));
  const problems = [...findDuplicateKeys(node), ...clusterFileRule.check(node, '')];
  if (problems.length > 0) return reject(problems.sort((a, b) => a.start - b.start));
  const { $schema: _, ...content } = toValue(node) as ClusterFile & { readonly $schema?: string };
  const conflicts = [
    ...findConflicts(node),
    ...findMissingReferences(node),
    ...findListenerConflicts(content, node),
  ];
  if (conflicts.length > 0) return reject(conflicts);
  const { topics = {}, configs = {}, brokers = defaultBrokerCount } = content;
  const defaultCount = Number(configs['num.partitions'] ?? defaultPartitionCount);
  const defaultFactor = Number(configs['default.replication.factor'] ?? Math.min(3, brokers));
  const sizes = Object.values(topics).map((topic) => ({ partitions: defaultCount, ...topic }));
  const totalError = checkPartitionTotal(sizes, defaultFactor, l10n);
  if (totalError !== undefined) return reject(problemAt(getMember(node, 'topics') ?? node, () => totalError));
  return {
    content,
    problems: [],
    paths: [
      ...listChildren(getMember(node, 'schemas')).flatMap(listVersions),
      ...listChildren(getMember(node, 'seed')),
    ]
      .map((version) => getMember(version, 'file') ?? version)
      .filter((path) => path.type === 'string'),
  };
}

export function formatProblems(
  text: string,
  problems: readonly JsonProblem[],
  l10n: Localizer,
): readonly ClusterFileProblem[] {
  const lines = new LineIndex(text);
  return problems.map((problem) => ({
    ...problem,
    message: problem.message(l10n),
    line: lines.lineAt(problem.start) + 1,
  }));
}

function findDuplicateKeys(node: JsonNode): readonly JsonProblem[] {
  const seenKeys = new Set<string>();
  const problems: JsonProblem[] = [];
  for (const { name } of listMembers(node)) {
    if (seenKeys.has(name.value))
      problems.push(
        ...syntaxErrorAt(name, (l10n) => l10n.t('"{0}" is set twice. Remove one of them.', name.value)),
      );
    seenKeys.add(name.value);
  }
  return [...problems, ...listChildren(node).flatMap(findDuplicateKeys)];
}

/** Finds valid values that contradict each other. */
function findConflicts(file: JsonNode): readonly JsonProblem[] {
  const [brokers, registry] = [getMember(file, 'brokers'), getMember(file, 'schemaRegistry')];
  const problems = listChildren(getMember(file, 'topics')).flatMap((topicNode) => {
    const factor = getMember(topicNode, 'replicationFactor');
    return factor?.type === 'number' && brokers?.type === 'number' && factor.value > brokers.value
      ? problemAt(factor, (l10n) =>
          l10n.t(
            'The replication factor is {0}, but "brokers" is {1}. Lower it, or add brokers.',
            String(factor.value),
            String(brokers.value),
          ),
        )
      : [];
  });
  if (registry?.type === 'boolean' && !registry.value && listChildren(getMember(file, 'schemas')).length > 0)
    problems.push(
      ...problemAt(registry, (l10n) =>
        l10n.t('"schemas" needs the registry. Remove "schemaRegistry": false.'),
      ),
    );
  return problems;
}

function findMissingReferences(file: JsonNode): readonly JsonProblem[] {
  const members = listMembers(getMember(file, 'schemas'));
  const versions = new Map(members.map(({ name, value }) => [name.value, listVersions(value)]));
  const references = [...versions.values()]
    .flat()
    .flatMap((node) => listChildren(getMember(node, 'references')));
  return references.flatMap((node) => {
    const { subject, version } = toValue(node) as { readonly subject: string; readonly version: number };
    if (version <= (versions.get(subject)?.length ?? 0)) return [];
    return problemAt(node, (l10n) =>
      l10n.t(
        'This file has no version {0} of subject {1}. Add it, or correct the reference. "version" is the position in the list of versions.',
        version,
        subject,
      ),
    );
  });
}

export function listMembers(node: JsonNode | undefined): readonly JsonMember[] {
  return node?.type === 'object' ? node.members : [];
}

function listChildren(node: JsonNode | undefined): readonly JsonNode[] {
  if (node?.type === 'object') return node.members.map(({ value }) => value);
  return node?.type === 'array' ? node.items : [];
}

/** Returns the versions of an entry of `schemas`, in any of its forms. */
function listVersions(entry: JsonNode): readonly JsonNode[] {
  return entry.type === 'string' ? [entry] : listChildren(getMember(entry, 'versions') ?? entry);
}

/** An integer beyond 2^53, such as Kafka's `Long.MAX_VALUE`, becomes a string so that it keeps its digits. */
export function toValue(node: JsonNode): unknown {
  if (node.type === 'object')
    return Object.fromEntries(node.members.map(({ name, value }) => [name.value, toValue(value)]));
  if (node.type === 'array') return node.items.map(toValue);
  if (node.type === 'null') return null;
  return typeof node.value === 'bigint' ? String(node.value) : node.value;
}
