/** What the command line and the editor hand to a run. Types only. */
import type { ClusterService } from '../client/clusterService.ts';
import type { RunVariables } from '../kafkaFile/variables/scope.ts';
import type { BrokerControl } from './faults.ts';
import type { PublishContext } from './producing.ts';

export interface RunContext extends PublishContext {
  readonly service: ClusterService;
  /** undefined on any cluster but the embedded one. */
  readonly brokers: BrokerControl | undefined;
  readonly variables: RunVariables;
  readonly signal: AbortSignal;
}
