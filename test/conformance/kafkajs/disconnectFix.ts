/**
 * Works around an endless loop in KafkaJS 2.2.4. When the list of brokers changes, a consumer stops its
 * fetchers and creates new ones. If it disconnects in between, nothing stops the new fetchers. They spin on
 * resolved promises and block the event loop, so even mocha's timeout never fires.
 */
import { createRequire } from 'node:module';

interface Runner {
  readonly running: boolean;
  readonly fetchManager: { stop(): Promise<void> };
  fetch(nodeId: string): Promise<unknown>;
}

const { prototype }: { prototype: Runner } = createRequire(import.meta.url)('kafkajs/src/consumer/runner.js');
const { fetch } = prototype;

prototype.fetch = function (this: Runner, nodeId) {
  if (!this.running) void this.fetchManager.stop();
  return fetch.call(this, nodeId);
};
