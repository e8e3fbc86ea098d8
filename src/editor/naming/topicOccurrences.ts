/**
 * Finds the topic names in a document, with their findings. Names in `.kafka` files are parsed here and
 * compared with the cluster's topics. Names in other files come from the lint thread and are compared with
 * the other names in the workspace.
 */
import * as vscode from 'vscode';
import type { LocatedName } from '../../analysis/workspace/control.ts';
import { shiftSpan } from '../../formats/kafkaFile/syntax.ts';
import type { NamingFinding } from '../../formats/naming/convention.ts';
import { isKafkaFile, parseDocument } from '../common/blocks.ts';
import { spanToRange } from '../common/openBlock.ts';
import type { Conventions } from './conventions.ts';
import type { KnownTopics } from './knownTopics.ts';
import type { WorkspaceNames } from './workspaceNames.ts';

/** One occurrence of a topic name in a file. */
export interface TopicOccurrence {
  readonly uri: vscode.Uri;
  readonly range: vscode.Range;
  readonly name: string;
  /** True if the range contains exactly the name, so that it can be replaced. */
  readonly isVerbatim: boolean;
  /** If another file uses this string as a topic name, the reference in that file. */
  readonly through?: LocatedName['through'];
  readonly findings: readonly NamingFinding[];
}

export interface NameSources {
  readonly topics: KnownTopics;
  readonly conventions: Conventions;
  readonly names: WorkspaceNames;
}

/** Returns the topic names in a `.kafka` document. They are unambiguous, so the lint thread is not needed. */
export function occurrencesInKafkaFile(
  document: vscode.TextDocument,
  { topics, conventions }: NameSources,
): readonly TopicOccurrence[] {
  return parseDocument(document).blocks.flatMap(({ start, block }) =>
    block.properties
      .filter(({ name, value }) => name.text === 'topic' && value.text !== '' && !value.text.includes('{{'))
      .map(({ value }) => ({
        uri: document.uri,
        name: value.text,
        isVerbatim: true,
        // `range` and `findings` are computed lazily, because a large file has thousands of names and a
        // caller often needs only one of the two.
        get range() {
          return spanToRange(document, shiftSpan(value, start));
        },
        get findings() {
          return conventions.check(value.text, topics.current, document.uri);
        },
      })),
  );
}

/** Returns the topic names that have been found so far in a file other than a `.kafka` file. */
export function occurrencesInSourceFile(uri: vscode.Uri, { names }: NameSources): readonly TopicOccurrence[] {
  return names.namesIn(uri).map((scannedName) => ({
    uri,
    range: new vscode.Range(scannedName.line, scannedName.start, scannedName.line, scannedName.end),
    name: scannedName.name,
    isVerbatim: scannedName.isVerbatim,
    through: scannedName.through,
    findings: names.check(uri, scannedName).findings,
  }));
}

export function occurrencesInDocument(
  document: vscode.TextDocument,
  sources: NameSources,
): readonly TopicOccurrence[] {
  return isKafkaFile(document)
    ? occurrencesInKafkaFile(document, sources)
    : occurrencesInSourceFile(document.uri, sources);
}
