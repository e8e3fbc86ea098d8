/** The dependencies that the command line and the editor pass to a run. */
import type { PartitionOffset } from '../../client/model.ts';
import type { RunVariables } from '../../formats/kafkaFile/variables/scope.ts';
import type { BrokerControl } from './faults.ts';
import type { PublishContext } from './publishBlock.ts';
import type { SideEffect } from './sideEffect.ts';

export interface RunContext extends PublishContext {
  /** Only defined for an Eddy cluster. */
  readonly brokers: BrokerControl | undefined;
  readonly variables: RunVariables;
  readonly signal: AbortSignal;
  /** If set, it receives the warnings about publishing, and the results omit them. */
  onWarning?(text: string): void;
  /** Called before a block may create a topic or commit offsets. If it returns false, the run ends. */
  approveSideEffect?(effect: SideEffect): Promise<boolean>;
  /** If set, a block does not commit past a group's waiting messages. Its error ends with this advice. */
  readonly waitingAdvice?: string | undefined;
  /** Called after an expectation with `-- @group:` has committed offsets. */
  readonly onCommit?: ((groupId: string, offsets: readonly PartitionOffset[]) => void) | undefined;
}
