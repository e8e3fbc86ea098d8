/** Finds or creates the dead-letter topic of a share group, and explains why a dead letter is dropped. */
import { errorByCode, errorCodes } from '../../../formats/protocol/errors.ts';
import type { AutoTopicCreation } from '../autoTopicCreation.ts';
import type { BrokerConfigs } from '../config/configs.ts';
import { resolveGroupConfig } from '../config/resolveGroupConfig.ts';
import { deadLetterShareVersion } from '../controller/features.ts';
import { type MetadataImage, type TopicImage, topicResource } from '../controller/metadataImage.ts';

export interface DeadLetterTopicHost {
  readonly configs: BrokerConfigs;
  readonly image: MetadataImage;
  readonly autoTopics: AutoTopicCreation;
}

export type DeadLetterTopic =
  | { readonly type: 'ready'; readonly topic: TopicImage; readonly maxBytes: number }
  | { readonly type: 'creating' }
  /** `reason` has the cause and the remedy. */
  | { readonly type: 'unusable'; readonly reason: string };

const nameConfig = 'errors.deadletterqueue.topic.name';
const enableConfig = 'errors.deadletterqueue.group.enable';
const prefixConfig = 'errors.deadletterqueue.topic.name.prefix';
const autoCreateConfig = 'errors.deadletterqueue.auto.create.topics.enable';
/** How long a rejected creation is remembered. It exceeds the longest delay between two attempts to write. */
const creationRetryMs = 5_000;

/** Starts the creation of a missing topic, if the broker's config allows it. */
export function resolveDeadLetterTopic(host: DeadLetterTopicHost, groupId: string): DeadLetterTopic {
  const { configs, image } = host;
  const name = resolveGroupConfig(host, groupId, nameConfig) ?? '';
  const prefix = configs.string(prefixConfig).trim();
  if (name === '') return unusable(`The group no longer has a dead-letter topic. Set its ${nameConfig}.`);
  if ((image.featureLevels.get('share.version') ?? 0) < deadLetterShareVersion)
    return unusable(`The feature share.version is too low. Raise it to ${deadLetterShareVersion}.`);
  if (!name.startsWith(prefix)) {
    const remedy = `Change the group's ${nameConfig}, or the broker config ${prefixConfig}.`;
    return unusable(`The topic name ${name} does not start with "${prefix}". ${remedy}`);
  }
  const topic = image.topicsByName.get(name);
  if (topic === undefined) return createTopic(host, name);
  const overrides = image.getConfigs(topicResource, name);
  if (!configs.topicBoolean(overrides, enableConfig))
    return unusable(`The topic ${name} does not accept dead letters. Set ${enableConfig}=true on it.`);
  return { type: 'ready', topic, maxBytes: configs.topicNumber(overrides, 'max.message.bytes') };
}

/** Returns the cause and the remedy for a permanent error of the Produce request. */
export function describeRejectedDeadLetter(topic: string, errorCode: number): string {
  if (errorCode === errorCodes.MESSAGE_TOO_LARGE)
    return `It is too large for the topic ${topic}. Raise the topic's max.message.bytes.`;
  if (errorCode === errorCodes.INVALID_RECORD)
    return `It has no key, and the topic ${topic} is compacted. Set cleanup.policy=delete on the topic.`;
  return `The topic ${topic} rejected it with ${errorByCode(errorCode).name}. Check the topic's configs.`;
}

function createTopic({ configs, autoTopics }: DeadLetterTopicHost, name: string): DeadLetterTopic {
  const remedy = `Create it with ${enableConfig}=true`;
  if (!configs.boolean(autoCreateConfig)) {
    const alternative = `set the broker config ${autoCreateConfig}=true`;
    return unusable(`The topic ${name} does not exist. ${remedy}, or ${alternative}.`);
  }
  const topicConfigs = [
    { name: enableConfig, value: 'true' },
    { name: 'message.timestamp.type', value: 'CreateTime' },
  ];
  const topic = { name, numPartitions: -1, replicationFactor: -1, configs: topicConfigs };
  const rejection = autoTopics.createWithSettings([topic], '', creationRetryMs).get(name);
  if (rejection === undefined) return { type: 'creating' };
  return unusable(`The automatic creation of the topic ${name} failed (${rejection}). ${remedy}.`);
}

function unusable(reason: string): DeadLetterTopic {
  return { type: 'unusable', reason };
}
