/** Allocates IDs for idempotent producers. The IDs are requested from the controller in blocks. */
import { errorCodes } from '../../formats/protocol/errors.ts';
import { allocateProducerIdsApi } from '../../formats/protocol/messages/allocateProducerIds.ts';
import type { ControllerChannel } from './controllerChannel.ts';
import type { Timers } from './timers.ts';

export interface ProducerIdManagerHost {
  readonly nodeId: number;
  readonly brokerEpoch: number;
  readonly controllerChannel: ControllerChannel;
  readonly timers: Timers;
}

/** How long a client waits for the controller before it gets a retriable error. */
const allocationTimeoutMs = 10_000;

export class ProducerIdManager {
  readonly #host: ProducerIdManagerHost;
  #nextId = 0;
  #blockEnd = 0;
  #waiters: ((producerId: number | undefined) => void)[] = [];

  constructor(host: ProducerIdManagerHost) {
    this.#host = host;
  }

  /** Passes a cluster-wide unique ID to `done`, or undefined if no controller responds. */
  allocate(done: (producerId: number | undefined) => void): void {
    if (this.#nextId < this.#blockEnd) {
      done(this.#nextId++);
      return;
    }
    this.#waiters.push(done);
    if (this.#waiters.length === 1) this.#requestBlock();
  }

  #requestBlock(): void {
    const { controllerChannel, timers, nodeId, brokerEpoch } = this.#host;
    const body = { brokerId: nodeId, brokerEpoch };
    const deadline = timers.now + allocationTimeoutMs;
    controllerChannel.sendWithRetries(allocateProducerIdsApi, 0, body, deadline, (response) => {
      if (response !== undefined && response.errorCode === errorCodes.NONE) {
        this.#nextId = response.producerIdStart;
        this.#blockEnd = response.producerIdStart + response.producerIdLen;
      }
      const waiters = this.#waiters;
      this.#waiters = [];
      for (const done of waiters) done(this.#nextId < this.#blockEnd ? this.#nextId++ : undefined);
    });
  }
}
