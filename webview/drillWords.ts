/** Describes an injected fault, for the cluster timeline and the lag chart. */

import { fill } from '../src/base/localizer.ts';
import type { ClusterEvent, PanelStrings } from '../src/dashboard/panelProtocol.ts';

type Drill = Extract<ClusterEvent, { readonly type: 'drill' }>['request'];

export function drillWords(request: Drill, strings: PanelStrings): string {
  switch (request.type) {
    case 'killNode':
      return fill(strings.eventKill, request.nodeId);
    case 'stopNode':
      return fill(strings.eventStop, request.nodeId);
    case 'startNode':
      return fill(strings.eventStart, request.nodeId);
    case 'isolateNode':
      return fill(strings.eventIsolate, request.nodeId);
    case 'slowNode':
      return fill(strings.eventSlow, request.nodeId, request.delayMs);
    case 'injectFault':
      return fill(strings.eventFault, request.nodeId, faultWords(request.fault, strings));
    case 'healNode':
      return fill(strings.eventHeal, request.nodeId);
    case 'healAll':
      return strings.eventHealAll;
  }
}

type Fault = Extract<Drill, { readonly type: 'injectFault' }>['fault'];

function faultWords({ api, effect, times }: Fault, strings: PanelStrings): string {
  const what = effectWords(api, effect, strings);
  return times === undefined ? what : `${what}, ${fill(strings.faultTimes, times)}`;
}

function effectWords(api: string, effect: Fault['effect'], strings: PanelStrings): string {
  switch (effect.kind) {
    case 'error':
      return fill(strings.faultError, api, effect.error);
    case 'cut':
      return fill(strings.faultCut, api);
    case 'lostAnswer':
      return fill(strings.faultLost, api);
    case 'delay':
      return fill(strings.faultDelayed, api, effect.delayMs);
  }
}
