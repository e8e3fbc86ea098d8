/** Reports that an open pipe has sent no message yet, so that `publish` does not seem to hang. */
import { printError } from '../common/output.ts';

const delayMs = 2000;

export class WaitingNotice {
  #timer: NodeJS.Timeout | undefined;

  /** The delay starts with the first chunk. The end of the input cancels the notice. */
  async *watch(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    const text =
      'waiting for more input. A table of data, a JSON document or a single value is sent when the input ends.';
    try {
      for await (const chunk of chunks) {
        this.#timer ??= setTimeout(() => printError(text), delayMs);
        yield chunk;
      }
    } finally {
      this.cancel();
    }
  }

  cancel(): void {
    clearTimeout(this.#timer);
  }
}
