/** Lists the partitions that are on their way to other brokers, and calls off those that are chosen. */
import * as vscode from 'vscode';
import { list, type Words } from '../../base/words.ts';
import type { PartitionMove } from '../../client/adminService.ts';
import { toKafkaError } from '../../client/errors.ts';
import { mayWrite } from '../clusters/mayWrite.ts';
import type { TopicActionDependencies } from './topicActions.ts';

export function registerCancelMoves(
  { clusters, topicsChanged }: TopicActionDependencies,
  words: Words,
): vscode.Disposable {
  return vscode.commands.registerCommand('eddy.topic.cancelMoves', async () => {
    const service = (await clusters.ensure())?.service;
    if (service === undefined) return;
    try {
      const chosen = await choose(await service.admin.describeMoves(), words);
      if (chosen.length === 0 || !mayWrite(service)) return;
      const { failures } = await service.admin.cancelMoves(chosen);
      if (failures[0] !== undefined) throw failures[0].error;
    } catch (error) {
      const { name, message } = toKafkaError(error);
      void vscode.window.showErrorMessage(`${name}: ${message}`);
    }
    await topicsChanged();
  });
}

async function choose(moves: readonly PartitionMove[], words: Words): Promise<readonly PartitionMove[]> {
  if (moves.length === 0) {
    void vscode.window.showInformationMessage(words.t('No partition is being moved.'));
    return [];
  }
  const items = moves.map((move) => ({
    label: `${move.topic} · ${words.t('Partition {0}', move.partition)}`,
    description: routeText(move, words),
    move,
  }));
  const title = words.t('Partitions That Are Being Moved');
  const placeHolder = words.t('Select the moves to cancel');
  const chosen = await vscode.window.showQuickPick(items, { title, placeHolder, canPickMany: true });
  return chosen?.map(({ move }) => move) ?? [];
}

/** The number of replicas may change with a move: then brokers only get them, or only lose them. */
function routeText({ from, to }: PartitionMove, words: Words): string {
  if (from.length === 0) return words.t('new replica on broker {0}', list(to));
  return to.length === 0
    ? words.t('no longer on broker {0}', list(from))
    : words.t('from broker {0} to {1}', list(from), list(to));
}
