/** Selects the traffic whose owner is certain enough to be remembered. */
import type { ClientProcess } from '../../../cluster/diagnosis/connections/clientProcess.ts';
import type { CodeIndex } from '../codeIndex.ts';
import type { FlowInput, FlowPublisher } from '../flowInput.ts';
import { isToolId, type Owner } from '../owner.ts';
import { isToolProcess, parseProgram } from '../program.ts';
import { listApplicationMembers, listProcesses, type Subscription } from '../subscriptions.ts';
import { type LiveObservation, toServicePath } from './observation.ts';
import { createUseCheck } from './recallObservations.ts';

/** A group or publisher that has an arrow in the graph. */
export interface MatchedTraffic {
  readonly source: Subscription | FlowPublisher;
  readonly topic: string;
  readonly owner: Owner;
}

interface ApplicationClient extends Pick<LiveObservation, 'kind' | 'id' | 'isConnected'> {
  readonly process: ClientProcess | undefined;
}

const maxIdLength = 255;

export function listObservations(
  input: FlowInput,
  { processes: { parents } }: CodeIndex,
  traffic: readonly MatchedTraffic[],
): readonly LiveObservation[] {
  const folders = new Map(input.services?.map((service) => [service.name, toServicePath(service)]));
  const splitServices = new Set(parents.values());
  const isInCode = createUseCheck(input);
  return traffic.flatMap(({ source, topic, owner: { name, match } }) => {
    if (match !== 'process' && match !== 'assigned' && match !== 'declaredId') return [];
    const service = parents.get(name) ?? name;
    const folder = folders.get(service);
    const client = 'group' in source ? toConsumer(source) : toProducer(source);
    if (folder === undefined || client === undefined) return [];
    const { kind, id, isConnected, process } = client;
    if (isToolId(id) || id.length > maxIdLength) return [];
    const isSplit = match === 'process' && splitServices.has(service);
    const program = isSplit && process ? parseProgram(process, input.linkedRoots) : undefined;
    return [
      { folder, program, kind, id, topic, match, wasInCode: isInCode(service, kind, topic), isConnected },
    ];
  });
}

/** Offsets alone are no evidence, because they remain after a group has stopped reading a topic. */
function toConsumer(subscription: Subscription): ApplicationClient | undefined {
  const { groupId, processes = [] } = subscription.group;
  if (listApplicationMembers(subscription).every(({ clientId }) => isToolId(clientId))) return undefined;
  const [process] = listProcesses(subscription);
  if (process === undefined && processes.some((member) => isToolProcess(member.process))) return undefined;
  return { kind: 'group', id: groupId, isConnected: process?.isRunning !== false, process };
}

function toProducer({ clientId, isConnected, process }: FlowPublisher): ApplicationClient | undefined {
  if (process !== undefined && isToolProcess(process)) return undefined;
  return { kind: 'client', id: clientId, isConnected, process };
}
