/**
 * Values that earlier versions wrote to VS Code's storage, copied from their workbenches. Only the paths are
 * replaced. Never edit these values: add another version instead.
 */
import { fixture } from '../unit/services/savedClusters/keyStore/support.ts';

const topic = 'ecommerce.order.event.created.v1';
const staging = {
  name: 'staging',
  bootstrapServers: ['127.0.0.1:19330'],
  readOnly: true,
  protocol: 'SASL_SSL',
  mechanism: 'SCRAM-SHA-256',
  username: 'me',
  caFile: fixture('root.pem'),
};

/** `globalState`, by the commit that wrote it. */
export const globalStates = {
  '3accc44': { 'eddy.clusters': [{ id: 'ezJXCjteqM_NEvUILl2SE', ...staging }] },
  '16474260': {
    'eddy.clusters': [{ id: 'c7bbi3atKAwzC57UFU_pY', ...staging, headerUrlencode: false, savedIn: 'vm' }],
  },
};

/** The secret storage for both clusters above. */
export const secrets = {
  'eddy.cluster.ezJXCjteqM_NEvUILl2SE': '{"password":"secret-pw"}',
  'eddy.cluster.c7bbi3atKAwzC57UFU_pY': '{"password":"secret-pw"}',
};

/** `workspaceState` of commit 16474260, while the example runs. */
export const workspaceState = {
  'eddy.cluster.inMemory': {
    ports: [19310, 19311, 19312],
    autoCreateTopics: true,
    defaultPartitions: 3,
    defaultReplicationFactor: 3,
    memoryLimitMebibytes: 1024,
    topics: [],
    oldSaveFile: 'memory/saved',
  },
  'eddy.activities': [
    { kind: 'example', messagesPerSecond: 20 },
    {
      kind: 'practice',
      group: 'eddy-example',
      topic,
      protocol: 'classic',
      consumers: 1,
      messagesPerSecond: 50,
    },
  ],
  'eddy.messages.filters.ecommerce.order.event.created.v1': [
    { name: null, filter: { text: 'order-1', mode: 'text', matchCase: false } },
  ],
  'eddy.panel.page': {
    messages: {
      query: { topic, from: { kind: 'tail' }, partitions: null, uncommitted: false },
      filter: { text: 'order-1', mode: 'text', matchCase: false },
      order: 'time',
      formats: {},
      widths: {},
    },
  },
} as const;
