/** Selects the stored observations that still apply to the workspace. */
import { findAssignment } from '../../../analysis/workspace/model/assignment.ts';
import type { FlowInput } from '../flowInput.ts';
import { type Observation, toServicePath } from './observation.ts';

export interface RecalledObservation extends Observation {
  /** The current name of the service. */
  readonly service: string;
}

export function recallObservations(input: FlowInput): readonly RecalledObservation[] {
  const { observations = [], services = [], assignments } = input;
  if (observations.length === 0) return [];
  const names = new Map(services.map((service) => [toServicePath(service), service.name]));
  const isInCode = createUseCheck(input);
  return observations.flatMap((observation) => {
    const { folder, kind, topic, match, wasInCode } = observation;
    const service = names.get(folder);
    if (service === undefined) return [];
    // A use that became unresolved may still have this topic.
    const isRemoved = wasInCode && !isInCode(service, kind, topic) && !isInCode(service, kind, '');
    if (isRemoved) return [];
    const assigned = findAssignment(assignments, observation);
    if (assigned !== undefined) return [{ ...observation, service: assigned.service, program: undefined }];
    return match === 'assigned' ? [] : [{ ...observation, service }];
  });
}

/** Returns a function that checks whether the code of a service shows an arrow. */
export function createUseCheck({
  locations,
}: FlowInput): (service: string, kind: Observation['kind'], topic: string) => boolean {
  const uses = new Set(locations.map(({ service, act, name }) => `${service} ${act} ${name}`));
  return (service, kind, topic) => uses.has(`${service} ${kind === 'group' ? 'reads' : 'writes'} ${topic}`);
}
