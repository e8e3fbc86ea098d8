/** Assigns each process to a service, and splits a service in whose folder several programs run. */

import { addTo } from '../../base/collections/multimap.ts';
import type { ClientProcess } from '../../cluster/diagnosis/connections/clientProcess.ts';
import type { FlowInput } from './flowInput.ts';
import type { RecalledObservation } from './memory/recallObservations.ts';
import { isGenericBinary, isToolProcess, type Program, parseProgram } from './program.ts';
import { isDependency, type ServiceFolder, ServiceLocator } from './serviceLocator.ts';
import { listGroupTopics } from './subscriptions.ts';

export interface ProcessMatches {
  /** The name of the service, by the ID of the process. */
  readonly services: ReadonlyMap<number, string>;
  /** The service of the workspace from which each program was split. */
  readonly parents: ReadonlyMap<string, string>;
  /** The observations. Those of a split service belong to its programs. */
  readonly remembered: readonly RecalledObservation[];
  /** The input's locations. Those of a split service belong to its programs. */
  readonly locations: FlowInput['locations'];
}

interface ProcessTraffic {
  readonly id: number;
  readonly program: Program;
  readonly reads: Set<string>;
  readonly writes: Set<string>;
}

export function matchProcesses(input: FlowInput, recalled: readonly RecalledObservation[]): ProcessMatches {
  const locator = new ServiceLocator(input);
  const byService = new Map<ServiceFolder, ProcessTraffic[]>();
  const earlier = listEarlierTraffic(recalled);
  for (const process of [...listTraffic(input), ...earlier.values()]) {
    const service = locator.find(process.program, new Set([...process.reads, ...process.writes]));
    if (service !== undefined) addTo(byService, service, process);
  }
  const takenNames = new Set(input.services?.map(({ name }) => name));
  const services = new Map<number, string>();
  const parents = new Map<string, string>();
  const moved = new Map<FlowInput['locations'][number], FlowInput['locations']>();
  for (const [service, processes] of byService) {
    for (const { id } of processes) services.set(id, service.name);
    const separate = processes.filter(({ program }) => isSeparate(program, processes, service));
    if (separate.length === 0) continue;
    for (const { id, program } of separate) {
      const { name = '' } = program;
      const isTaken =
        takenNames.has(name) ||
        [...byService].some(
          ([other, running]) => other !== service && running.some((process) => process.program.name === name),
        );
      const uniqueName = isTaken ? `${service.name}/${name}` : name;
      services.set(id, uniqueName);
      parents.set(uniqueName, service.name);
    }
    for (const location of service.locations) {
      const users = findUsers(location, service, processes);
      const names = new Set(users.flatMap(({ id }) => services.get(id) ?? []));
      const copies = [...names].map((name) => ({ ...location, service: name }));
      if (copies.length > 0) moved.set(location, copies);
    }
  }
  return {
    services,
    parents,
    remembered: recalled.map((observation) => {
      const process = observation.program && earlier.get(observation.program.path);
      const service = process && services.get(process.id);
      return service === undefined ? observation : { ...observation, service };
    }),
    locations: input.locations.flatMap((location) => moved.get(location) ?? location),
  };
}

/** Only programs of one kind are compared, because a jar and a main class can start the same code. */
function isSeparate(program: Program, processes: readonly ProcessTraffic[], service: ServiceFolder): boolean {
  if (isDependency(program) || service.path.endsWith(`/${program.name}`)) return false;
  if (isGenericBinary(program)) return false;
  return processes.some(
    ({ program: other }) =>
      other.kind === program.kind && other.name !== program.name && !isGenericBinary(other),
  );
}

/** Returns the processes that were started from the location's file, or else those that use its topic. */
function findUsers(
  { path, act, name }: FlowInput['locations'][number],
  { root }: ServiceFolder,
  processes: readonly ProcessTraffic[],
): readonly ProcessTraffic[] {
  const started = processes.filter(({ program }) => program.path === `${root}/${path}`);
  if (started.length > 0) return started;
  return processes.filter(
    ({ reads, writes }) => (act !== 'writes' && reads.has(name)) || (act !== 'reads' && writes.has(name)),
  );
}

/** Returns the remembered programs by path. Their IDs are negative, so that no live process has them. */
function listEarlierTraffic(recalled: readonly RecalledObservation[]): ReadonlyMap<string, ProcessTraffic> {
  const byPath = new Map<string, ProcessTraffic>();
  for (const { program, kind, topic } of recalled) {
    if (program === undefined) continue;
    const id = -1 - byPath.size;
    const traffic: ProcessTraffic = byPath.get(program.path) ?? {
      id,
      program,
      reads: new Set(),
      writes: new Set(),
    };
    traffic[kind === 'group' ? 'reads' : 'writes'].add(topic);
    byPath.set(program.path, traffic);
  }
  return byPath;
}

function listTraffic({ cluster, linkedRoots }: FlowInput): Iterable<ProcessTraffic> {
  const byId = new Map<number, ProcessTraffic>();
  const add = (process: ClientProcess, act: 'reads' | 'writes', topics: readonly string[]): void => {
    const program = parseProgram(process, linkedRoots);
    if (program === undefined || isToolProcess(process)) return;
    const { id } = process;
    const traffic: ProcessTraffic = byId.get(id) ?? { id, program, reads: new Set(), writes: new Set() };
    for (const topic of topics) traffic[act].add(topic);
    byId.set(id, traffic);
  };
  for (const group of cluster?.groups ?? [])
    for (const { process } of group.processes ?? []) add(process, 'reads', listGroupTopics(group));
  for (const { process, topic } of cluster?.publishers ?? [])
    if (process !== undefined) add(process, 'writes', topic === undefined ? [] : [topic]);
  for (const { process, topic } of cluster?.readers ?? [])
    if (process !== undefined) add(process, 'reads', [topic]);
  return byId.values();
}
