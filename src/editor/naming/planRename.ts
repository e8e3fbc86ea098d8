/** Finds the changes that rename a topic in the workspace, and the uses that a rename may miss. */
import * as vscode from 'vscode';
import { packageFolders, toFolderGlob } from '../../base/skippedFolders.ts';
import { findAssignedName, findQuotedName, listRenames } from '../../formats/naming/listRenames.ts';
import { mayBeOnlyUse } from '../../formats/naming/nameHint.ts';
import type { TopicOccurrence } from './topicOccurrences.ts';
import { toFileUri } from './workspaceFiles.ts';
import type { WorkspaceNames } from './workspaceNames.ts';
import { openWithDetectedEncoding, readWorkspaceText } from './workspaceText.ts';

export interface RenameChange {
  readonly document: vscode.TextDocument;
  readonly range: vscode.Range;
  readonly oldName: string;
  readonly newName: string;
  /** `derived` is a retry or dead-letter topic. `text` is an equal string that may not be a topic name. */
  readonly kind: 'topic' | 'derived' | 'text';
}

interface RenamePlan {
  readonly changes: readonly RenameChange[];
  /** One localized line for each place that may still use the old name afterwards. */
  readonly gaps: readonly string[];
}

const maxVariableFiles = 1_000;
const unreadReasons: ReadonlySet<string> = new Set(['failed', 'incomplete', 'unreadable']);

export async function planRename(
  names: WorkspaceNames,
  occurrences: readonly TopicOccurrence[],
  oldName: string,
  newName: string,
): Promise<RenamePlan> {
  const renames = listRenames(oldName, newName, new Set(occurrences.map(({ name }) => name)));
  const changes: RenameChange[] = [];
  const gaps: string[] = [];
  for (const { uri, range, name, isVerbatim } of occurrences) {
    const replacement = renames.get(name);
    if (replacement === undefined) continue;
    const place = formatPlace(uri, range.start.line);
    if (!isVerbatim) {
      gaps.push(vscode.l10n.t('{0}: The code builds the name {1} from several parts.', place, name));
      continue;
    }
    const document = await openWithDetectedEncoding(uri);
    const kind = name === oldName ? 'topic' : 'derived';
    if (document === undefined) gaps.push(describeUnread(uri));
    else changes.push({ document, range, oldName: name, newName: replacement, kind });
  }
  const addTexts = (document: vscode.TextDocument, offsets: readonly number[]): void => {
    const known = changes.filter((change) => change.document === document);
    for (const offset of offsets) {
      const start = document.positionAt(offset);
      if (known.some(({ range }) => range.contains(start))) continue;
      const range = new vscode.Range(start, start.translate(0, oldName.length));
      changes.push({ document, range, oldName, newName, kind: 'text' });
    }
  };
  for (const document of await openReferringFiles(names, oldName))
    addTexts(document, findQuotedName(document.getText(), oldName));
  for (const document of await openVariableFiles(oldName))
    addTexts(document, findAssignedName(document.getText(), oldName));
  return { changes, gaps: [...new Set([...gaps, ...listScanGaps(names, oldName)])] };
}

export function formatPlace(uri: vscode.Uri, line: number): string {
  return `${vscode.workspace.asRelativePath(uri)}:${line + 1}`;
}

/** Opens the files that contain the name, or use the topic through a constant or a setting. */
async function openReferringFiles(
  { index }: WorkspaceNames,
  topic: string,
): Promise<readonly vscode.TextDocument[]> {
  const uris = index.folders.flatMap(({ root, files, uses }) => {
    const declaring = [...files.values()].filter(({ names }) => names.some(({ name }) => name === topic));
    const using = uses.filter(({ name }) => name === topic);
    const paths = new Set([...declaring, ...using].map(({ path }) => path));
    return [...paths].map((path) => toFileUri({ root, path }));
  });
  const documents = await Promise.all(uris.map(openWithDetectedEncoding));
  return [...new Set(documents)].filter((document) => document !== undefined);
}

/** The scan skips an `.env` file that Git ignores, and does not resolve the variables of `.kafka` files. */
async function openVariableFiles(topic: string): Promise<readonly vscode.TextDocument[]> {
  const uris = await vscode.workspace.findFiles(
    '**/{.env,.env.*,*.env,*.kafka}',
    toFolderGlob(packageFolders),
    maxVariableFiles,
  );
  const documents: vscode.TextDocument[] = [];
  for (const uri of uris) {
    if (findAssignedName((await readWorkspaceText(uri)) ?? '', topic).length === 0) continue;
    const document = await openWithDetectedEncoding(uri);
    if (document !== undefined) documents.push(document);
  }
  return documents;
}

function listScanGaps({ index }: WorkspaceNames, topic: string): readonly string[] {
  return index.folders.flatMap(({ root, lastScan, uses }) => {
    if (lastScan === undefined) return [describeUnread(toFileUri({ root, path: '' }))];
    const unread = lastScan.skipped
      .filter(({ reason }) => unreadReasons.has(reason))
      .map(({ path }) => describeUnread(toFileUri({ root, path })));
    const unknown = uses
      .filter(({ name, isAdministrative }) => name === '' && !isAdministrative)
      .filter(({ nameHint }) => nameHint === undefined || mayBeOnlyUse(nameHint, topic))
      .map(({ path, line }) => formatPlace(toFileUri({ root, path }), line))
      .map((place) => vscode.l10n.t('{0}: The topic is known only at run time.', place));
    return [...unread, ...unknown];
  });
}

function describeUnread(uri: vscode.Uri): string {
  return vscode.l10n.t('{0}: Eddy could not analyze all of it.', vscode.workspace.asRelativePath(uri));
}
