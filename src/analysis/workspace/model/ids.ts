/** The IDs by which a cluster knows the project's clients. */
import type { Fact } from './fact.ts';

export interface UseIds {
  /** Set on every listener outside tests. */
  readonly groupId?: Fact<string> | undefined;
  /** Set on a Spring listener that must acknowledge its messages for its group, and never does. */
  readonly neverAcknowledges?: true;
  /** Set on a publisher for which the project configures a client ID. The client may append a number. */
  readonly clientId?: Fact<string> | undefined;
}

/** All IDs of a service, including those that Eddy cannot assign to a listener or publisher. */
export interface DeclaredIds {
  readonly groupIds: readonly Fact<string>[];
  readonly clientIds: readonly Fact<string>[];
  /** Whole IDs or prefixes. */
  readonly transactionalIds: readonly Fact<string>[];
}
