/** Decides how Eddy creates a topic. A wrong topic is worse than none: applications keep it. */

import { shortenPath } from '../../../base/files/projectPaths.ts';
import type { Localizer } from '../../../base/localizer.ts';
import type { DeclaredTopic } from './declaredTopic.ts';

/** The topics that the project's applications create themselves. */
export interface TopicDeclarations {
  readonly declaredTopics: readonly DeclaredTopic[];
  readonly connectStorageTopics?: readonly string[];
}

/** A field is absent if the code does not set it. */
interface TopicValues {
  partitions?: number;
  replicationFactor?: number;
  configs?: Readonly<Record<string, string>>;
}

/** Returns the declared values, or the reason why the creation is left to the application. */
export function planTopicCreation(
  name: string,
  { declaredTopics, connectStorageTopics = [] }: TopicDeclarations,
  brokerCount: number,
  l10n: Localizer,
): Readonly<TopicValues> | { readonly reason: string } {
  const paths = declaredTopics.map(({ path }) => path);
  const locate = ({ path, line }: DeclaredTopic): string => `${shortenPath(path, paths)}:${line + 1}`;
  const named = declaredTopics.filter((topic) => topic.name === name);
  const [first] = named;
  if (first === undefined) {
    // With default values, a schema history would be split across partitions, and deleted after a week.
    if (connectStorageTopics.includes(name))
      return {
        reason: l10n.t('Kafka Connect and Debezium create their own topics with the configs that they need.'),
      };
    const unnamed = declaredTopics.find((topic) => topic.possibleNames?.includes(name));
    return unnamed
      ? { reason: l10n.t('{0} creates topics whose names Eddy cannot read.', locate(unnamed)) }
      : {};
  }
  const unreadable = named.find(({ partitions, replicas, configs }) =>
    [partitions, replicas, configs].some((fact) => fact?.kind === 'unknown'),
  );
  if (unreadable) return { reason: l10n.t('Eddy cannot read the values at {0}.', locate(unreadable)) };
  const values = getValues(first);
  const other = named.find((topic) => JSON.stringify(getValues(topic)) !== JSON.stringify(values));
  if (other)
    return {
      reason: l10n.t('{0} and {1} declare different values.', locate(first), locate(other)),
    };
  if (named.every(({ isConditional }) => isConditional))
    return {
      reason: l10n.t('The declaration at {0} depends on a filter, a profile or a setting.', locate(first)),
    };
  const { replicationFactor = 0 } = values;
  if (replicationFactor <= brokerCount) return values;
  return {
    reason: l10n.t(
      '{0} declares {1} replicas, but the broker count is {2}. Add brokers.',
      locate(first),
      replicationFactor,
      brokerCount,
    ),
  };
}

function getValues({ partitions, replicas, configs }: DeclaredTopic): TopicValues {
  const values: TopicValues = {};
  if (partitions && partitions.kind !== 'unknown') values.partitions = partitions.value;
  if (replicas && replicas.kind !== 'unknown') values.replicationFactor = replicas.value;
  if (configs && configs.kind !== 'unknown')
    values.configs = Object.fromEntries(Object.entries(configs.value).sort());
  return values;
}
