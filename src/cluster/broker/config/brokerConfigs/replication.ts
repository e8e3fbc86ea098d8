/** Broker configs for replication. */
import { type ConfigDefinition, config } from '../configDefinition.ts';

export const replication: readonly ConfigDefinition[] = [
  config('num.replica.fetchers', 'INT', '1', 'Number of fetcher threads per source broker.', {
    dynamic: 'cluster-wide',
    min: 1,
    isThreadCount: true,
  }),
  config('replica.fetch.backoff.ms', 'INT', '1000', 'How long a follower waits after a failed fetch.'),
  config(
    'replica.fetch.max.bytes',
    'INT',
    '1048576',
    'Maximum number of bytes that a follower fetches per partition in one request.',
    { implemented: true },
  ),
  config('replica.fetch.min.bytes', 'INT', '1', "Number of bytes that a follower's fetch request waits for."),
  config(
    'replica.fetch.response.max.bytes',
    'INT',
    '10485760',
    'Maximum number of bytes in a fetch response to a follower.',
    { implemented: true },
  ),
  config(
    'replica.fetch.wait.max.ms',
    'INT',
    '500',
    'How long a fetch request of a follower waits for new messages.',
    { implemented: true },
  ),
  config(
    'replica.high.watermark.checkpoint.interval.ms',
    'LONG',
    '5000',
    'Interval at which the broker checkpoints the high watermarks to disk.',
  ),
  config(
    'replica.lag.time.max.ms',
    'LONG',
    '30000',
    'How long a follower can lag behind the leader before it is removed from the ISR.',
    { implemented: true },
  ),
  config(
    'replica.selector.class',
    'STRING',
    null,
    'Class that decides which replica a consumer reads from. By default, consumers read from the leader.',
  ),
  config(
    'replica.socket.receive.buffer.bytes',
    'INT',
    '65536',
    "Size of the receive buffer of a follower's connection.",
  ),
  config('replica.socket.timeout.ms', 'INT', '30000', "Socket timeout of a follower's requests."),
];
