/** Prompts for the format, the messages to export and the file, and returns a writer for that file. */

import { portableFileName } from '../../../../base/files/portableFileName.ts';
import { isTopicList } from '../../../../base/kafka/topicList.ts';
import type { Localizer } from '../../../../base/localizer.ts';
import type { HostDialogs, PickItem } from '../../host/dashboardHost.ts';
import type { ExportFormat } from '../exportRecords.ts';
import type { ExportChoices, ExportScope, OpenExport } from '../runExport.ts';

/** Returns undefined if the user cancels. */
export async function chooseExport(
  host: HostDialogs,
  choices: ExportChoices,
): Promise<OpenExport | undefined> {
  const { l10n } = host;
  const title = l10n.t('Export Messages from {0}', choices.topic);
  const formats: readonly PickItem<ExportFormat>[] = [
    { label: l10n.t('JSON'), value: 'json' },
    { label: l10n.t('JSON Lines, one message per line'), value: 'jsonl' },
    { label: l10n.t('CSV, for spreadsheets'), value: 'csv' },
  ];
  const format = await host.pick(formats, { title, placeholder: l10n.t('Select a format') });
  if (format === undefined) return undefined;
  const placeholder = l10n.t('Select the messages to export');
  const scope = await host.pick(listScopes(choices, l10n), { title, placeholder });
  if (scope === undefined) return undefined;
  const name = portableFileName(`${isTopicList(choices.topic) ? 'messages' : choices.topic}.${format}`);
  const file = await host.saveFile({ title, name, filters: { [format.toUpperCase()]: [format] } });
  return (
    file && { scope, format, name: file.name, write: (text) => file.write(text), close: () => file.close() }
  );
}

function listScopes(
  { shown, all, selected, hasMoreMatches, canReadTopic, newer }: ExportChoices,
  l10n: Localizer,
): readonly PickItem<ExportScope>[] {
  const scopes = new Map<ExportScope, string>([['shown', l10n.t('Messages shown ({0})', shown)]]);
  if (newer) scopes.set('shown', l10n.t('Messages shown ({0}), without {1} new', shown, newer));
  if (hasMoreMatches) scopes.set('matches', l10n.t('All matches (searches again)'));
  if (all !== shown) scopes.set('all', l10n.t('All loaded messages ({0})', all));
  if (canReadTopic) scopes.set('topic', l10n.t('Whole topic, without filters'));
  if (selected !== undefined) {
    scopes.set(
      'selected',
      l10n.t('This message: partition {0}, offset {1}', selected.partition, selected.offset),
    );
  }
  return [...scopes].map(([value, label]) => ({ label, value }));
}
