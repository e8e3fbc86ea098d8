/** Edit Configs of a broker, or of all of them: those that are set for all hold wherever a broker has none of its own. */
import * as vscode from 'vscode';
import { type Words, wordsFor } from '../../base/words.ts';
import { toKafkaError } from '../../client/errors.ts';
import type { BrokerInfo } from '../../client/model.ts';
import { allBrokers, brokerOwner, type ConfigOwner } from '../../sidebar/configOwner.ts';
import type { ClusterAccess } from '../clusters/clusterAccess.ts';
import { editConfigs } from './editConfigs.ts';

type Item = vscode.QuickPickItem & { readonly owner: ConfigOwner };

export function registerBrokerConfigs(
  clusters: ClusterAccess,
  configsChanged: () => Promise<unknown>,
): vscode.Disposable {
  const words = wordsFor(vscode.l10n, vscode.env.language);
  return vscode.commands.registerCommand('eddy.broker.editConfigs', async (row?: unknown) => {
    const { service } = (await clusters.ensure()) ?? {};
    if (service === undefined) return;
    try {
      const given = brokerOf(row);
      const chosen =
        given === undefined ? await pick((await service.metadata()).brokers, words) : itemOf(given, words);
      if (chosen === undefined) return;
      const title = words.t('Configs of {0}', chosen.label);
      await editConfigs(service.admin, chosen.owner, title, words);
    } catch (error) {
      const { name, message } = toKafkaError(error);
      void vscode.window.showErrorMessage(`${name}: ${message}`);
    }
    await configsChanged();
  });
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

function brokerOf(row: unknown): number | undefined {
  const broker = typeof row === 'object' && row !== null && 'broker' in row ? row.broker : undefined;
  return typeof broker === 'number' ? broker : undefined;
}
