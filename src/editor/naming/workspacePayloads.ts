/**
 * Finds the types of a topic's listeners and publishers in all workspace folders. If there are several
 * folders, each path starts with the name of its folder.
 */
import { join, relative, sep } from 'node:path';
import * as vscode from 'vscode';
import { type WorkspaceIndex, waitForPayloads } from '../../analysis/workspace/workspaceIndex.ts';
import type {
  CodeLocation,
  DeclaredPayload,
  TopicPayloads,
} from '../../formats/messages/shape/declaredPayload.ts';
import { showTextDocument } from '../common/openEditor.ts';
import { relativePath } from './workspaceFiles.ts';

export class WorkspacePayloads {
  readonly #index: WorkspaceIndex;
  readonly #log: vscode.LogOutputChannel;

  constructor(index: WorkspaceIndex, log: vscode.LogOutputChannel) {
    this.#index = index;
    this.#log = log;
  }

  /** The result is only advice, so this returns undefined after a failure or a timeout. */
  find(topic: string, listener?: CodeLocation): Promise<TopicPayloads | undefined> {
    return waitForPayloads(this.#findInFolders(topic, listener), (reason) =>
      this.#log.warn(`The message types of ${topic} could not be read: ${reason}`),
    );
  }

  async #findInFolders(topic: string, listener: CodeLocation | undefined): Promise<TopicPayloads> {
    const folders = (vscode.workspace.workspaceFolders ?? []).filter(({ uri }) => uri.scheme === 'file');
    const results = await Promise.all(
      folders.map(async (folder) => {
        const preferred = listener && toFolderLocation(folder, listener);
        const found = await this.#index.findPayloads(folder.uri.fsPath, topic, { preferred });
        const prefix = getPrefix(folder);
        return {
          ...found,
          payloads: found.payloads.map((payload) => locateSchemaFile(addPrefix(payload, prefix), folder)),
          saved: found.saved?.map(({ site, ...rest }) => ({
            ...rest,
            site: { ...site, path: prefix + site.path },
          })),
        };
      }),
    );
    return {
      payloads: results.flatMap(({ payloads }) => payloads),
      saved: results.flatMap(({ saved = [] }) => saved),
      searchNotes: results.flatMap(({ searchNotes = [] }) => searchNotes),
      serializers: results.toSorted((a, b) => b.useCount - a.useCount)[0]?.serializers,
      useCount: results.reduce((sum, { useCount }) => sum + useCount, 0),
      unreadCount: results.reduce((sum, { unreadCount }) => sum + unreadCount, 0),
    };
  }
}

/** Returns undefined for a file outside the workspace. */
export function toCodeLocation(uri: vscode.Uri, line: number): CodeLocation | undefined {
  const folder = vscode.workspace.getWorkspaceFolder(uri);
  return folder && { path: getPrefix(folder) + relativePath(folder, uri), line };
}

export async function openCodeLocation(location: CodeLocation): Promise<void> {
  for (const folder of vscode.workspace.workspaceFolders ?? []) {
    const { path, line = 0 } = toFolderLocation(folder, location) ?? {};
    if (path === undefined) continue;
    const selection = new vscode.Range(line, 0, line, 0);
    await showTextDocument(vscode.Uri.joinPath(folder.uri, path), { selection });
    return;
  }
}

function getPrefix({ name }: vscode.WorkspaceFolder): string {
  return vscode.workspace.workspaceFolders?.length === 1 ? '' : `${name}/`;
}

function toFolderLocation(
  folder: vscode.WorkspaceFolder,
  { path, line }: CodeLocation,
): CodeLocation | undefined {
  const prefix = getPrefix(folder);
  return path.startsWith(prefix) ? { path: path.slice(prefix.length), line } : undefined;
}

function addPrefix(payload: DeclaredPayload, prefix: string): DeclaredPayload {
  const add = ({ path, line }: CodeLocation): CodeLocation => ({ path: prefix + path, line });
  const { site, use = site, declaration } = payload;
  return { ...payload, site: add(site), use: add(use), declaration: declaration && add(declaration) };
}

/** The Publish form resolves the paths of schemas against the first folder. */
function locateSchemaFile(payload: DeclaredPayload, { uri }: vscode.WorkspaceFolder): DeclaredPayload {
  const { schemaFile } = payload;
  const first = vscode.workspace.workspaceFolders?.[0];
  if (schemaFile === undefined || first === undefined) return payload;
  const path = relative(first.uri.fsPath, join(uri.fsPath, schemaFile.path)).replaceAll(sep, '/');
  return { ...payload, schemaFile: { ...schemaFile, path } };
}
