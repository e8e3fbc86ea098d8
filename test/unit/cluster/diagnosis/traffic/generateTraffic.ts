/** Generates a consumer's behaviour, its traffic and sometimes one failure from a seed. */
import { seededRandom } from '../../../../simulation/seededRandom.ts';

export interface ConsumerSettings {
  readonly commits: 'message' | 'batch' | 'timer';
  /**
   * - `pollLoop`: one thread fetches, handles the partitions in turn and commits, like the Java client.
   * - `inTurn`: one thread handles the messages. Fetches and timers run in the background.
   * - `parallel`: the same, with one thread per partition.
   */
  readonly threading: 'pollLoop' | 'inTurn' | 'parallel';
  readonly handlerMs: number;
  readonly maxBatchSize: number;
  readonly commitIntervalMs: number;
  readonly pollTimeoutMs?: number | undefined;
}

export interface Traffic {
  readonly consumer: ConsumerSettings;
  /** The partitions of the messages that arrive in each second. */
  readonly arrivals: readonly (readonly number[])[];
  /** `index` counts the messages of all partitions. */
  readonly failure?: { readonly type: 'hang' | 'crash'; readonly index: number } | undefined;
  /** The time after which a hung consumer without a poll timeout is replaced. */
  readonly takeoverMs?: number | undefined;
}

export const partitionCount = 3;
const trafficSeconds = 240;

export function generateTraffic(seed: number): Traffic {
  const random = seededRandom(seed);
  const pick = <Item>(...items: Item[]): Item => items[Math.floor(random() * items.length)] as Item;
  const threading = pick<ConsumerSettings['threading']>('pollLoop', 'inTurn', 'parallel');
  const handlerMs = pick(1, 20, 150, 250, 400, 1_000, 3_000, 8_000, 30_000);
  const pollTimeoutMs = threading === 'pollLoop' ? pick(50_000, 300_000) : undefined;
  // A working consumer finishes each batch within its poll interval.
  const maxBatchSize = Math.min(pick(100, 500), Math.floor((0.8 * (pollTimeoutMs ?? 300_000)) / handlerMs));
  const commits = pick<ConsumerSettings['commits']>('message', 'batch', 'timer');
  const commitIntervalMs = pick(1_000, 5_000);
  const arrivals: number[][] = [];
  const pause = (seconds: number) => arrivals.push(...Array.from({ length: seconds }, () => []));
  while (arrivals.length < trafficSeconds) {
    const onlyPartition = pick(undefined, undefined, 0, 1);
    const send = (length: number) =>
      arrivals.push(Array.from({ length }, () => onlyPartition ?? Math.floor(random() * partitionCount)));
    if (random() < 0.6) send(pick(1, 1, 9, 80, 450, 1_200));
    else {
      const [size, gapSeconds] = [pick(1, 1, 5), pick(0, 0, 3)];
      for (let remaining = pick(5, 40); remaining > 0; remaining--) {
        send(size);
        pause(gapSeconds);
      }
    }
    pause(pick(0, 3, 20, 90));
  }
  const type = pick<'hang' | 'crash' | undefined>(undefined, undefined, 'hang', 'hang', 'crash');
  const reachableCount = Math.min(arrivals.flat().length, (1_000 * trafficSeconds) / handlerMs);
  return {
    consumer: { commits, threading, handlerMs, maxBatchSize, commitIntervalMs, pollTimeoutMs },
    arrivals,
    failure: type && { type, index: Math.floor(random() ** 2 * reachableCount) },
    takeoverMs: pick(undefined, 200_000),
  };
}
