/** The state of the practice consumers, which the Publish and Groups views share. */

import type {
  PracticeProtocol,
  PracticeStatus,
  ProtocolSupport,
  WatchTarget,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { clusterLifetime, pageLifetime } from '../page/lifetime.ts';

export const practice = clusterLifetime.signal<PracticeStatus>({
  group: '',
  topic: '',
  protocol: 'classic',
  consumers: [],
});
/** The group protocol that new practice consumers use. */
export const protocol = pageLifetime.signal<PracticeProtocol>('classic');
/** Whether the cluster supports the new consumer group protocol. */
export const support = clusterLifetime.signal<ProtocolSupport | undefined>(undefined);
/**
 * The number of practice consumers that the user requested. It is set until the host confirms that number or
 * rejects the request.
 */
export const pendingRequest = clusterLifetime.signal<{
  readonly watch: WatchTarget;
  readonly count: number;
} | null>(null);
