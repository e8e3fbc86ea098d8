/**
 * The metadata record that sets a feature level (KIP-584). A log starts with the record for
 * `metadata.version`.
 */
import { int16, message, string, struct } from '../schema.ts';

export const featureLevelRecord = message({
  key: 12,
  name: 'FeatureLevelRecord',
  versions: [0, 0],
  flexible: 0,
  struct: struct({
    name: string(),
    // 0 means that the feature is disabled.
    featureLevel: int16(),
  }),
});
