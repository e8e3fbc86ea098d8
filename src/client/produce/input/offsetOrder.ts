/** Detects an export that lists the newest messages first. It would leave each key with its oldest value. */
import { LineError } from '../../../formats/messages/lineError.ts';
import type { LineMessage } from './messageReader.ts';

export class OffsetOrder {
  readonly #lastOffsets = new Map<number | undefined, number>();
  #firstDescentLine: number | undefined;
  /** True once an offset has not descended. The user may then have arranged the messages. */
  #hasOtherOrder = false;

  add({ line, partition, offset }: LineMessage): void {
    if (offset === undefined || this.#hasOtherOrder) return;
    const last = this.#lastOffsets.get(partition);
    this.#lastOffsets.set(partition, offset);
    if (last === undefined) return;
    if (offset < last) this.#firstDescentLine ??= line;
    else this.#hasOtherOrder = true;
  }

  /** @throws {LineError} if the offsets have descended throughout each partition */
  check(): void {
    if (this.#firstDescentLine === undefined || this.#hasOtherOrder) return;
    throw new LineError(
      this.#firstDescentLine,
      'The offsets descend in each partition, so the oldest value of each key would be published last. Sort the messages by ascending offset. To keep this order, pipe the file into "eddy publish".',
    );
  }
}
