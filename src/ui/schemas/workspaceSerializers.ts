/** Suggests the formats and headers of a topic from the Kafka client configuration in the workspace. */
import { basename } from 'node:path';
import * as vscode from 'vscode';
import { decodeText } from '../../base/decodeText.ts';
import {
  chooseSerializers,
  type LocatedSerializer,
  type TopicUse,
} from '../../connection/import/chooseSerializers.ts';
import { findListenerClass } from '../../connection/import/listenerClass.ts';
import { readSerializerSettings } from '../../connection/import/serializerSettings.ts';
import type { HeaderText } from '../../kafkaFile/producerText.ts';
import type { WorkspaceNames } from '../naming/workspaceNames.ts';

export interface WorkspaceSerializers {
  readonly keyFormat: string | undefined;
  readonly valueFormat: string | undefined;
  /** A header has an empty value if the consumers require it but its value is unknown. */
  readonly headers: readonly HeaderText[];
  /** The configuration file, relative to the workspace. */
  readonly file: string;
}

type TopicIndex = Pick<WorkspaceNames, 'topicReferences' | 'hasTopics' | 'scan'>;

const configFileGlob =
  '**/{application*.yml,application*.yaml,application*.properties,microprofile-config.properties,*client*.properties,*kafka*.properties,*consumer*.properties,*producer*.properties,*streams*.properties}';
const excludedFoldersGlob = '**/{node_modules,target,build,out,bin,test}/**';
const maxConfigFiles = 200;
const maxListenerFiles = 20;
const maxFileBytes = 256 * 1024;
const maxAgeMs = 10_000;
const timeoutMs = 3_000;

let topicIndex: TopicIndex | undefined;
let cache:
  | { readonly loadedAtMs: number; readonly settings: Promise<readonly LocatedSerializer[]> }
  | undefined;

/** Sets the index that shows which services use a topic. Without it, all services are candidates. */
export function registerTopicIndex(index: TopicIndex): vscode.Disposable {
  topicIndex = index;
  return new vscode.Disposable(() => {
    topicIndex = undefined;
    cache = undefined;
  });
}

/** The result is only a suggestion, so this returns undefined after a failure or a timeout. */
export async function findWorkspaceSerializers(topic: string): Promise<WorkspaceSerializers | undefined> {
  return await new Promise((resolve) => {
    const timer = setTimeout(resolve, timeoutMs, undefined);
    void findSerializers(topic)
      .then(resolve, () => resolve(undefined))
      .finally(() => clearTimeout(timer));
  });
}

async function findSerializers(topic: string): Promise<WorkspaceSerializers | undefined> {
  if (cache === undefined || Date.now() - cache.loadedAtMs > maxAgeMs)
    cache = { loadedAtMs: Date.now(), settings: readAllSettings() };
  const settings = await cache.settings;
  if (settings.length === 0) return undefined;
  const chosen = chooseSerializers(topic, settings, await findUses(topic));
  if (chosen === undefined) return undefined;
  const { path, ...formats } = chosen;
  return { ...formats, file: vscode.workspace.asRelativePath(vscode.Uri.file(path)) };
}

/** Short paths come first, so that a suggestion names `application.yml` instead of a profile's file. */
async function readAllSettings(): Promise<readonly LocatedSerializer[]> {
  const uris = await vscode.workspace.findFiles(configFileGlob, excludedFoldersGlob, maxConfigFiles);
  uris.sort((left, right) => left.path.length - right.path.length || left.path.localeCompare(right.path));
  const files = await Promise.allSettled(
    uris.map(async (uri) => {
      const settings = await readSerializerSettings({ name: basename(uri.path), text: await readText(uri) });
      return settings.map((setting) => ({ ...setting, path: uri.path }));
    }),
  );
  // An invalid file must not hide the others.
  const settings = files.flatMap((file) => (file.status === 'fulfilled' ? file.value : []));
  if (settings.length > 0) await ensureIndex();
  return settings;
}

/** The linter scans a folder only on demand. After the first scan, it keeps the index current by itself. */
async function ensureIndex(): Promise<void> {
  if (topicIndex?.hasTopics) return;
  const options = { signal: new AbortController().signal, progress: () => {} };
  const folders = vscode.workspace.workspaceFolders ?? [];
  await Promise.allSettled(folders.map((folder) => topicIndex?.scan(folder, options)));
}

/** `.kafka` files are skipped, because they do not use the configuration of a service. */
async function findUses(topic: string): Promise<readonly TopicUse[]> {
  const references = (topicIndex?.topicReferences ?? []).filter(
    ({ name, path }) => name === topic && !path.endsWith('.kafka'),
  );
  const listeners = references
    .filter(({ act, path }) => act === 'reads' && /\.(?:java|kt)$/.test(path))
    .slice(0, maxListenerFiles);
  return await Promise.all(
    references.map(async (reference) => {
      const { uri, act, line, pathInService } = reference;
      const source = listeners.includes(reference) ? await readText(uri).catch(() => '') : '';
      return {
        act,
        folder: uri.path.slice(0, -pathInService.length),
        valueClass: findListenerClass(source, line),
      };
    }),
  );
}

/** Returns an empty text for a file that is too large to be hand-written. */
async function readText(uri: vscode.Uri): Promise<string> {
  const { fs } = vscode.workspace;
  return (await fs.stat(uri)).size > maxFileBytes ? '' : (decodeText(await fs.readFile(uri))?.text ?? '');
}
