/**
 * Marks the reads that Eddy makes on its own, so that injected faults skip them. The mark is a range of
 * correlation IDs. Another client ID would need separate connections, and would escape a cluster's quotas.
 */
import { isToolClientId } from '../../base/kafka/eddyIds.ts';
import type { FaultableApi } from './fault.ts';

/** The client adds this number to the correlation ID of a background request. */
export const backgroundCorrelationBase = 2 ** 30;

const readingApis: ReadonlySet<string> = new Set<FaultableApi>([
  'Fetch',
  'ListOffsets',
  'Metadata',
  'FindCoordinator',
  'OffsetFetch',
]);

/** The client ID is checked too, because an application may use any correlation ID. */
export function isBackgroundRequest(api: string, clientId: string, correlationId: number): boolean {
  if (correlationId < backgroundCorrelationBase || !readingApis.has(api)) return false;
  return isToolClientId(clientId);
}
