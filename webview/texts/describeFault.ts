/** Describes an injected fault, for the header, the cluster timeline and the lag chart. */
import * as l10n from '@vscode/l10n';
import type { ClusterEvent } from '../../src/views/dashboard/dashboardProtocol.ts';

type FaultRequest = Extract<ClusterEvent, { readonly type: 'nodeAction' }>['request'];

export function describeFaultRequest(request: FaultRequest): string {
  switch (request.type) {
    case 'killNode':
      return l10n.t('Broker {0} killed', request.nodeId);
    case 'stopNode':
      return l10n.t('Stopping broker {0}', request.nodeId);
    case 'startNode':
      return l10n.t('Broker {0} started', request.nodeId);
    case 'isolateNode':
      return l10n.t('Broker {0} isolated', request.nodeId);
    case 'slowNode':
      return l10n.t('Broker {0}: {1} ms network latency added', request.nodeId, request.delayMs);
    case 'injectFault':
      return l10n.t('Fault injected into broker {0}: {1}', request.nodeId, describeFault(request.fault));
    case 'injectFaultIntoAll':
      return l10n.t('Fault injected into all brokers: {0}', describeFault(request.fault));
    case 'failRegistry':
      return l10n.t('Schema registry made unavailable');
    case 'healRegistry':
      return l10n.t('Schema registry available again');
    case 'healNode':
      return l10n.t('Faults on broker {0} cleared', request.nodeId);
    case 'healAll':
      return l10n.t('All faults cleared');
  }
}

type Fault = Extract<FaultRequest, { readonly type: 'injectFault' }>['fault'];

export function describeFault(fault: Fault): string {
  const { api, effect, percent, topic, group, clientId, times } = fault;
  const parts = [describeEffect(api, effect)];
  if (percent !== undefined) parts.push(l10n.t('{0}% of requests', percent));
  if (topic !== undefined) parts.push(l10n.t('topic {0}', topic));
  if (group !== undefined) parts.push(l10n.t('group {0}', group));
  if (clientId !== undefined) parts.push(l10n.t('client ID {0}', clientId));
  if (times !== undefined) parts.push(times === 1 ? l10n.t('once') : l10n.t('{0} times', times));
  return parts.join(', ');
}

function describeEffect(api: string, effect: Fault['effect']): string {
  switch (effect.kind) {
    case 'error':
      return l10n.t('{0} returns {1}', api, effect.error);
    case 'disconnect':
      return l10n.t('connection closed on {0}', api);
    case 'dropResponse':
      return l10n.t('response to {0} dropped', api);
    case 'duplicate':
      return l10n.t('messages written twice');
    case 'delay':
      return l10n.t('{0} delayed by {1} ms', api, effect.delayMs);
  }
}
