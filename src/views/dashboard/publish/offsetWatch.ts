/** Detects new messages in a topic without reading them. */
import type { ClusterService } from '../../../client/clusterService.ts';
import { inBackground } from '../../../client/connection/inBackground.ts';

export class OffsetWatch {
  #isPolling = false;
  #lastOffsets = '';

  /** Calls `onChange` if the topic has messages and its offsets have changed. Polls never overlap. */
  async poll(service: ClusterService, topic: string, onChange: () => Promise<void>): Promise<void> {
    if (this.#isPolling) return;
    this.#isPolling = true;
    try {
      // The form already reports a missing or forbidden topic.
      const offsets = await inBackground(() => service.offsets([topic])).catch(() => []);
      const previous = this.#lastOffsets;
      this.#lastOffsets = JSON.stringify(offsets);
      if (this.#lastOffsets !== previous && offsets.some(({ low, high }) => low < high)) await onChange();
    } finally {
      this.#isPolling = false;
    }
  }
}
