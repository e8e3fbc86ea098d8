/** A `LiveCluster` whose selected cluster a test can replace. It requires `useFakeClock`. */
import { mock } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { Emitter } from '../../../../../src/base/async/emitter.ts';
import type { Demand } from '../../../../../src/services/clusters/live/demand.ts';
import { LiveCluster } from '../../../../../src/services/clusters/live/liveCluster.ts';
import type { SharedClusterFake } from './scheduler/sharedClusterFake.ts';

export class LiveHarness {
  readonly #selected = new Emitter();
  readonly onDidChange = this.#selected.event;
  readonly onDidChangeStatus = new Emitter().event;
  readonly control = undefined;
  readonly live: LiveCluster;
  current: SharedClusterFake | undefined;
  remote: object | undefined = {};

  constructor(cluster: SharedClusterFake) {
    this.current = cluster;
    this.live = new LiveCluster(this);
  }

  select(cluster: SharedClusterFake | undefined): void {
    this.current = cluster;
    this.#selected.fire();
  }

  /** Opens a view, and returns when its first poll has finished or is waiting for a held response. */
  async show(demand: Demand = {}): Promise<void> {
    this.live.watch(() => demand);
    await nextTurn();
  }
}

export async function advanceSeconds(seconds: number): Promise<void> {
  await nextTurn();
  for (let second = 0; second < seconds; second++) {
    mock.timers.tick(1_000);
    await nextTurn();
  }
}

/** Delays the response to the next call of a method, until the returned function is called. */
export function holdNextResponse<Name extends string>(
  service: Record<NoInfer<Name>, (...args: never[]) => Promise<unknown>>,
  name: Name,
): () => Promise<void> {
  const original = service[name];
  let release: () => void;
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  service[name] = (...args) => {
    service[name] = original;
    return original(...args).finally(() => released);
  };
  return async () => {
    release();
    await nextTurn();
  };
}
