/** The metadata record for a new topic (KIP-631). The records of its partitions follow it. */
import { message, string, struct, uuid } from '../schema.ts';

export const topicRecord = message({
  key: 2,
  name: 'TopicRecord',
  versions: [0, 0],
  flexible: 0,
  struct: struct({ name: string(), topicId: uuid() }),
});
