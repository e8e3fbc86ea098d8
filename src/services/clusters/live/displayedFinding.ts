/** A finding as the views show it: with its localized texts and the actions that apply to it. */
import type { Localizer } from '../../../base/localizer.ts';
import type { Explanation, Finding, Subject } from '../../../cluster/diagnosis/rule.ts';

/** Each action has a command `eddy.finding.<action>`. */
export type FindingAction =
  | 'openMessage'
  | 'skipMessage'
  | 'resetOffsets'
  | 'createTopics'
  | 'goToCode'
  | 'disableRule';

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

export function listFindingActions(
  { role, groupId, topic, partition, offset, missingTopics }: Subject,
  { canWrite, hasProject }: ActionContext,
): readonly FindingAction[] {
  const hasMessage = topic !== undefined && partition !== undefined && offset !== undefined;
  const canMoveGroup = canWrite && role === 'consumer' && groupId !== undefined && topic !== undefined;
  const candidates: readonly (readonly [FindingAction, boolean])[] = [
    ['openMessage', hasMessage],
    ['skipMessage', hasMessage && canMoveGroup],
    ['resetOffsets', canMoveGroup && missingTopics === undefined],
    ['createTopics', canWrite && missingTopics !== undefined],
    ['goToCode', hasProject && (topic ?? groupId) !== undefined],
    ['disableRule', hasProject],
  ];
  return candidates.flatMap(([action, applies]) => (applies ? [action] : []));
}

export function findingActionLabels(l10n: Localizer): Readonly<Record<FindingAction, string>> {
  return {
    openMessage: l10n.t('Open message'),
    skipMessage: l10n.t('Skip message…'),
    resetOffsets: l10n.t('Reset offsets…'),
    createTopics: l10n.t('Create topics…'),
    goToCode: l10n.t('Go to code'),
    disableRule: l10n.t('Turn off rule for this project'),
  };
}
