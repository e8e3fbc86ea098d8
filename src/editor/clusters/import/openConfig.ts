/**
 * Reads a configuration file and the files that it imports through Spring. For a profile-specific file such
 * as `application-dev.yml`, it also reads the base file.
 */
import { basename, dirname } from 'node:path';
import * as vscode from 'vscode';
import { decodeText, getFallbackEncoding } from '../../../base/text/decodeText.ts';
import type { ImportNote } from '../../../services/savedClusters/import/clientProperties.ts';
import {
  baseFileNames,
  type ImportCandidate,
  type OpenImport,
  readCandidates,
} from '../../../services/savedClusters/import/configFile.ts';
import {
  candidatePaths,
  type FileSearchPaths,
  type PathKind,
} from '../../../services/savedClusters/import/locateFiles.ts';
import type { ConfigFile } from '../../../services/savedClusters/import/settings.ts';

export interface OpenedConfig {
  readonly file: ConfigFile;
  readonly candidates: readonly ImportCandidate[];
  /** Notes about imports that failed and settings that apply only on another platform. */
  readonly notes: readonly ImportNote[];
}

/** @throws {Error} If the file is not a configuration file. */
export async function openConfig(uri: vscode.Uri, searchPaths: FileSearchPaths): Promise<OpenedConfig> {
  const notes: ImportNote[] = [];
  const file = await readFile(uri);
  const resolveImport: OpenImport = async (location, where) => {
    const imported = await openImport(uri, location, searchPaths);
    if (imported === 'unreadable') notes.push({ kind: 'notImported', location, where });
    return typeof imported === 'object' ? imported : undefined;
  };
  const candidates = await readCandidates(file, await readBase(uri), resolveImport, ({ text, where }) => {
    notes.push({ kind: 'cloudPlatform', platform: text, where });
  });
  return { file, candidates, notes };
}

/** Returns whether the URI is a file or a folder, or undefined if it does not exist. */
export async function statKind(uri: vscode.Uri): Promise<PathKind | undefined> {
  return await vscode.workspace.fs.stat(uri).then(
    ({ type }) => ((type & vscode.FileType.Directory) === 0 ? 'file' : 'folder'),
    () => undefined,
  );
}

/** Returns a URI for `path` on the same file system as `uri`. */
export function uriWithPath(uri: vscode.Uri, path: string): vscode.Uri {
  return uri.with({ path: vscode.Uri.file(path).path });
}

/** @param extensionHint The file's format, such as `.yml`, if the file name has no such extension. */
async function readFile(uri: vscode.Uri, extensionHint = ''): Promise<ConfigFile> {
  const name = `${basename(uri.fsPath)}${/ya?ml/i.test(extensionHint) ? extensionHint : ''}`;
  const stated = vscode.workspace.getConfiguration('files', uri).get<string>('encoding');
  // Java reads .properties files as ISO 8859-1.
  const fallbackEncoding = /\.ya?ml$/i.test(name) ? getFallbackEncoding(name, stated) : 'iso88591';
  const decoded = decodeText(await vscode.workspace.fs.readFile(uri), fallbackEncoding);
  if (decoded === undefined) throw new Error(vscode.l10n.t('It is not a text file.'));
  return { name, ...decoded };
}

async function readBase(uri: vscode.Uri): Promise<ConfigFile | undefined> {
  for (const name of baseFileNames(basename(uri.fsPath))) {
    const base = vscode.Uri.joinPath(uri, '..', name);
    if ((await statKind(base)) === 'file') return await readFile(base);
  }
  return undefined;
}

/**
 * Opens a Spring import such as `optional:file:./.env[.properties]`, where the brackets contain an extension
 * hint. Returns undefined if an optional file does not exist.
 */
async function openImport(
  from: vscode.Uri,
  location: string,
  searchPaths: FileSearchPaths,
): Promise<ConfigFile | 'unreadable' | undefined> {
  const [, optional, importPath = '', extensionHint = ''] =
    /^(optional:)?(.*?)(?:\[(\.\w+)\])?$/i.exec(location) ?? [];
  const isFile = !/^(?!file:|classpath:)[a-z][\w.+-]+:/i.test(importPath) && !importPath.endsWith('/');
  // An untrusted file could send the contents of other files to an attacker's server.
  if (!isFile || !vscode.workspace.isTrusted) return 'unreadable';
  for (const path of candidatePaths(importPath, { ...searchPaths, directory: dirname(from.fsPath) })) {
    const uri = uriWithPath(from, path);
    if ((await statKind(uri)) === 'file') return await readFile(uri, extensionHint);
  }
  return optional === undefined ? 'unreadable' : undefined;
}
