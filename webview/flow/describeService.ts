/** Describes the status of a service in the Flow view's table. */
import * as l10n from '@vscode/l10n';
import type { ServiceNode } from '../../src/views/dashboard/dashboardProtocol.ts';
import * as frame from '../state/state.ts';
import { describeProcessState } from '../texts/describeProcessState.ts';
import { describeMissingService } from './describeScan.ts';
import { describeConnector } from './describeState.ts';
import { describeServiceDeadLetters } from './listProblems.ts';

export function describeService(service: ServiceNode, isRemembered = false): string {
  const { origin, isEddy, consumerCount, publishRate = 0 } = service;
  if (isEddy && origin === 'client') return l10n.t('your messages');
  const numbers = frame.numbers.value;
  const parts = [origin === 'connector' ? describeConnector(service) : describeState(service, isRemembered)];
  if (service.deadLetters !== undefined) parts.push(describeServiceDeadLetters(service, numbers));
  if (origin === 'group' || origin === 'client') parts.push(describeMissingService());
  if (consumerCount > 0) parts.push(l10n.t('consumers: {0}', numbers.count(consumerCount)));
  if (publishRate > 0) parts.push(l10n.t('publishes {0}/s', numbers.rate(publishRate)));
  return parts.join(' · ');
}

function describeState(
  { state, processState, origin, groups, clients }: ServiceNode,
  isRemembered: boolean,
): string {
  if (processState !== undefined) return describeProcessState(processState);
  if (state === 'running') return l10n.t('running');
  if (state === 'notRunning') return l10n.t('not running');
  const isOnlyInCode = origin === 'code' && groups.length === 0 && clients.length === 0;
  return isOnlyInCode && !isRemembered ? l10n.t('only in the code') : l10n.t('state unknown');
}
