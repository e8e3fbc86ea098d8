/** Commands that kill, stop and start a broker of an Eddy cluster, and that inject and clear faults. */

import * as vscode from 'vscode';
import { errorMessage } from '../../base/errors.ts';
import type { NodeRequest } from '../../cluster/server/control.ts';
import { defaultSlowDelayMs, validateDelayInput } from '../../services/clusters/embedded/delay.ts';
import { promptForFault } from '../../views/dashboard/cluster/faultWizard.ts';
import type { Handlers } from '../commands/register.ts';
import { showInputBox } from '../common/prompts.ts';
import { showNotice } from '../common/showNotice.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';
import type { WindowClusters } from './windowClusters.ts';

export function brokerCommands(clusters: WindowClusters) {
  return {
    'eddy.broker.kill': (nodeId) => changeNode(clusters, { type: 'killNode', nodeId }),
    'eddy.broker.stop': (nodeId) => changeNode(clusters, { type: 'stopNode', nodeId }),
    'eddy.broker.start': (nodeId) => changeNode(clusters, { type: 'startNode', nodeId }),
    'eddy.broker.isolate': (nodeId) => changeNode(clusters, { type: 'isolateNode', nodeId }),
    'eddy.broker.heal': (nodeId) => changeNode(clusters, { type: 'healNode', nodeId }),
    'eddy.broker.slow': (nodeId) => addLatency(clusters, nodeId),
    'eddy.broker.injectFault': (nodeId) => injectFault(clusters, nodeId),
    'eddy.cluster.failRegistry': () => changeNode(clusters, { type: 'failRegistry' }),
    'eddy.cluster.healAll': () => changeNode(clusters, { type: 'healAll' }),
  } satisfies Handlers;
}

async function addLatency(clusters: WindowClusters, nodeId: number): Promise<void> {
  const input = await showInputBox({
    title: vscode.l10n.t('Add Network Latency to Broker {0}', nodeId),
    prompt: vscode.l10n.t(
      'Delay in milliseconds for each message to or from another broker. At 200, acks=all is slow. From 250, another controller is elected. From 400, other brokers lead its partitions.',
    ),
    value: String(defaultSlowDelayMs),
    validateInput: (text) => validateDelayInput(text, vscode.l10n),
  });
  if (input !== undefined) {
    await changeNode(clusters, { type: 'slowNode', nodeId, delayMs: Number(input) });
  }
}

async function injectFault(clusters: WindowClusters, nodeId: number): Promise<void> {
  const request = await promptForFault(vsCodeDialogs, nodeId);
  if (request !== undefined) await changeNode(clusters, request);
}

async function changeNode(clusters: WindowClusters, request: NodeRequest): Promise<void> {
  try {
    await clusters.local.control?.changeNode(request);
  } catch (error) {
    const reason = errorMessage(error);
    void showNotice(
      'error',
      'nodeId' in request ? vscode.l10n.t('Broker {0}: {1}', request.nodeId, reason) : reason,
    );
  }
}
