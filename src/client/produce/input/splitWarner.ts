/** Warns once if an input that seems to be one payload is split into lines. */
import {
  isOneXmlDocument,
  maxExaminedLength,
  type PayloadKind,
} from '../../../formats/messages/input/detectPayloadKind.ts';
import type { LayoutOptions } from './chooseLayout.ts';

const templates: Readonly<Record<PayloadKind, string>> = {
  binary:
    'The input seems to be binary data, but it is split at each line feed. To send it as one message, add --format whole.',
  xml: 'The input seems to be one XML document, but each line is sent as a message. To send it as one message, add --format whole.',
};

export class SplitWarner {
  hasWarned = false;
  readonly #kind: PayloadKind;
  readonly #options: LayoutOptions;
  #start = '';
  #hasSecondLine = false;

  constructor(kind: PayloadKind, options: LayoutOptions) {
    this.#kind = kind;
    this.#options = options;
  }

  check(block: Buffer): void {
    if (this.hasWarned) return;
    // The loss of a final line feed damages binary data, but not XML.
    this.hasWarned = this.#kind === 'binary' ? block.includes('\n') : this.#splitsXml(block);
    if (this.hasWarned) this.#options.onWarning(this.#options.l10n.t(templates[this.#kind]));
  }

  /** Decides at the second line, which the sample of a stream may lack. */
  #splitsXml(block: Buffer): boolean {
    if (this.#hasSecondLine || this.#start.length >= maxExaminedLength) return false;
    this.#start += block.toString('utf8', 0, maxExaminedLength);
    const text = this.#start.trim();
    this.#hasSecondLine = text.includes('\n');
    return this.#hasSecondLine && isOneXmlDocument(text);
  }
}
