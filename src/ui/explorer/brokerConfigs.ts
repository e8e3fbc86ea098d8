/**
 * Edit Configs of a broker, or of all of them: those that are set for all hold wherever a broker has none of
 * its own.
 */

import * as vscode from 'vscode';
import type { Words } from '../../base/words.ts';
import type { BrokerInfo } from '../../client/model.ts';
import { allBrokers, brokerOwner, type ConfigOwner } from '../../sidebar/configOwner.ts';
import type { TargetOf } from '../commands/targets.ts';
import { editConfigs } from './editConfigs.ts';

type Item = vscode.QuickPickItem & { readonly owner: ConfigOwner };

export async function editBrokerConfigs({ service, broker, words }: TargetOf<'cluster'>): Promise<void> {
  const chosen =
    broker === undefined ? await pick((await service.metadata()).brokers, words) : itemOf(broker, words);
  if (chosen === undefined) return;
  await editConfigs(service.admin, chosen.owner, words.t('Configs of {0}', chosen.label), words);
}

async function pick(brokers: readonly BrokerInfo[], words: Words): Promise<Item | undefined> {
  const [first] = brokers;
  if (first === undefined) return undefined;
  const all = { label: words.t('All brokers'), owner: allBrokers(first.id) };
  const items = [all, ...brokers.map(({ id }) => itemOf(id, words))];
  return await vscode.window.showQuickPick(items, { title: words.t('Select whose configs to change') });
}

function itemOf(broker: number, words: Words): Item {
  return { label: words.t('Broker {0}', broker), owner: brokerOwner(broker) };
}
