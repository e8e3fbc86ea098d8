/**
 * Topic names in documents and what is said of them, wherever they come from: `.kafka` files are read here
 * and judged beside the topics of the connected cluster, all others by the linter's thread beside the names
 * of the workspace.
 */
import * as vscode from 'vscode';
import { shiftSpan } from '../../kafkaFile/syntax.ts';
import type { PlacedName } from '../../lint/control.ts';
import type { NamingFinding } from '../../naming/convention.ts';
import { isKafkaFile, parseDocument } from '../common/blocks.ts';
import { spanToRange } from '../common/openBlock.ts';
import type { Conventions } from './conventions.ts';
import type { KnownTopics } from './knownTopics.ts';
import type { WorkspaceNames } from './workspaceNames.ts';

/** A topic name in a file, with what is said about it. */
export interface TopicOccurrence {
  readonly uri: vscode.Uri;
  readonly range: vscode.Range;
  readonly name: string;
  /** What stands there is the name and nothing else, so it can be replaced. */
  readonly isVerbatim: boolean;
  /** What makes a topic of it in another file. */
  readonly through?: PlacedName['through'];
  readonly findings: readonly NamingFinding[];
}

export interface NameSources {
  readonly topics: KnownTopics;
  readonly conventions: Conventions;
  readonly names: WorkspaceNames;
}

/** The names in a `.kafka` document, which are certain, and need no thread. */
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
        // A large file has thousands of names: who wants one of the two does not wait for the other.
        get range() {
          return spanToRange(document, shiftSpan(value, start));
        },
        get findings() {
          return conventions.check(value.text, topics.current, document.uri);
        },
      })),
  );
}

/** The names in any other file of the workspace, as far as it has been looked at. */
export function occurrencesInSourceFile(uri: vscode.Uri, { names }: NameSources): readonly TopicOccurrence[] {
  return names.namesIn(uri).map((scanned) => ({
    uri,
    range: new vscode.Range(scanned.line, scanned.start, scanned.line, scanned.end),
    name: scanned.name,
    isVerbatim: scanned.isVerbatim,
    through: scanned.through,
    findings: names.check(uri, scanned).findings,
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
