/** Detects an export that lists the newest messages first. It would leave each key with its oldest value. */
import { type ParsedMessage, readExportedOffset } from '../../../formats/messages/jsonLines/readJsonLine.ts';
import { LineError } from '../../../formats/messages/lineError.ts';

export class OffsetOrder {
  /** By the partition and the topic from which a message was exported. */
  readonly #lastOffsets = new Map<string, number>();
  #firstDescentLine: number | undefined;
  /** True once an offset has not descended. The user may then have arranged the messages. */
  #hasOtherOrder = false;

  add(parsed: ParsedMessage, line: number): void {
    const offset = this.#hasOtherOrder ? undefined : readExportedOffset(parsed);
    if (offset === undefined) return;
    const source = `${parsed.message.partition} ${parsed.members.get('topic')}`;
    const last = this.#lastOffsets.get(source);
    this.#lastOffsets.set(source, offset);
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
