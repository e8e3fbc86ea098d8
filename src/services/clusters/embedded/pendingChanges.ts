/** The differences between the cluster file and the embedded cluster, as the user reviews them. */

import { isDeepStrictEqual } from 'node:util';
import type { Localizer } from '../../../base/localizer.ts';
import { formatLimitedList } from '../../../base/text/formatLimitedList.ts';
import { findDeletingBrokerConfigs } from '../../admin/deletingConfigs.ts';
import type { ClusterFile } from '../../project/clusterFile.ts';
import { formatConfigChange } from '../../project/clusterPlan.ts';
import type { RestartReason } from './startPlan.ts';

export interface PendingChange {
  /** A phrase that starts with a lowercase verb. */
  readonly text: string;
  readonly canDeleteMessages: boolean;
}

export interface PendingChanges {
  readonly changes: readonly PendingChange[];
  /** The differences that cannot be applied. */
  readonly notes: readonly string[];
  /** The number of subjects that wait until the owner of an attached cluster starts a registry. */
  readonly skippedSubjectCount?: number;
}

/** Three lists must fit in one dialog. */
const maxFirstListLines = 12;
const maxOtherListLines = 5;
const keysWithoutRestart = ['seed', 'terminalVariables'] as const;
const keysWithRestart = [
  'schemaRegistry',
  'users',
  'superUsers',
  'sasl',
  'listeners',
  'containers',
  'disabledRules',
] as const;

/** The numbers are those of the cluster, because its data or a setting can override the file. */
export function describeBrokerChange(
  before: number,
  after: number | undefined,
  l10n: Localizer,
): PendingChange {
  return {
    text: l10n.t('set {0}', formatConfigChange('brokers', before, after, l10n)),
    canDeleteMessages: true,
  };
}

/** Lists the changes of the keys that the cluster cannot report, unlike brokers, topics, schemas and ACLs. */
export function listSettingChanges(
  before: ClusterFile,
  after: ClusterFile,
  restart: RestartReason | undefined,
  l10n: Localizer,
): readonly PendingChange[] {
  const listKeys = (keys: readonly (keyof ClusterFile)[]): PendingChange[] =>
    keys
      .filter((key) => !isDeepStrictEqual(before[key], after[key]))
      .map((key) => ({ text: l10n.t('change "{0}"', key), canDeleteMessages: false }));
  if (restart === undefined) return listKeys(keysWithoutRestart);
  const changes = [...listConfigChanges(before, after, l10n), ...listKeys(keysWithRestart)];
  if (before.port !== after.port) {
    const text = l10n.t('set {0}', formatConfigChange('port', before.port, after.port, l10n));
    changes.unshift({ text, canDeleteMessages: false });
  }
  if (restart === 'brokers') return [...changes, ...listKeys(keysWithoutRestart)];
  // The first schema starts the registry, and the first ACL starts the authorizer.
  if (changes.length === 0) changes.push(...listKeys(['schemas', 'acls']));
  if (changes.length === 0) changes.push({ text: l10n.t('restart the cluster'), canDeleteMessages: false });
  return [...changes, ...listKeys(keysWithoutRestart)];
}

function listConfigChanges(
  { configs: before = {} }: ClusterFile,
  { configs: after = {} }: ClusterFile,
  l10n: Localizer,
): readonly PendingChange[] {
  const deleting = findDeletingBrokerConfigs(before, after);
  return Object.keys({ ...before, ...after })
    .filter((name) => String(before[name]) !== String(after[name]))
    .map((name) => ({
      text: l10n.t('set broker config {0}', formatConfigChange(name, before[name], after[name], l10n)),
      canDeleteMessages: deleting.includes(name),
    }));
}

export function hasDeletingChange({ changes }: Pick<PendingChanges, 'changes'>): boolean {
  return changes.some(({ canDeleteMessages }) => canDeleteMessages);
}

/** Returns paragraphs for a dialog or a tooltip. The changes that can delete messages come first. */
export function formatPendingChanges(pending: PendingChanges, l10n: Localizer): string {
  const { changes, notes, skippedSubjectCount = 0 } = pending;
  const select = (canDelete: boolean): readonly string[] =>
    changes.filter(({ canDeleteMessages }) => canDeleteMessages === canDelete).map(({ text }) => text);
  const othersHeading = hasDeletingChange({ changes }) ? l10n.t('Other changes:') : l10n.t('Changes:');
  const lists = [
    { heading: l10n.t('These changes can delete messages permanently:'), lines: select(true) },
    { heading: othersHeading, lines: select(false) },
    { heading: l10n.t('Cannot be applied:'), lines: notes },
  ].filter(({ lines }) => lines.length > 0);
  const paragraphs = lists.map(({ heading, lines }, index) => {
    const bullets = lines.map((line) => `• ${line}`);
    const maxItems = index === 0 ? maxFirstListLines : maxOtherListLines;
    return `${heading}\n${formatLimitedList(bullets, l10n, { separator: '\n', maxItems })}`;
  });
  if (skippedSubjectCount > 0)
    paragraphs.push(
      l10n.t(
        'To start a registry, the owner of the cluster must apply "schemaRegistry": true in its cluster file, or restart eddy broker with --schema-registry 8081.',
      ),
    );
  return paragraphs.join('\n\n');
}
