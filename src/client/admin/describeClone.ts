/** The texts for the plan and the result of cloning a topic. */

import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import { formatLimitedList } from '../../base/text/formatLimitedList.ts';
import { formatSize } from '../../base/text/formatSize.ts';
import type { SpaceShortage } from './cloneSpace.ts';
import type { CloneResult } from './cloneTopic.ts';
import type { ClonePlan } from './planClone.ts';

const maxListedItems = 20;

/** Returns the paragraphs that the user must confirm. There are none for an exact copy. */
export function describeClonePlan(plan: ClonePlan, l10n: FormattingLocalizer): readonly string[] {
  const paragraphs: string[] = [];
  if (plan.spaceShortage !== undefined) paragraphs.push(describeShortage(plan.spaceShortage, l10n));
  const [failure] = plan.unavailable;
  if (failure !== undefined) {
    const partitions = plan.unavailable.map(({ partition }) => partition).sort((left, right) => left - right);
    paragraphs.push(
      l10n.t(
        'Partitions that cannot be copied: {0}. {1}',
        formatList(partitions, l10n),
        failure.error.message,
      ),
    );
  }
  if (plan.keptIds !== undefined) {
    const effect = l10n.t('Such messages keep their schema IDs, so consumers may fail or read wrong values.');
    paragraphs.push(`${describeKeptIds(plan.keptIds, l10n)} ${effect}`);
  }
  if (plan.missingSchemas.length > 0) {
    const subjects = formatList(
      plan.missingSchemas.flatMap(({ referenceSubjects, subject }) => [...referenceSubjects, subject]),
      l10n,
    );
    paragraphs.push(
      l10n.t('Eddy registers the missing schemas in {0}. They remain if you delete the copy.', subjects),
    );
  }
  if (plan.mayNeedMoreSchemas)
    paragraphs.push(
      l10n.t('Eddy checked only the first messages. If later ones need other schemas, it registers them.'),
    );
  return [...paragraphs, ...describeConfigs(plan, l10n)];
}

function describeShortage(shortage: SpaceShortage, l10n: FormattingLocalizer): string {
  return l10n.t(
    'The copy needs about {0}, but the target has room for {1}.',
    formatSize(shortage.neededBytes),
    formatSize(shortage.usableBytes),
  );
}

function* describeConfigs(plan: ClonePlan, l10n: FormattingLocalizer): Generator<string> {
  if (!plan.hasSourceConfigs)
    yield l10n.t('Eddy cannot copy the configs without the DescribeConfigs permission on the source topic.');
  const omitted = formatConfigs(plan.omittedConfigs, l10n);
  if (omitted !== '') yield l10n.t('The target rejects these configs, so the copy omits them: {0}.', omitted);
  const changed = formatConfigs(plan.changedConfigs, l10n);
  if (changed !== '')
    yield l10n.t('The copy gets {0}. Otherwise, it could delete or reject copied messages.', changed);
}

export function describeCloneResult(
  result: CloneResult,
  topic: string,
  l10n: FormattingLocalizer,
): { readonly severity: 'status' | 'info' | 'warning'; readonly text: string } {
  const sentences = [describeOutcome(result, topic, l10n)];
  if (result.registeredSubjects.length > 0)
    sentences.push(l10n.t('Schemas were registered in {0}.', formatList(result.registeredSubjects, l10n)));
  if (result.kind === 'notCreated') return { severity: 'warning', text: sentences.join(' ') };
  const hasProblem = result.kind === 'partial' || result.warnings.length > 0;
  if (hasProblem) return { severity: 'warning', text: [...sentences, ...result.warnings].join(' ') };
  return { severity: result.kind === 'complete' ? 'status' : 'info', text: sentences.join(' ') };
}

function describeOutcome(result: CloneResult, topic: string, l10n: FormattingLocalizer): string {
  if (result.kind === 'notCreated') return l10n.t('The copy {0} was not created. {1}', topic, result.reason);
  const count = l10n.t('Messages copied to {1}: {0}.', l10n.count(result.copied), topic);
  if (result.kind === 'complete') return count;
  const sentences = [l10n.t('The copy is incomplete.'), count];
  if (result.kind !== 'partial') return sentences.join(' ');
  if (result.incompletePartitions.length > 0)
    sentences.push(l10n.t('Incomplete partitions: {0}.', formatList(result.incompletePartitions, l10n)));
  return [...sentences, ...result.reasons].join(' ');
}

function describeKeptIds(reason: NonNullable<ClonePlan['keptIds']>, l10n: FormattingLocalizer): string {
  switch (reason) {
    case 'noSourceRegistry':
      return l10n.t('Some messages seem to use a schema, but the source has no registry in its settings.');
    case 'noTargetRegistry':
      return l10n.t('Some messages seem to use a schema, but the target has no registry in its settings.');
    case 'unknownSchema':
      return l10n.t("Some messages seem to use a schema that Eddy cannot load from the source's registry.");
  }
}

function formatConfigs(configs: Readonly<Record<string, string>>, l10n: FormattingLocalizer): string {
  return formatList(
    Object.entries(configs).map(([name, value]) => `${name}=${value}`),
    l10n,
  );
}

function formatList(items: readonly (string | number)[], l10n: FormattingLocalizer): string {
  return formatLimitedList([...new Set(items)], l10n, { maxItems: maxListedItems });
}
