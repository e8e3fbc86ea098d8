/** Broker configs for listeners, connections and request threads. */
import { type ConfigDefinition, config } from '../configDefinition.ts';

export const network: readonly ConfigDefinition[] = [
  config(
    'advertised.listeners',
    'LIST',
    null,
    'Addresses that the broker advertises to clients. Defaults to the value of listeners.',
    { implemented: true },
  ),
  config('background.threads', 'INT', '10', 'Threads for background work such as deleting files.', {
    dynamic: 'cluster-wide',
    min: 1,
    isThreadCount: true,
  }),
  config(
    'connection.failed.authentication.delay.ms',
    'INT',
    '100',
    'How long the broker waits before it closes a connection after failed authentication.',
    { implemented: true },
  ),
  config('connections.max.idle.ms', 'LONG', '600000', 'Time after which idle connections are closed.', {
    implemented: true,
  }),
  config(
    'early.start.listeners',
    'LIST',
    null,
    'Listeners that accept connections before the authorizer is ready.',
  ),
  config('fetch.max.bytes', 'INT', '57671680', 'Maximum number of bytes in a fetch response.', {
    implemented: true,
  }),
  config(
    'inter.broker.listener.name',
    'STRING',
    null,
    'Name of the listener for communication between brokers.',
  ),
  config(
    'listener.security.protocol.map',
    'STRING',
    'SASL_SSL:SASL_SSL,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT',
    'Security protocol of each listener, as "name:protocol".',
    { dynamic: 'per-broker' },
  ),
  config(
    'listeners',
    'LIST',
    'PLAINTEXT://:9092',
    'Addresses that the node listens on, as "name://host:port".',
    { dynamic: 'per-broker' },
  ),
  config(
    'max.connection.creation.rate',
    'INT',
    '2147483647',
    'Maximum number of new connections per second on this broker.',
    { dynamic: 'cluster-wide', min: 0 },
  ),
  config('max.connections', 'INT', '2147483647', 'Maximum number of connections of this broker.', {
    dynamic: 'cluster-wide',
    min: 0,
  }),
  config(
    'max.connections.per.ip',
    'INT',
    '2147483647',
    'Maximum number of connections from one IP address.',
    { dynamic: 'cluster-wide', min: 0 },
  ),
  config(
    'max.connections.per.ip.overrides',
    'STRING',
    '',
    'Connection limits for specific addresses, as "host:number".',
    { dynamic: 'cluster-wide' },
  ),
  config(
    'max.incremental.fetch.session.cache.slots',
    'INT',
    '1000',
    'Maximum number of fetch sessions that the broker caches.',
    { implemented: true },
  ),
  config('num.io.threads', 'INT', '8', 'Threads that process requests.', {
    dynamic: 'cluster-wide',
    min: 1,
    isThreadCount: true,
  }),
  config(
    'num.network.threads',
    'INT',
    '3',
    'Threads that read requests and send responses, for each listener.',
    { dynamic: 'cluster-wide', min: 1, isThreadCount: true },
  ),
  config(
    'queued.max.request.bytes',
    'LONG',
    '-1',
    'Total size of queued requests above which the broker stops reading. -1: no limit.',
  ),
  config(
    'queued.max.requests',
    'INT',
    '500',
    'Number of queued requests above which the broker stops reading.',
  ),
  config('request.timeout.ms', 'INT', '30000', 'How long this node waits for a response from another node.'),
  config(
    'socket.connection.setup.timeout.max.ms',
    'LONG',
    '30000',
    'Maximum timeout for connecting to another node, after repeated failures.',
  ),
  config(
    'socket.connection.setup.timeout.ms',
    'LONG',
    '10000',
    'Initial timeout for connecting to another node.',
  ),
  config(
    'socket.listen.backlog.size',
    'INT',
    '50',
    'Maximum number of connections that wait to be accepted.',
  ),
  config(
    'socket.receive.buffer.bytes',
    'INT',
    '102400',
    "Size of the socket's receive buffer. -1: the system's default.",
  ),
  config('socket.request.max.bytes', 'INT', '104857600', 'Maximum size of a request, in bytes.', {
    implemented: true,
    min: 1,
  }),
  config(
    'socket.send.buffer.bytes',
    'INT',
    '102400',
    "Size of the socket's send buffer. -1: the system's default.",
  ),
];
