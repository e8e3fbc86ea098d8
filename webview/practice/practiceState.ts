/** The state of the practice consumers, which the Publish and Groups views share. */
import { signal } from '@preact/signals-core';
import type {
  PracticeProtocol,
  PracticeStatus,
  ProtocolSupport,
  WatchTarget,
} from '../../src/views/dashboard/dashboardProtocol.ts';

export const practice = signal<PracticeStatus>({ group: '', topic: '', protocol: 'classic', consumers: [] });
/** The group protocol that new practice consumers use. */
export const protocol = signal<PracticeProtocol>('classic');
/** Whether the cluster supports the new consumer group protocol. */
export const support = signal<ProtocolSupport | undefined>(undefined);
/**
 * The number of practice consumers that the user requested. It is set until the host confirms that number or
 * rejects the request.
 */
export const pendingRequest = signal<{ readonly watch: WatchTarget; readonly count: number } | null>(null);
