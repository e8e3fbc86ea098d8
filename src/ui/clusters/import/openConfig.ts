/**
 * Reads a configuration file and what belongs to it: the common one below a profile's, and those that Spring
 * imports.
 */
import { basename, dirname } from 'node:path';
import * as vscode from 'vscode';
import { decodeText, encodingNames } from '../../../base/decodeText.ts';
import type { Note } from '../../../connection/import/clientProperties.ts';
import {
  baseFiles,
  type Candidate,
  type OpenImport,
  readCandidates,
} from '../../../connection/import/configFile.ts';
import { type PlaceKind, type Places, placesOf } from '../../../connection/import/filePlaces.ts';
import type { ConfigFile } from '../../../connection/import/settings.ts';
import { showFileMessage } from './sayOfFile.ts';

export interface OpenedConfig {
  readonly file: ConfigFile;
  readonly candidates: readonly Candidate[];
  /** What could not be imported, or holds elsewhere. */
  readonly notes: readonly Note[];
}

/** @throws {Error} when it is no configuration */
export async function openConfig(uri: vscode.Uri, searchPaths: Places): Promise<OpenedConfig> {
  const notes: Note[] = [];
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

/** What is there: undefined = nothing. */
export async function statKind(uri: vscode.Uri): Promise<PlaceKind | undefined> {
  return await vscode.workspace.fs.stat(uri).then(
    ({ type }) => ((type & vscode.FileType.Directory) === 0 ? 'file' : 'folder'),
    () => undefined,
  );
}

/** A path in the file system that another file is in. */
export function uriWithPath(uri: vscode.Uri, path: string): vscode.Uri {
  return uri.with({ path: vscode.Uri.file(path).path });
}

/** @param extensionHint of a file whose name does not tell it, e.g. `.yml` */
async function readFile(uri: vscode.Uri, extensionHint = ''): Promise<ConfigFile> {
  const name = `${basename(uri.fsPath)}${/ya?ml/i.test(extensionHint) ? extensionHint : ''}`;
  // Java takes .properties files for ISO 8859-1.
  const fallbackEncoding = /\.ya?ml$/i.test(name) ? undefined : 'iso88591';
  const decoded = decodeText(await vscode.workspace.fs.readFile(uri), fallbackEncoding);
  if (decoded === undefined) throw new Error(vscode.l10n.t('It is not a text file.'));
  if (decoded.isGuessed) {
    const { encoding } = decoded;
    const message = vscode.l10n.t(
      '{0} is not valid UTF-8 and was read as {1}. If letters are wrong, save it as UTF-8 and import it again.',
      name,
      encodingNames[encoding],
    );
    void showFileMessage('warning', message, { uri, encoding });
  }
  return { name, ...decoded };
}

async function readBase(uri: vscode.Uri): Promise<ConfigFile | undefined> {
  for (const name of baseFiles(basename(uri.fsPath))) {
    const base = vscode.Uri.joinPath(uri, '..', name);
    if ((await statKind(base)) === 'file') return await readFile(base);
  }
  return undefined;
}

/**
 * `optional:file:./.env[.properties]`: what follows in brackets is the form of a file whose name does not
 * tell it. Undefined when an optional file is not there.
 */
async function openImport(
  from: vscode.Uri,
  location: string,
  searchPaths: Places,
): Promise<ConfigFile | 'unreadable' | undefined> {
  const [, optional, path0 = '', extensionHint = ''] =
    /^(optional:)?(.*?)(?:\[(\.\w+)\])?$/i.exec(location) ?? [];
  const isFile = !/^(?!file:|classpath:)[a-z][\w.+-]+:/i.test(path0) && !path0.endsWith('/');
  // A file of a stranger could send what other files hold to a server of its own.
  if (!isFile || !vscode.workspace.isTrusted) return 'unreadable';
  for (const path of placesOf(path0, { ...searchPaths, directory: dirname(from.fsPath) })) {
    const uri = uriWithPath(from, path);
    if ((await statKind(uri)) === 'file') return await readFile(uri, extensionHint);
  }
  return optional === undefined ? 'unreadable' : undefined;
}
