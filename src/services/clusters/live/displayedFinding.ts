/** A finding as the views show it: with its localized texts and the actions that apply to it. */
import type { Explanation, Finding } from '../../../cluster/diagnosis/rule.ts';
import { getSuspects } from '../../../cluster/diagnosis/rules/stuckConsumer.ts';

/** Each action has a command `eddy.finding.<action>`. */
export type FindingAction =
  'openMessage' | 'skipMessage' | 'resetOffsets' | 'createTopics' | 'goToCode' | 'disableRule';

export interface DisplayedFinding extends Explanation, Pick<Finding, 'rule' | 'severity' | 'subject'> {
  /** Unique among the findings of a cluster, and stable for as long as the problem lasts. */
  readonly id: string;
  readonly actions: readonly FindingAction[];
}

export interface ActionContext {
  /** False for a read-only cluster. */
  readonly canWrite: boolean;
  /** True if the workspace has a trusted folder on disk. */
  readonly hasProject: boolean;
}

/** The rules about skipped messages, which a group receives only after a reset. */
const skippingRules: ReadonlySet<string> = new Set(['skipped-messages', 'ignored-commits']);

/** Returns the actions that lead to the cause first. A reset only repairs a consequence. */
export function listFindingActions(
  finding: Pick<Finding, 'rule' | 'subject' | 'evidence'>,
  { canWrite, hasProject }: ActionContext,
): readonly FindingAction[] {
  const { role, groupId, topic, partition, offset, missingTopics } = finding.subject;
  const hasMessage = topic !== undefined && partition !== undefined && offset !== undefined;
  const canMoveGroup = canWrite && role === 'consumer' && groupId !== undefined && topic !== undefined;
  const candidates: readonly (readonly [FindingAction, boolean])[] = [
    ['openMessage', hasMessage],
    ['skipMessage', hasMessage && canMoveGroup && getSuspects(finding) === undefined],
    ['createTopics', canWrite && missingTopics !== undefined],
    ['goToCode', hasProject && (topic ?? groupId) !== undefined],
    ['resetOffsets', canMoveGroup && (hasMessage || skippingRules.has(finding.rule))],
    ['disableRule', hasProject],
  ];
  return candidates.flatMap(([action, applies]) => (applies ? [action] : []));
}
