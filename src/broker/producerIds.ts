/** Producer ids for idempotent producers, drawn from the controller a block at a time. */
import { errorCodes } from '../protocol/errors.ts';
import { allocateProducerIdsApi } from '../protocol/messages/allocateProducerIds.ts';
import type { ControllerChannel } from './controllerLink.ts';
import type { Timers } from './timers.ts';

export interface ProducerIdManagerHost {
  readonly nodeId: number;
  readonly brokerEpoch: number;
  readonly controllerChannel: ControllerChannel;
  readonly timers: Timers;
}

/** How long a client waits for a controller before it is told to come back. */
const allocationTimeoutMs = 10_000;

export class ProducerIdManager {
  readonly #host: ProducerIdManagerHost;
  #nextId = 0;
  #blockEnd = 0;
  #waiting: ((producerId: number | undefined) => void)[] = [];

  constructor(host: ProducerIdManagerHost) {
    this.#host = host;
  }

  /** Gives out an id that no producer of this cluster has; undefined when no controller answers. */
  allocate(done: (producerId: number | undefined) => void): void {
    if (this.#nextId < this.#blockEnd) {
      done(this.#nextId++);
      return;
    }
    this.#waiting.push(done);
    if (this.#waiting.length === 1) this.#requestBlock();
  }

  #requestBlock(): void {
    const { controllerChannel, timers, nodeId, brokerEpoch } = this.#host;
    const body = { brokerId: nodeId, brokerEpoch };
    const deadline = timers.now + allocationTimeoutMs;
    controllerChannel.askUntil(allocateProducerIdsApi, 0, body, deadline, (response) => {
      if (response !== undefined && response.errorCode === errorCodes.NONE) {
        this.#nextId = response.producerIdStart;
        this.#blockEnd = response.producerIdStart + response.producerIdLen;
      }
      const waiting = this.#waiting;
      this.#waiting = [];
      for (const done of waiting) done(this.#nextId < this.#blockEnd ? this.#nextId++ : undefined);
    });
  }
}
