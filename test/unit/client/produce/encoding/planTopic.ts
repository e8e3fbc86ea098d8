/** Plans publishing to a topic whose recent messages are given. */
import { UsageError } from '../../../../../src/base/errors.ts';
import { englishLocalizer as l10n } from '../../../../../src/base/localizer.ts';
import { commandLineOptions } from '../../../../../src/cli/common/commandLineOptions.ts';
import type { PayloadEncoders } from '../../../../../src/client/produce/encoding/payloadEncoders.ts';
import { OptionError } from '../../../../../src/client/produce/optionError.ts';
import {
  type PublishChoices,
  type PublishTopic,
  planPublishing,
} from '../../../../../src/client/produce/planPublishing.ts';
import type { RegistryService } from '../../../../../src/client/schemas/registryService.ts';
import { noChoices, readTopicChoices } from '../../../../../src/client/schemas/topicChoices.ts';

export interface TopicState {
  readonly root?: string;
  /** The values of the recent messages. */
  readonly recent?: readonly Buffer[];
  /** The key of each recent message. */
  readonly key?: Buffer;
  /** True if Eddy has published them. */
  readonly isOwn?: boolean;
  onWarning?(text: string): void;
}

/** An error has the text of the command line. */
export async function planEncoders(
  options: PublishChoices,
  topic: string,
  registry: RegistryService | undefined,
  state: TopicState = {},
): Promise<PayloadEncoders> {
  try {
    return (await planPublishing(await createTarget(topic, registry, state), options)).encoders;
  } catch (error) {
    throw error instanceof OptionError ? new UsageError(error.describe(commandLineOptions)) : error;
  }
}

export async function createTarget(
  topic: string,
  registry: RegistryService | undefined,
  { root, recent = [], key, isOwn = false, onWarning = () => {} }: TopicState = {},
): Promise<PublishTopic> {
  const records = recent.map((value, offset) => ({
    topic,
    partition: 0,
    offset,
    key: key ?? null,
    value,
    headers: [],
  }));
  const service = {
    metadata: async () => ({ topics: [] }),
    offsets: async () => [{ partition: 0, low: 0, high: recent.length }],
    listOwnRanges: async () => (isOwn ? [{ partition: 0, start: 0, end: recent.length }] : []),
    async read(_request: unknown, { onRecords }: { onRecords(batch: readonly object[]): void }) {
      onRecords(records);
      return { done: Promise.resolve(), close: async () => {} };
    },
  } as unknown as PublishTopic['service'];
  const choices = root === undefined ? noChoices : await readTopicChoices([root]);
  return { service, topic, registry, choices, folder: root ?? process.cwd(), root, l10n, onWarning };
}
