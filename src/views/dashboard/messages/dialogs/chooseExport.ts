/** Prompts for the messages to export, the format and the file, and returns a writer for that file. */

import type { Localizer } from '../../../../base/localizer.ts';
import { portableFileName } from '../../../../base/portableFileName.ts';
import { isTopicList } from '../../../../base/topicList.ts';
import type { HostDialogs, PickItem } from '../../host/dashboardHost.ts';
import type { ExportFormat } from '../exportRecords.ts';
import type { ExportChoices, ExportScope, OpenExport } from '../runExport.ts';

type ExportSelection = Pick<OpenExport, 'scope' | 'format'>;

const formatNames: Readonly<Record<ExportFormat, string>> = { json: 'JSON', jsonl: 'JSON Lines', csv: 'CSV' };

/** Returns undefined if the user cancels. */
export async function chooseExport(
  host: HostDialogs,
  choices: ExportChoices,
): Promise<OpenExport | undefined> {
  const { l10n } = host;
  const title = l10n.t('Export Messages from {0}', choices.topic);
  const placeholder = l10n.t('Select what to export and the file format');
  const selection = await host.pick(exportItems(choices, l10n), { title, placeholder });
  if (selection === undefined) return undefined;
  const { format } = selection;
  const name = portableFileName(`${isTopicList(choices.topic) ? 'messages' : choices.topic}.${format}`);
  const file = await host.saveFile({ title, name, filters: { [formatNames[format]]: [format] } });
  return (
    file && { ...selection, name: file.name, write: (text) => file.write(text), close: () => file.close() }
  );
}

function exportItems(
  { shown, all, selected, hasMoreMatches, canReadTopic, newer }: ExportChoices,
  l10n: Localizer,
): readonly PickItem<ExportSelection>[] {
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
  return [...scopes].flatMap(([scope, label]): PickItem<ExportSelection>[] => [
    { label, description: l10n.t('JSON'), value: { scope, format: 'json' } },
    { label, description: l10n.t('JSON Lines, one message per line'), value: { scope, format: 'jsonl' } },
    { label, description: l10n.t('CSV, for spreadsheets'), value: { scope, format: 'csv' } },
  ]);
}
