/** The stored fact that a service has read or published to a topic. It contains no message contents. */
import { toAbsolutePath, type WorkspaceService } from '../../../analysis/workspace/model/workspaceModel.ts';
import { type Program, toForwardSlashes } from '../program.ts';

export interface Observation {
  /** The absolute path of the service. Unlike its name, it does not depend on the other services. */
  readonly folder: string;
  /** Set if several programs have run in the folder. */
  readonly program?: Program | undefined;
  /** A group reads, and a client publishes. */
  readonly kind: 'group' | 'client';
  readonly id: string;
  readonly topic: string;
  /** The evidence for the owner. An inference is never stored. */
  readonly match: 'process' | 'assigned' | 'declaredId';
  /** True if the code has also shown the arrow. */
  readonly wasInCode: boolean;
  /** Milliseconds since the epoch. */
  readonly seenAt: number;
}

/** An observation in the current traffic. */
export interface LiveObservation extends Omit<Observation, 'seenAt'> {
  /** False for a publisher that has disconnected, and that the cluster still lists. */
  readonly isConnected: boolean;
}

export const directionByKind = { group: 'reads', client: 'publishes' } as const;

/** A UUID, a hash, a timestamp or a PID. */
const randomPart = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|[\da-f]{8,}|\d{4,}/gi;

export function toServicePath({ root, folder }: Pick<WorkspaceService, 'root' | 'folder'>): string {
  return toForwardSlashes(toAbsolutePath(root, folder));
}

export function toArrowKey({ folder, program, kind, topic }: Omit<Observation, 'seenAt'>): string {
  return JSON.stringify([folder, program?.name, kind, topic]);
}

/** IDs that differ only in a random part have the same key, so each run replaces the previous one. */
export function toObservationKey(observation: Omit<Observation, 'seenAt'>): string {
  return toArrowKey(observation) + observation.id.replaceAll(randomPart, '*');
}
