/** Finds the part of a cluster file that publishing follows, also while the file has errors. */
import { partitionPoint } from '../../base/collections/partitionPoint.ts';
import type { Localizer } from '../../base/localizer.ts';
import { getMember, type JsonNode, parseJsonWithComments } from '../../formats/schema/exactJson.ts';
import type { ClusterFile } from './clusterFile.ts';
import { type ClusterFileProblem, listMembers, parseClusterFile, toValue } from './parseClusterFile.ts';

export interface FileDeclarations {
  /** With errors, it has only the valid keys, and the valid entries of `topics` and `schemas`. */
  readonly content: ClusterFile;
  /** Undefined if the file is valid. */
  readonly firstProblem: FileProblemLine | undefined;
  /** A problem of each topic that has an invalid entry. */
  readonly problemsByTopic: ReadonlyMap<string, FileProblemLine>;
  /** Set if a problem can hide any declaration, such as a syntax error or an unknown top-level key. */
  readonly fatalProblem: FileProblemLine | undefined;
}

export type FileProblemLine = Pick<ClusterFileProblem, 'line' | 'message'>;

/** Each check of a topic reads the file again, so a run would otherwise parse all entries for every topic. */
let lastParsed: { text: string; l10n: Localizer; declarations: FileDeclarations } | undefined;

/** @param file the result of `readTextFile` */
export function parseDeclarations(
  file: { readonly text: string } | { readonly failure: string },
  l10n: Localizer,
): FileDeclarations {
  if ('failure' in file) {
    const fatalProblem = { line: 1, message: file.failure };
    return { content: {}, firstProblem: fatalProblem, problemsByTopic: new Map(), fatalProblem };
  }
  const { text } = file;
  if (lastParsed?.text !== text || lastParsed.l10n !== l10n)
    lastParsed = { text, l10n, declarations: parseText(text, l10n) };
  return lastParsed.declarations;
}

function parseText(text: string, l10n: Localizer): FileDeclarations {
  const problemsByTopic = new Map<string, FileProblemLine>();
  const { content, problems } = parseClusterFile(text, l10n);
  if (content !== undefined)
    return { content, firstProblem: undefined, problemsByTopic, fatalProblem: undefined };
  const { node } = parseJsonWithComments(text);
  const sections = listMembers(node).filter(
    ({ name, value }) => value.type === 'object' || !['topics', 'schemas'].includes(name.value),
  );
  const fatalProblem = problems.find(
    ({ start }) => !sections.some(({ value }) => value.start <= start && start < value.end),
  );
  const sorted = problems.toSorted((a, b) => a.start - b.start);
  const readValid = (parent: JsonNode | undefined, toTopic?: (name: string) => string) =>
    Object.fromEntries(
      listMembers(parent).flatMap(({ name, value }) => {
        const problem = sorted[partitionPoint(sorted, ({ start }) => start < name.start)];
        if (problem === undefined || problem.start >= value.end) return [[name.value, toValue(value)]];
        if (toTopic) problemsByTopic.set(toTopic(name.value), problem);
        return [];
      }),
    );
  const schemas = readValid(node && getMember(node, 'schemas'), (name) => name.replace(/-(key|value)$/, ''));
  const topics = readValid(node && getMember(node, 'topics'), (name) => name);
  const validParts = { ...readValid(node), topics, schemas } as ClusterFile;
  return { content: validParts, firstProblem: sorted[0], problemsByTopic, fatalProblem };
}
