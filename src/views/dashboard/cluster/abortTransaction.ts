/**
 * The Abort Transaction dialog. It takes the transaction from its argument or a picker, and prompts for
 * confirmation.
 */

import type { OpenTransaction } from '../../../client/adminService.ts';
import { describeClusterResult, prefixClusterName } from '../../../client/clusterName.ts';
import type { ClusterService } from '../../../client/clusterService.ts';
import { executeTransactionAbort } from '../../../services/admin/transactionAbort.ts';
import type { HostDialogs } from '../host/dashboardHost.ts';

export async function abortTransaction(
  host: HostDialogs,
  service: ClusterService,
  requestedId: string | undefined,
): Promise<void> {
  const selected =
    requestedId === undefined
      ? await pickTransaction(host, service)
      : await service.admin.findOpenTransaction(requestedId);
  if (selected === undefined) {
    if (requestedId !== undefined) notifyAlreadyEnded(host, requestedId);
    return;
  }
  const { transactionalId } = selected;
  const action = host.l10n.t('Abort');
  const question = prefixClusterName(
    host.l10n.t('Abort the transaction of {0}?', transactionalId),
    service.profile,
  );
  const detail = host.l10n.t(
    'Consumers with read_committed skip the messages of this transaction and continue. The producer is fenced, so the application must create a new producer to publish again.',
  );
  if ((await host.confirm({ severity: 'warning', message: question, detail, actions: [action] })) !== action)
    return;
  void host.notify(
    ...describeClusterResult(await executeTransactionAbort(service, selected), service.profile, host.l10n),
  );
}

function notifyAlreadyEnded(host: HostDialogs, transactionalId: string): void {
  void host.notify('info', host.l10n.t('The transaction of {0} has already ended.', transactionalId));
}

async function pickTransaction(
  host: HostDialogs,
  { admin }: ClusterService,
): Promise<OpenTransaction | undefined> {
  const openTransactions = await host.loadForPrompt(admin.describeOpenTransactions(0));
  if (openTransactions === undefined) return undefined;
  if (openTransactions.length === 0) {
    const message = host.l10n.t(
      'No open transaction was found. Eddy sees a transaction only if its coordinator responds and you have the Describe permission on its ID.',
    );
    void host.notify('info', message);
    return undefined;
  }
  const items = openTransactions.map((transaction) => ({
    label: transaction.transactionalId,
    description: transaction.topics.map(({ topic }) => topic).join(', '),
    value: transaction,
  }));
  const title = host.l10n.t('Select a transaction to abort');
  return await host.pick(items, { title });
}
