/**
 * The metadata record that clears the eligible leader replicas after `min.insync.replicas` changes (KIP-966).
 */
import { message, string, struct } from '../schema.ts';

export const clearElrRecord = message({
  key: 28,
  name: 'ClearElrRecord',
  versions: [0, 0],
  flexible: 0,
  struct: struct({
    // An empty name means all topics.
    topicName: string(),
  }),
});
