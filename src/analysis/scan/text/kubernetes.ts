/** Finds topics in the Kubernetes resources of the Strimzi, Confluent, Redpanda and Aiven operators. */
import type { NameOccurrence } from '../recogniserResult.ts';
import { mentionsKafka } from './brokerKeywords.ts';
import { type ConfigNode, getEntry, getText } from './configTree.ts';
import { toOccurrence } from './names.ts';

/** Returns the topic name from the resource's spec, or else the name of the resource. */
export function findKubernetesTopics(tree: ConfigNode): readonly NameOccurrence[] {
  const kind = getText(tree, 'kind')?.value ?? '';
  const group = getText(tree, 'apiVersion')?.value ?? '';
  if (getEntry(tree, 'items')?.kind === 'list') {
    const items = getEntry(tree, 'items');
    return items?.kind === 'list' ? items.items.flatMap(findKubernetesTopics) : [];
  }
  if (kind === 'Subscription' && group.startsWith('dapr.io/'))
    return findDaprSubscriptionTopic(getEntry(tree, 'spec'));
  const isTopic = kind === 'KafkaTopic' || (kind === 'Topic' && /kafka|redpanda|confluent/i.test(group));
  if (!isTopic) return [];
  const spec = getEntry(tree, 'spec');
  const specName = ['topicName', 'name', 'kafkaTopicName']
    .map((key) => getText(spec, key))
    .find((candidate) => candidate !== undefined);
  const metadata = getEntry(tree, 'metadata');
  const name = specName ?? getText(metadata, 'name');
  const externalName = getText(getEntry(metadata, 'annotations'), 'crossplane.io/external-name');
  return [name, externalName].flatMap((candidate) =>
    candidate === undefined ? [] : toOccurrence(candidate),
  );
}

/**
 * Dapr configures the messaging system in other files, so only the name of the pub/sub component can indicate
 * Kafka.
 */
function findDaprSubscriptionTopic(spec: ConfigNode | undefined): readonly NameOccurrence[] {
  const topic = getText(spec, 'topic');
  const isKafka = mentionsKafka(getText(spec, 'pubsubname')?.value ?? '');
  return isKafka && topic !== undefined ? toOccurrence(topic) : [];
}
