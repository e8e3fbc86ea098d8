/** The IDs of all rules. The parser of the cluster file needs them, and must not load the rules. */
export const ruleIds: readonly string[] = [
  'skipped-messages',
  'unknown-topic',
  'mixed-subscriptions',
  'stuck-consumer',
  'poll-timeout',
  'commit-off-by-one',
  'never-commits',
  'mixed-partitioners',
  'mixed-formats',
  'producer-per-message',
  'rejected-requests',
  'open-transaction',
];
