/** The topics and groups that the used scene adds to the shop. */
export const used = {
  /** The topics of the two running groups, in alphabetical order. The last one has the largest backlog. */
  accounts: 'ecommerce.account.event.opened.v1',
  refunds: 'ecommerce.refund.event.requested.v1',
  shipments: 'ecommerce.shipment.event.dispatched.v1',
  wideTopic: 'ecommerce.page.event.viewed.v1',
  expiredTopic: 'ecommerce.cart.event.abandoned.v1',
  purgedTopic: 'ecommerce.product.event.listed.v1',
  singleConsumerGroup: 'fulfilment',
  consumerPerTopicGroup: 'notifications',
  /** The group that read `wideTopic`, and stopped three days ago. */
  oldGroup: 'reporting',
  /** The stopped group whose commit is below the start of `purgedTopic`. */
  purgedGroup: 'indexer',
  temporaryGroupPrefix: 'anonymous.',
  /** The stopped groups of the orders that earlier experiments left. No code names them. */
  handNamedGroups: [
    'try1',
    'try2',
    'try-again',
    'test',
    'my-group',
    'debug-orders',
    'old-reader',
    'mina-local',
    'replay',
    'scratch',
  ],
} as const;
