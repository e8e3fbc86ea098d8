/** The topic in which a schema registry stores its data. */
export const schemasTopic = '_schemas';

/** A registry reads only partition 0, and retention would delete its schemas. */
export function describeSchemasTopic(brokerCount: number) {
  return {
    name: schemasTopic,
    partitions: 1,
    replicationFactor: Math.min(3, brokerCount),
    configs: { 'cleanup.policy': 'compact' },
  };
}
