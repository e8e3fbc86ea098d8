/**
 * Finds the listener or producer in the code that a finding concerns. Several services may use the same
 * topic, so the candidates are ranked by the group ID or client ID that their file or service declares.
 */

import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { readSmallFile } from '../base/readSmallFile.ts';
import type { Subject } from '../diagnosis/rule.ts';
import { containsServiceWords, splitIdWords } from '../workspace/model/idWords.ts';
import type { ServiceLocation } from '../workspace/model/topicMap.ts';
import { type Declaration, findDeclarations } from './findDeclarations.ts';

export interface CodeReference extends ServiceLocation {
  /** The absolute path of the file. */
  readonly file: string;
  /** The path relative to the service's folder. */
  readonly pathInService: string;
}

export interface FindingLocation<Reference> {
  readonly reference: Reference;
  /** The columns of the topic name in the reference's line, or else those of the line's text. */
  readonly start: number;
  readonly end: number;
}

const maxCandidates = 200;
const maxConfigFilesPerFolder = 20;
/** A declaration within this number of lines belongs to the listener or producer. */
const maxDeclarationDistance = 3;
const configFolders = ['.', 'config', 'src/main/resources'];
const configFilePattern = /^\.env|^appsettings.*\.json$|\.(?:ya?ml|properties|toml|conf)$/;

/** Lower ranks are better. The rank of a declaration in the same file is its distance in lines. */
const ranks = { serviceConfig: 1e7, serviceName: 2e7, topicOnly: 3e7 };

/**
 * Returns the best matches. There are several if the code does not show which one is meant, and none if
 * every candidate belongs to another group or client.
 * @param readText returns the text of a file, so that an editor can supply unsaved changes
 */
export async function locateFinding<Reference extends CodeReference>(
  subject: Subject,
  references: readonly Reference[],
  readText: (file: string) => Promise<string> = readSmallFile,
): Promise<readonly FindingLocation<Reference>[]> {
  const { role, topic } = subject;
  const act = role === 'consumer' ? 'reads' : 'writes';
  const candidates = references
    .filter((reference) => reference.act === act && (topic === undefined || reference.name === topic))
    .slice(0, maxCandidates);
  const matches: (FindingLocation<Reference> & { readonly rank: number })[] = [];
  for (const reference of candidates) {
    const lines = (await readText(reference.file)).split(/\r?\n/);
    const rank = await rankCandidate(subject, reference, lines);
    if (rank === undefined || (topic === undefined && rank === ranks.topicOnly)) continue;
    matches.push({ reference, rank, ...findColumns(lines[reference.line] ?? '', reference.name) });
  }
  const bestRank = Math.min(...matches.map(({ rank }) => rank));
  return matches.flatMap(({ rank, ...location }) => (rank === bestRank ? [location] : []));
}

/** Returns undefined if the candidate declares another ID. */
async function rankCandidate(
  { role, groupId, clientId }: Subject,
  reference: CodeReference,
  lines: readonly string[],
): Promise<number | undefined> {
  const id = role === 'consumer' ? groupId : clientId;
  if (id === undefined) return ranks.topicOnly;
  // Clients append a number to a configured client ID.
  const isMatch = (declaration: Declaration) =>
    declaration.id === id || (role === 'producer' && declaration.id === id.replace(/-\d+$/, ''));
  const minDistance = (declarations: readonly Declaration[]) =>
    declarations.reduce((min, { line }) => Math.min(min, Math.abs(line - reference.line)), Infinity);
  const inFile = findDeclarations(lines, role);
  const distance = minDistance(inFile.filter(isMatch));
  const otherDistance = minDistance(inFile.filter((other) => other.isQuoted && !isMatch(other)));
  if (distance < Infinity) return otherDistance === 0 && distance > 0 ? undefined : distance;
  if (otherDistance <= maxDeclarationDistance) return undefined;
  if (findDeclarations(await readServiceConfig(reference), role).some(isMatch)) return ranks.serviceConfig;
  return containsServiceWords(splitIdWords(id), splitIdWords(reference.service))
    ? ranks.serviceName
    : ranks.topicOnly;
}

/** Returns the lines of the configuration files in the usual folders of the reference's service. */
async function readServiceConfig(reference: CodeReference): Promise<readonly string[]> {
  const texts: string[] = [];
  for (const file of await listConfigFiles(getServiceFolder(reference)))
    texts.push(await readSmallFile(file));
  return texts.flatMap((text) => text.split('\n'));
}

export function getServiceFolder({ file, pathInService }: CodeReference): string {
  return file.slice(0, file.length - pathInService.length);
}

export async function listConfigFiles(serviceFolder: string): Promise<readonly string[]> {
  const files: string[] = [];
  for (const folder of configFolders.map((name) => join(serviceFolder, name))) {
    const names = (await readdir(folder).catch(() => [])).filter((name) => configFilePattern.test(name));
    files.push(...names.slice(0, maxConfigFilesPerFolder).map((name) => join(folder, name)));
  }
  return files;
}

function findColumns(text: string, topic: string): { readonly start: number; readonly end: number } {
  const literals = [...text.matchAll(/["'`]([\w.-]+)["'`]/g)].filter(([, name]) => name === topic);
  // In `@KafkaListener(id = "orders", topics = "orders")`, the topic is the second literal.
  const literal = literals.find(({ index }) => index > text.search(/topic/i)) ?? literals[0];
  return literal === undefined
    ? { start: text.length - text.trimStart().length, end: text.trimEnd().length }
    : { start: literal.index + 1, end: literal.index + 1 + topic.length };
}
