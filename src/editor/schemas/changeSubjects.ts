/**
 * The commands that set compatibility levels and delete schemas. Each prompts before it changes the registry.
 */
import * as vscode from 'vscode';
import { appendClusterName, describeClusterResult, prefixClusterName } from '../../client/clusterName.ts';
import {
  executeSchemaDeletion,
  planSchemaDeletion,
  type SchemaDeletion,
} from '../../services/admin/schemaDeletion.ts';
import type { TargetOf } from '../commands/targets.ts';
import { loadForPrompt, pick } from '../common/quickInputs.ts';
import { showDialog, showNotice, showStatus } from '../common/showNotice.ts';
import { formatSubjectVersion } from './findSchema.ts';

/** Sets the level of a subject, or the registry's default if no subject is given. */
export async function setLevel({ service, registry, selector }: TargetOf<'registry'>): Promise<void> {
  const { subject } = selector;
  const levels = await loadForPrompt(
    Promise.all([registry.level(subject), registry.level().catch(() => '')]),
  );
  if (levels === undefined) return;
  const [currentLevel, defaultLevel = ''] = levels;
  const defaultLevelItems =
    subject === undefined
      ? []
      : [{ label: vscode.l10n.t('Default of the registry'), detail: defaultLevel, level: undefined }];
  const items = [
    ...defaultLevelItems,
    ...Object.entries(levelDetails()).map(([level, detail]) => ({ label: level, detail, level })),
  ].map((item) => ({
    ...item,
    value: item,
    description: item.level === currentLevel ? vscode.l10n.t('current') : '',
  }));
  const label =
    subject === undefined
      ? vscode.l10n.t('Default compatibility level of {0}', registry.url)
      : vscode.l10n.t('Compatibility level of {0}', subject);
  const title = appendClusterName(label, service.profile, vscode.l10n);
  const picked = await pick(items, { title });
  if (picked === undefined || picked.level === currentLevel) return;
  await registry.setLevel(subject, picked.level);
  showStatus(`${title}: ${picked.label}`);
}

export async function softDelete(target: TargetOf<'subject'>): Promise<void> {
  const { registry, selector } = target;
  const question =
    selector.version === undefined
      ? vscode.l10n.t('Delete all versions of {0}?', selector.subject)
      : vscode.l10n.t('Delete {0}?', formatSubjectVersion(selector));
  const detail = vscode.l10n.t(
    'This is a soft delete in {0}. Existing messages can still be read. Producers that look up the schema fail until it is registered again.',
    registry.url,
  );
  const action = vscode.l10n.t('Delete');
  await confirmAndDelete(target, 'soft', { question, detail, action });
}

export async function deletePermanently(target: TargetOf<'subject'>): Promise<void> {
  const { registry, selector } = target;
  const question = vscode.l10n.t('Permanently delete {0}?', formatSubjectVersion(selector));
  const detail = vscode.l10n.t(
    'Messages that use the schema can no longer be decoded, unless another subject in {0} has the same schema. This cannot be undone.',
    registry.url,
  );
  const action = vscode.l10n.t('Delete Permanently');
  await confirmAndDelete(target, 'permanent', { question, detail, action });
}

async function confirmAndDelete(
  { service: { profile }, registry, selector }: TargetOf<'subject'>,
  mode: SchemaDeletion['mode'],
  { question, detail, action }: Readonly<Record<'question' | 'detail' | 'action', string>>,
): Promise<void> {
  const plan = await planSchemaDeletion(registry, { ...selector, mode });
  const message = prefixClusterName(question, profile);
  if ((await showDialog('warning', message, detail, action)) !== action) return;
  void showNotice(
    ...describeClusterResult(await executeSchemaDeletion(registry, plan), profile, vscode.l10n),
  );
}

function levelDetails(): Readonly<Record<string, string>> {
  const transitiveDetail = (level: string) =>
    vscode.l10n.t('Like {0}, but checked against all earlier versions.', level);
  return {
    BACKWARD: vscode.l10n.t(
      'A new schema can read messages written with the previous schema. Update consumers first.',
    ),
    BACKWARD_TRANSITIVE: transitiveDetail('BACKWARD'),
    FORWARD: vscode.l10n.t(
      'The previous schema can read messages written with a new schema. Update producers first.',
    ),
    FORWARD_TRANSITIVE: transitiveDetail('FORWARD'),
    FULL: vscode.l10n.t('Both BACKWARD and FORWARD. Update in any order.'),
    FULL_TRANSITIVE: transitiveDetail('FULL'),
    NONE: vscode.l10n.t('New versions are not checked.'),
  };
}
