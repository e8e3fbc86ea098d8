/**
 * Resolves the target of a command, such as a topic or a group, from the command's arguments. Prompts the
 * user if the arguments contain no target. Any extension can call a command, so arguments are validated. A
 * resolver returns undefined if the command must not run.
 */
import * as vscode from 'vscode';
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import { explainIncompleteList } from '../../base/kafka/completeness.ts';
import { assessLists } from '../../client/assessLists.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import type { RegistryAdmin } from '../../client/schemas/registryService.ts';
import { describeTemporaryGroups } from '../../cluster/diagnosis/progress/describeProgress.ts';
import { isUserTopic } from '../../formats/naming/derivedTopics.ts';
import { type FoldedGroupSource, readFoldedGroups } from '../../services/clusters/live/readFoldedGroups.ts';
import type { SavedCluster } from '../../services/savedClusters/savedCluster.ts';
import type { ConnectedTarget, TargetType } from '../../views/commands/entry.ts';
import type { Target } from '../../views/sidebar/tree.ts';
import { createNameFilter } from '../../views/sidebar/viewOptions.ts';
import { toBlockReference } from '../common/blocks.ts';
import { blockAtCursor } from '../common/openBlock.ts';
import { loadForPrompt, pick } from '../common/quickInputs.ts';
import { showNotice } from '../common/showNotice.ts';
import type { CommandConnection } from './commandCluster.ts';

export type TargetOf<Type extends TargetType> = NonNullable<Awaited<ReturnType<Resolvers[Type]>>>;
type Resolvers = typeof connectedResolvers & typeof argumentResolvers;

/** The fields of a tree row, or of an object that a caller passes instead. `id` is a schema ID. */
export type Row = Target & { readonly id?: number; readonly transactionalId?: string };

export interface Connection extends CommandConnection {
  readonly live?: FoldedGroupSource | undefined;
}

export class NoRegistryError extends Error {}

/**
 * Resolves targets in the command's cluster. If no cluster is running, the user is first prompted to start
 * one.
 */
export const connectedResolvers = {
  cluster: (row, { service, registry, signal, topicDefaults }, l10n) => ({
    ...row,
    service,
    registry,
    signal,
    topicDefaults,
    l10n,
  }),
  async topic(row, { service, registry, signal }, l10n) {
    const topic = row.topic ?? (await pickTopic(service));
    return topic === undefined ? undefined : { ...row, service, registry, signal, l10n, topic };
  },
  async group(row, { service, signal, live }, l10n) {
    const group = row.group ?? (await pickGroup(service, live));
    return group === undefined ? undefined : { ...row, service, signal, l10n, group };
  },
  registry: registryTarget,
  subject: subjectTarget,
  /** Uses the row's schema ID if it has one. Otherwise, resolves a subject. */
  schema: async (row, connection) =>
    row.id === undefined ? await subjectTarget(row, connection) : registryTarget(row, connection),
} satisfies Record<ConnectedTarget, (row: Row, connection: Connection, l10n: FormattingLocalizer) => unknown>;

/** Targets that need no connection. */
export const argumentResolvers = {
  row: ([row]) => readRow(row),
  /** The selected topic rows, or the clicked one. */
  topics: ([row, selection]) => {
    const rows = (Array.isArray(selection) && selection.length > 0 ? selection : [row]).map(readRow);
    const topicRows = rows.filter(({ group, partition }) => group === undefined && partition === undefined);
    return [...new Set(topicRows.flatMap(({ topic }) => topic ?? []))];
  },
  user: ([row]) => ({ user: typeof row === 'string' ? row : readRow(row).user }),
  clusterId: ([row]) => ({ id: readClusterId(row) }),
  savedCluster: ([row], saved) => findSavedCluster(saved, readClusterId(row)),
  /** The block whose code lens was clicked, or else the block at the cursor. */
  block: ([reference]) => toBlockReference(reference) ?? requireBlockAtCursor()?.reference,
  blockAtCursor: requireBlockAtCursor,
  /** The document whose URI is passed as a string, or else the document in the active editor. */
  document: ([uri]) =>
    typeof uri === 'string' ? vscode.Uri.parse(uri) : vscode.window.activeTextEditor?.document.uri,
} satisfies Record<
  Exclude<TargetType, ConnectedTarget>,
  (args: readonly unknown[], saved: readonly SavedCluster[]) => unknown
>;

const isString = (value: unknown) => typeof value === 'string';
const isNumber = (value: unknown) => typeof value === 'number';
const rowFields: Record<keyof Row, (value: unknown) => boolean> = {
  ...{ cluster: isString, topic: isString, group: isString, member: isString, user: isString },
  ...{ broker: isNumber, partition: isNumber, version: isNumber, id: isNumber },
  ...{ subject: isString, activity: isString, transactionalId: (id) => isString(id) && id !== '' },
  finding: isString,
  serviceName: isString,
  role: (role) => role === 'writes' || role === 'reads' || role === 'unknown',
  acl: (acl) => isString(Object(acl).principal) && isString(Object(acl).name),
};

export function readRow(argument: unknown): Row {
  const fields = Object(argument);
  const validFields = Object.entries(rowFields).filter(([name, isValid]) => isValid(fields[name]));
  return Object.fromEntries(validFields.map(([name]) => [name, fields[name]]));
}

/** Returns the saved cluster with this ID. Without an ID, prompts the user to select a cluster. */
export async function findSavedCluster(clusters: readonly SavedCluster[], id: string | undefined) {
  if (id !== undefined) return clusters.find((saved) => saved.id === id);
  const items = clusters.map((saved) => ({
    label: saved.name,
    description: saved.bootstrapServers[0] ?? '',
    value: saved,
  }));
  return await pick(items, { title: vscode.l10n.t('Select a cluster') });
}

function readClusterId(row: unknown): string | undefined {
  return typeof row === 'string' ? row : readRow(row).cluster;
}

/** The `selector` field of the result is the row, which identifies a subject, version or schema ID. */
function registryTarget(selector: Row, { service, registry }: Connection) {
  if (registry === undefined)
    throw new NoRegistryError(vscode.l10n.t('This cluster has no schema registry.'));
  return { service, registry, selector };
}

async function subjectTarget(row: Row, connection: Connection) {
  const { service, registry } = registryTarget(row, connection);
  const subject = row.subject ?? (await pickSubject(registry));
  return subject === undefined ? undefined : { service, registry, selector: { ...row, subject } };
}

function requireBlockAtCursor(): ReturnType<typeof blockAtCursor> {
  const block = blockAtCursor();
  const hint = vscode.l10n.t('Place the cursor in a PRODUCER or CONSUMER block of a .kafka file first.');
  if (block === undefined) void showNotice('info', hint);
  return block;
}

export async function pickTopic(service: ClusterService): Promise<string | undefined> {
  const cluster = await loadForPrompt(service.metadata());
  if (cluster === undefined) return undefined;
  const names = cluster.topics.filter(isUserTopic).map(({ name }) => name);
  const gap = explainIncompleteList('topics', cluster.completeness, vscode.l10n);
  const hint =
    gap === undefined
      ? vscode.l10n.t('Eddy found no topics in this cluster. Create a topic first.')
      : `${vscode.l10n.t('No visible topics.')} ${gap}`;
  return await pickName(names, vscode.l10n.t('Select a topic'), hint);
}

async function pickGroup(service: ClusterService, live: Connection['live']): Promise<string | undefined> {
  const loaded = await loadForPrompt(Promise.all([service.groups(), service.metadata([])]));
  if (loaded === undefined) return undefined;
  const [groups, cluster] = loaded;
  const names = groups.map(({ groupId }) => groupId);
  const gap = explainIncompleteList('groups', assessLists(cluster, service).groups, vscode.l10n);
  const hint =
    gap === undefined
      ? vscode.l10n.t('Eddy found no consumer groups in this cluster. Start a consumer first.')
      : `${vscode.l10n.t('No visible consumer groups.')} ${gap}`;
  const title = vscode.l10n.t('Select a consumer group');
  const foldedGroups = live === undefined ? [] : await loadForPrompt(readFoldedGroups(live, names));
  if (foldedGroups === undefined) return undefined;
  const folded = foldedGroups.map(({ groupId }) => groupId);
  if (folded.length === 0) return await pickName(names, title, hint);
  const foldedRow = { label: describeTemporaryGroups(folded.length, vscode.l10n), value: folded };
  const picked = await pick<string | string[]>(
    names.filter((name) => !folded.includes(name)).map(toNameItem),
    {
      title,
      itemsWithoutText: [foldedRow],
      itemsForText: (text) => folded.filter(createNameFilter(text)).map(toNameItem),
    },
  );
  return Array.isArray(picked) ? await pickName(picked, title, hint) : picked;
}

async function pickSubject(registry: RegistryAdmin): Promise<string | undefined> {
  const subjects = await loadForPrompt(registry.subjects());
  const hint = vscode.l10n.t('The schema registry returned no subjects. Register a schema first.');
  return subjects && (await pickName(subjects.toSorted(), vscode.l10n.t('Select a subject'), hint));
}

async function pickName(
  names: readonly string[],
  title: string,
  emptyHint: string,
): Promise<string | undefined> {
  if (names.length === 0) return void showNotice('info', emptyHint);
  return await pick(names.map(toNameItem), { title });
}

function toNameItem(name: string): { readonly label: string; readonly value: string } {
  return { label: name, value: name };
}
