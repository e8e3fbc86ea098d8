/** Describes an injected fault, for the cluster timeline and the lag chart. */

import { fillPlaceholders } from '../src/base/localizer.ts';
import type { ClusterEvent, DashboardStrings } from '../src/dashboard/dashboardProtocol.ts';

type FaultRequest = Extract<ClusterEvent, { readonly type: 'nodeAction' }>['request'];

export function describeFaultRequest(request: FaultRequest, strings: DashboardStrings): string {
  switch (request.type) {
    case 'killNode':
      return fillPlaceholders(strings.eventKill, request.nodeId);
    case 'stopNode':
      return fillPlaceholders(strings.eventStop, request.nodeId);
    case 'startNode':
      return fillPlaceholders(strings.eventStart, request.nodeId);
    case 'isolateNode':
      return fillPlaceholders(strings.eventIsolate, request.nodeId);
    case 'slowNode':
      return fillPlaceholders(strings.eventSlow, request.nodeId, request.delayMs);
    case 'injectFault':
      return fillPlaceholders(strings.eventFault, request.nodeId, describeFault(request.fault, strings));
    case 'injectFaultIntoAll':
      return fillPlaceholders(strings.eventFaultOnAll, describeFault(request.fault, strings));
    case 'failRegistry':
      return strings.eventFailRegistry;
    case 'healRegistry':
      return strings.eventHealRegistry;
    case 'healNode':
      return fillPlaceholders(strings.eventHeal, request.nodeId);
    case 'healAll':
      return strings.eventHealAll;
  }
}

type Fault = Extract<FaultRequest, { readonly type: 'injectFault' }>['fault'];

function describeFault(fault: Fault, strings: DashboardStrings): string {
  const { api, effect, times } = fault;
  const limits = [
    [strings.faultPercent, fault.percent],
    [strings.faultTopic, fault.topic],
    [strings.faultGroup, fault.group],
    [strings.faultClientId, fault.clientId],
  ] as const;
  const description = [
    describeEffect(api, effect, strings),
    ...limits.flatMap(([template, value]) =>
      value === undefined ? [] : [fillPlaceholders(template, value)],
    ),
  ].join(', ');
  if (times === undefined) return description;
  return `${description}, ${times === 1 ? strings.faultOnce : fillPlaceholders(strings.faultTimes, times)}`;
}

function describeEffect(api: string, effect: Fault['effect'], strings: DashboardStrings): string {
  switch (effect.kind) {
    case 'error':
      return fillPlaceholders(strings.faultError, api, effect.error);
    case 'disconnect':
      return fillPlaceholders(strings.faultDisconnect, api);
    case 'dropResponse':
      return fillPlaceholders(strings.faultDropResponse, api);
    case 'duplicate':
      return strings.faultDuplicate;
    case 'delay':
      return fillPlaceholders(strings.faultDelayed, api, effect.delayMs);
  }
}
