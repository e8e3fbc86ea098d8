/**
 * The contents of the packed clusters, which are the same in every data format. Commit 3accc44 wrote the two
 * `oldest` directories. Commit 16474260 wrote the `registry` directory and the `memory` file, which also have
 * the subject `orders-value`. The fixtures of `releases` have that subject and the topic `payments`.
 */

/** The data format of each release for which `write.ts` has written a fixture in each form. */
export const releases: Readonly<Record<string, number>> = {
  '0.8.0': 1,
  '0.13.0': 1,
  '0.14.0': 1,
  '0.17.0': 1,
  '0.18.0': 2,
};
/** A data directory after a clean shutdown, one after a crash, and the save of a cluster in memory. */
export const storedForms = ['stopped', 'killed', 'memory'] as const;
export type StoredForm = (typeof storedForms)[number];

/** A topic with config overrides and one segment for each round of messages. */
export const orders = {
  name: 'orders',
  configs: { 'retention.ms': '-1', 'segment.ms': '1000', 'max.message.bytes': '700000' },
  rounds: [
    ['order-0', 'order-1', 'order-2', 'order-3'],
    ['order-4', 'order-5', 'order-6'],
    ['order-7', 'order-8', 'order-9'],
  ],
} as const;

/** A compacted topic. The last message of each key remains, and earlier ones have been removed. */
export const accounts = {
  name: 'accounts',
  configs: { 'cleanup.policy': 'compact', 'segment.ms': '1000', 'min.cleanable.dirty.ratio': '0.0' },
  rounds: [['ann=1', 'bob=1', 'ann=2'], ['bob=2', 'cid=1', 'ann=3'], ['cid=2']],
} as const;

/** A topic with one segment for each transaction. A transaction also sends an offset of the group. */
export const payments = {
  name: 'payments',
  configs: { 'retention.ms': '-1', 'segment.ms': '1000' },
  transactionalId: 'cashier',
  transactions: [
    { value: 'paid-0', offset: 1, ending: 'commit' },
    { value: 'declined-1', offset: 2, ending: 'abort' },
    { value: 'paid-2', offset: 3, ending: 'commit' },
    { value: 'declined-3', offset: 4, ending: 'abort' },
  ],
} as const;

/** A subject with a rule. Releases before 0.14.0 stored no rules, so their fixtures lack it. */
export const contract = {
  subject: 'payments-value',
  absentIn: ['0.8.0', '0.13.0'],
  ruleSet: {
    domainRules: [{ name: 'positive', kind: 'CONDITION', mode: 'WRITE', type: 'CEL', expr: 'message > 0' }],
  },
};

export const groupId = 'billing';
/** The offset that the group has committed for the first partition of `orders`. */
export const committed = 7;
