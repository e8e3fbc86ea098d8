/**
 * The requests of one connection that are under way. Their answers may come in any order, and go out in that
 * in which the requests began. Knows nothing of what they ask.
 */

/** One request under way. */
export interface Turn {
  readonly bytes: number;
  /** Whether another that may share can begin before this one is answered. */
  mayShare: boolean;
  /** Gives up what it waits for, without an answer. */
  forget: (() => void) | undefined;
  /** Undefined until it is answered; empty where the client expects none. */
  answer: readonly Buffer[] | undefined;
}

/**
 * So many bytes of requests may wait together for their replicas: what they carry is held twice until then.
 */
const mostSharedBytes = 1024 * 1024;

export class Turns {
  readonly #write: (parts: readonly Buffer[]) => void;
  readonly #underWay: Turn[] = [];
  #bytes = 0;

  constructor(write: (parts: readonly Buffer[]) => void) {
    this.#write = write;
  }

  mayBegin(mayShare: boolean): boolean {
    const last = this.#underWay.at(-1);
    return last === undefined || (mayShare && last.mayShare && this.#bytes < mostSharedBytes);
  }

  begin(bytes: number): Turn {
    const turn: Turn = { bytes, mayShare: false, forget: undefined, answer: undefined };
    this.#underWay.push(turn);
    this.#bytes += bytes;
    return turn;
  }

  answer(turn: Turn, parts: readonly Buffer[]): void {
    turn.answer = parts;
    for (let first = this.#underWay[0]; first?.answer !== undefined; first = this.#underWay[0]) {
      this.#underWay.shift();
      this.#bytes -= first.bytes;
      if (first.answer.length > 0) this.#write(first.answer);
    }
  }

  /** The client is gone. */
  forget(): void {
    for (const turn of this.#underWay.splice(0)) turn.forget?.();
    this.#bytes = 0;
  }
}
