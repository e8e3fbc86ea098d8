/** The types of a diagnosis rule and of its findings. Each file in `rules/` defines one rule. */
import type { Localizer } from '../../base/localizer.ts';
import type { ClientFamily } from './clientFamily.ts';
import type { ClusterState } from './clusterState.ts';
import type { Consumers } from './consumers/stalls.ts';
import type { ClientActivity } from './events.ts';

export type Severity = 'error' | 'warning';

/** The place of a problem. Views use it to select the row, the line of code and the actions. */
export interface Subject {
  /** The kind of code that needs the fix. */
  readonly role: 'consumer' | 'producer';
  readonly groupId?: string | undefined;
  readonly topic?: string | undefined;
  readonly partition?: number | undefined;
  /** Set only if one message is the cause. */
  readonly offset?: number | undefined;
  readonly clientId?: string | undefined;
  readonly family?: ClientFamily | undefined;
  /** The topics whose creation solves the problem. */
  readonly missingTopics?: readonly string[] | undefined;
}

/** @typeParam Evidence JSON data. It never contains the keys, values or header values of applications. */
export interface Problem<Evidence> {
  /** Identifies the problem among those of its rule, for as long as it lasts. */
  readonly key: string;
  readonly subject: Subject;
  readonly evidence: Evidence;
}

/** A problem with its rule. It has no text, so that each front end can explain it in its own language. */
export interface Finding<Evidence = unknown> extends Problem<Evidence> {
  readonly rule: string;
  readonly severity: Severity;
  /** The time at which the problem was first reported, in milliseconds since the epoch. */
  readonly since: number;
}

export interface Explanation {
  /** A few words for a row of the tree, such as "stuck on a message". */
  readonly label: string;
  /** The problem and its evidence. */
  readonly message: string;
  /** The necessary change, in the terms of the client library. */
  readonly fix: string;
  /** The topic that the client probably meant, if the subject's topic is misspelled. */
  readonly similarTopic?: string | undefined;
}

/** The state of one rule on one cluster. Its memory use must not depend on the number of keys or clients. */
export interface Check<Evidence> {
  /** Receives the activity of applications. It runs for every request, so it must be fast. */
  observe?(activity: ClientActivity): void;
  /** Returns the problems that exist now. It is called about once per second, or less often. */
  evaluate(state: ClusterState, consumers: Consumers): readonly Problem<Evidence>[];
}

export interface Rule<Evidence = unknown> {
  readonly id: string;
  /** One sentence that names the mistake. */
  readonly description: string;
  readonly severity: Severity;
  /** True if the rule finds nothing without client activity. It then cannot run on a remote cluster. */
  readonly needsActivity: boolean;
  createCheck(): Check<Evidence>;
  explain(problem: Problem<Evidence>, l10n: Localizer): Explanation;
}
