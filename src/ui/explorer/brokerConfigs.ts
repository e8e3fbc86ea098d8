/**
 * Edit Configs of a broker, or of all of them: those that are set for all hold wherever a broker has none of
 * its own.
 */

import * as vscode from 'vscode';
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import type { BrokerInfo } from '../../client/model.ts';
import { brokerConfigOwner, type ConfigOwner, clusterConfigOwner } from '../../sidebar/configOwner.ts';
import type { TargetOf } from '../commands/targets.ts';
import { editConfigs } from './editConfigs.ts';

type Item = vscode.QuickPickItem & { readonly owner: ConfigOwner };

export async function editBrokerConfigs({ service, broker, l10n }: TargetOf<'cluster'>): Promise<void> {
  const chosen =
    broker === undefined ? await pick((await service.metadata()).brokers, l10n) : itemOf(broker, l10n);
  if (chosen === undefined) return;
  await editConfigs(service.admin, chosen.owner, l10n.t('Configs of {0}', chosen.label), l10n);
}

async function pick(brokers: readonly BrokerInfo[], l10n: FormattingLocalizer): Promise<Item | undefined> {
  const [first] = brokers;
  if (first === undefined) return undefined;
  const all = { label: l10n.t('All brokers'), owner: clusterConfigOwner(first.id) };
  const items = [all, ...brokers.map(({ id }) => itemOf(id, l10n))];
  return await vscode.window.showQuickPick(items, { title: l10n.t('Select whose configs to change') });
}

function itemOf(broker: number, l10n: FormattingLocalizer): Item {
  return { label: l10n.t('Broker {0}', broker), owner: brokerConfigOwner(broker) };
}
