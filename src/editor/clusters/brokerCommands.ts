/** Commands that kill, stop and start a broker of an Eddy cluster, and that inject and clear faults. */

import * as vscode from 'vscode';
import { errorMessage } from '../../base/errors.ts';
import type { NodeRequest } from '../../cluster/server/control.ts';
import { defaultSlowDelayMs, validateDelayInput } from '../../services/clusters/embedded/delay.ts';
import { promptForFault } from '../../views/dashboard/cluster/faultWizard.ts';
import type { CommandCluster, CommandConnection } from '../commands/commandCluster.ts';
import type { Handlers } from '../commands/register.ts';
import type { Row } from '../commands/targets.ts';
import { input, pick, toInputError } from '../common/quickInputs.ts';
import { showNotice } from '../common/showNotice.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';

type BrokerChoice = 'running' | 'down';

/** Returns undefined if the user cancels. */
type CreateRequest = (nodeId: number) => NodeRequest | Promise<NodeRequest | undefined>;

export function brokerCommands() {
  const withBroker =
    (offered: BrokerChoice, createRequest: CreateRequest) =>
    async ({ connection }: CommandCluster, row: Row) => {
      const nodeId = row.broker ?? (await pickBroker(connection, offered));
      if (nodeId === undefined) return;
      const request = await createRequest(nodeId);
      if (request === undefined) return;
      connection?.signal.throwIfAborted();
      await changeNode(connection, request);
    };
  return {
    'eddy.broker.kill': withBroker('running', (nodeId) => ({ type: 'killNode', nodeId })),
    'eddy.broker.stop': withBroker('running', (nodeId) => ({ type: 'stopNode', nodeId })),
    'eddy.broker.start': withBroker('down', (nodeId) => ({ type: 'startNode', nodeId })),
    'eddy.broker.isolate': withBroker('running', (nodeId) => ({ type: 'isolateNode', nodeId })),
    'eddy.broker.heal': withBroker('running', (nodeId) => ({ type: 'healNode', nodeId })),
    'eddy.broker.slow': withBroker('running', promptForLatency),
    'eddy.broker.injectFault': withBroker('running', (nodeId) => promptForFault(vsCodeDialogs, nodeId)),
    'eddy.cluster.failRegistry': ({ connection }) => changeNode(connection, { type: 'failRegistry' }),
    'eddy.cluster.healAll': ({ connection }) => changeNode(connection, { type: 'healAll' }),
  } satisfies Handlers;
}

async function pickBroker(
  connection: CommandConnection | undefined,
  offered: BrokerChoice,
): Promise<number | undefined> {
  const items = (connection?.getControl()?.nodes ?? [])
    .filter(({ state }) => (state === 'running') === (offered === 'running'))
    .map(({ nodeId }) => ({ label: vscode.l10n.t('Broker {0}', nodeId), value: nodeId }));
  if (items.length === 0)
    return void showNotice('info', vscode.l10n.t('This command does not apply to any broker now.'));
  return await pick(items, { title: vscode.l10n.t('Select a broker') });
}

async function promptForLatency(nodeId: number): Promise<NodeRequest | undefined> {
  const entered = await input({
    title: vscode.l10n.t('Add Network Latency to Broker {0}', nodeId),
    prompt: vscode.l10n.t(
      'Delay in milliseconds for each message to or from another broker. At 200, acks=all is slow. From 250, another controller is elected. From 400, other brokers lead its partitions.',
    ),
    value: String(defaultSlowDelayMs),
    validate: (text) => toInputError(validateDelayInput(text, vscode.l10n)),
  });
  return entered === undefined ? undefined : { type: 'slowNode', nodeId, delayMs: Number(entered) };
}

async function changeNode(connection: CommandConnection | undefined, request: NodeRequest): Promise<void> {
  const control = connection?.getControl();
  if (control === undefined)
    return void showNotice('info', vscode.l10n.t('This command does not apply to any broker now.'));
  try {
    await control.changeNode(request);
  } catch (error) {
    const reason = errorMessage(error);
    void showNotice(
      'error',
      'nodeId' in request ? vscode.l10n.t('Broker {0}: {1}', request.nodeId, reason) : reason,
    );
  }
}
