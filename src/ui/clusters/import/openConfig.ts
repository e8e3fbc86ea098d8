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
import { sayOfFile } from './sayOfFile.ts';

export interface OpenedConfig {
  readonly file: ConfigFile;
  readonly candidates: readonly Candidate[];
  /** What could not be imported, or holds elsewhere. */
  readonly notes: readonly Note[];
}

/** @throws {Error} when it is no configuration */
export async function openConfig(uri: vscode.Uri, places: Places): Promise<OpenedConfig> {
  const notes: Note[] = [];
  const file = await readFile(uri);
  const open: OpenImport = async (location, where) => {
    const found = await openImport(uri, location, places);
    if (found === 'unreadable') notes.push({ kind: 'notImported', location, where });
    return typeof found === 'object' ? found : undefined;
  };
  const candidates = await readCandidates(file, await readBase(uri), open, ({ text, where }) => {
    notes.push({ kind: 'cloudPlatform', platform: text, where });
  });
  return { file, candidates, notes };
}

/** What is there: undefined = nothing. */
export async function kindOf(uri: vscode.Uri): Promise<PlaceKind | undefined> {
  return await vscode.workspace.fs.stat(uri).then(
    ({ type }) => ((type & vscode.FileType.Directory) === 0 ? 'file' : 'folder'),
    () => undefined,
  );
}

/** A path in the file system that another file is in. */
export function besides(uri: vscode.Uri, path: string): vscode.Uri {
  return uri.with({ path: vscode.Uri.file(path).path });
}

/** @param form of a file whose name does not tell it, e.g. `.yml` */
async function readFile(uri: vscode.Uri, form = ''): Promise<ConfigFile> {
  const name = `${basename(uri.fsPath)}${/ya?ml/i.test(form) ? form : ''}`;
  // Java takes .properties files for ISO 8859-1.
  const older = /\.ya?ml$/i.test(name) ? undefined : 'iso88591';
  const decoded = decodeText(await vscode.workspace.fs.readFile(uri), older);
  if (decoded === undefined) throw new Error(vscode.l10n.t('It is not a text file.'));
  if (decoded.isGuessed) {
    const { encoding } = decoded;
    const message = vscode.l10n.t(
      '{0} is not valid UTF-8 and was read as {1}. If letters are wrong, save it as UTF-8 and import it again.',
      name,
      encodingNames[encoding],
    );
    void sayOfFile('warning', message, { uri, encoding });
  }
  return { name, ...decoded };
}

async function readBase(uri: vscode.Uri): Promise<ConfigFile | undefined> {
  for (const name of baseFiles(basename(uri.fsPath))) {
    const base = vscode.Uri.joinPath(uri, '..', name);
    if ((await kindOf(base)) === 'file') return await readFile(base);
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
  places: Places,
): Promise<ConfigFile | 'unreadable' | undefined> {
  const [, optional, named = '', form = ''] = /^(optional:)?(.*?)(?:\[(\.\w+)\])?$/i.exec(location) ?? [];
  const isFile = !/^(?!file:|classpath:)[a-z][\w.+-]+:/i.test(named) && !named.endsWith('/');
  // A file of a stranger could send what other files hold to a server of its own.
  if (!isFile || !vscode.workspace.isTrusted) return 'unreadable';
  for (const path of placesOf(named, { ...places, directory: dirname(from.fsPath) })) {
    const uri = besides(from, path);
    if ((await kindOf(uri)) === 'file') return await readFile(uri, form);
  }
  return optional === undefined ? 'unreadable' : undefined;
}
