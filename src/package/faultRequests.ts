/**
 * Converts the arguments of `Cluster.fault` and `Cluster.heal` to requests. The cluster validates the values.
 */
import type { FaultEffect, NodeRequest } from '../cluster/server/control.ts';
import type { Fault, RegistryFault } from './index.d.cts';

const limitNames = ['times', 'percent', 'topic', 'group', 'clientId'] as const;

/** @throws TypeError if the fault has no effect or several */
export function toFaultRequest(options: Fault | RegistryFault): NodeRequest {
  if ('registry' in options) {
    if (options.registry === true && Object.keys(options).length === 1) return { type: 'failRegistry' };
    throw new TypeError('A registry fault has no other options. Use { registry: true }.');
  }
  const { api, broker } = options;
  const limits = limitNames
    .filter((name) => options[name] !== undefined)
    .map((name) => [name, options[name]]);
  const fault = { api, effect: toFaultEffect(options), ...Object.fromEntries(limits) };
  return broker === undefined
    ? { type: 'injectFaultIntoAll', fault }
    : { type: 'injectFault', nodeId: broker, fault };
}

export function toHealRequest(target: number | 'registry' | undefined): NodeRequest {
  if (target === 'registry') return { type: 'healRegistry' };
  return target === undefined ? { type: 'healAll' } : { type: 'healNode', nodeId: target };
}

/** @throws TypeError unless the fault specifies exactly one effect */
function toFaultEffect(fault: Fault): FaultEffect {
  const { error, delayMs, disconnect, dropResponse } = fault;
  const effects: FaultEffect[] = [
    ...(error === undefined ? [] : [{ kind: 'error', error: error as never } as const]),
    ...(disconnect === true ? [{ kind: 'disconnect' } as const] : []),
    ...(dropResponse === true ? [{ kind: 'dropResponse' } as const] : []),
    ...(fault.duplicate === true ? [{ kind: 'duplicate' } as const] : []),
    ...(delayMs === undefined ? [] : [{ kind: 'delay', delayMs } as const]),
  ];
  const [effect, ...otherEffects] = effects;
  if (effect === undefined || otherEffects.length > 0)
    throw new TypeError('A fault needs one of error, disconnect, dropResponse and delayMs, or duplicate.');
  return effect;
}
