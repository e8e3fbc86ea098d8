/**
 * The Abort Transaction command. It takes the transaction from its argument or a quick pick, and prompts for
 * confirmation.
 */

import * as vscode from 'vscode';
import type { OpenTransaction } from '../../client/adminService.ts';
import type { TargetOf } from '../commands/targets.ts';

export async function abortTransaction({
  service,
  transactionalId: requestedId,
}: TargetOf<'cluster'>): Promise<void> {
  const openTransactions = await service.admin.describeOpenTransactions(0);
  const selected =
    requestedId === undefined
      ? await pickTransaction(openTransactions)
      : openTransactions.find((transaction) => transaction.transactionalId === requestedId);
  if (selected === undefined) {
    if (requestedId !== undefined) notifyAlreadyEnded(requestedId);
    return;
  }
  const { transactionalId, startedAt } = selected;
  const action = vscode.l10n.t('Abort');
  const question = vscode.l10n.t('Abort the transaction of {0}?', transactionalId);
  const detail = vscode.l10n.t(
    'Consumers that read only committed messages skip its messages and continue. Its producer is fenced: to publish again, the application must create a new one.',
  );
  if ((await vscode.window.showWarningMessage(question, { modal: true, detail }, action)) !== action) return;
  // The producer may have started a new transaction while the dialog was open. That one must not be aborted.
  const stillOpen = await service.admin.describeOpenTransactions(0);
  if (
    stillOpen.some(
      (transaction) => transaction.transactionalId === transactionalId && transaction.startedAt === startedAt,
    )
  ) {
    await service.admin.abortTransaction(transactionalId);
  } else notifyAlreadyEnded(transactionalId);
}

function notifyAlreadyEnded(transactionalId: string): void {
  void vscode.window.showInformationMessage(
    vscode.l10n.t('The transaction of {0} has already ended.', transactionalId),
  );
}

async function pickTransaction(
  openTransactions: readonly OpenTransaction[],
): Promise<OpenTransaction | undefined> {
  if (openTransactions.length === 0) {
    void vscode.window.showInformationMessage(vscode.l10n.t('No transaction is open.'));
    return undefined;
  }
  const items = openTransactions.map((transaction) => ({
    label: transaction.transactionalId,
    description: transaction.topics.map(({ topic }) => topic).join(', '),
    transaction,
  }));
  const title = vscode.l10n.t('Select a transaction to abort');
  return (await vscode.window.showQuickPick(items, { title }))?.transaction;
}
