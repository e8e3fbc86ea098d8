/**
 * The Edit Broker Configs command, for one broker or for all. A cluster-wide value applies to every broker
 * that does not override it.
 */

import type * as vscode from 'vscode';
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import type { BrokerInfo } from '../../client/model.ts';
import { brokerConfigOwner, type ConfigOwner, clusterConfigOwner } from '../../views/sidebar/configOwner.ts';
import type { TargetOf } from '../commands/targets.ts';
import { loadForPrompt, pick } from '../common/quickInputs.ts';
import { editConfigs } from './editConfigs.ts';

type BrokerItem = vscode.QuickPickItem & { readonly owner: ConfigOwner };

export async function editBrokerConfigs({ service, broker, l10n }: TargetOf<'cluster'>): Promise<void> {
  const selected =
    broker === undefined
      ? await pickBroker((await loadForPrompt(service.metadata()))?.brokers ?? [], l10n)
      : brokerItem(broker, l10n);
  if (selected === undefined) return;
  await editConfigs(service, selected.owner, l10n.t('Configs of {0}', selected.label), l10n);
}

async function pickBroker(
  brokers: readonly BrokerInfo[],
  l10n: FormattingLocalizer,
): Promise<BrokerItem | undefined> {
  const [first] = brokers;
  if (first === undefined) return undefined;
  const allBrokersItem = { label: l10n.t('All brokers'), owner: clusterConfigOwner(first.id) };
  const items = [allBrokersItem, ...brokers.map(({ id }) => brokerItem(id, l10n))];
  const entries = items.map((item) => ({ label: item.label, value: item }));
  return await pick(entries, { title: l10n.t('Select the broker to configure') });
}

function brokerItem(broker: number, l10n: FormattingLocalizer): BrokerItem {
  return { label: l10n.t('Broker {0}', broker), owner: brokerConfigOwner(broker) };
}
