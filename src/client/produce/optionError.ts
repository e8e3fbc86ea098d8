/** The error for an option of publishing that cannot be used. */
import { UsageError } from '../../base/errors.ts';
import { englishLocalizer } from '../../base/localizer.ts';
import {
  appendRemedies,
  type OptionName,
  type OptionTable,
  type Remedy,
} from '../../formats/messages/remedy.ts';

export class OptionError extends UsageError {
  readonly code = 'invalidOption';
  readonly option: OptionName;
  readonly remedies: readonly Remedy[];

  /** @param reason English sentences that name no option */
  constructor(option: OptionName, reason: string, ...remedies: readonly Remedy[]) {
    super(reason);
    this.option = option;
    this.remedies = remedies;
  }

  describe(options: OptionTable): string {
    const name = options[this.option]?.name;
    const text = name === undefined ? this.message : `${name}: ${this.message}`;
    return appendRemedies(text, this.remedies, options, englishLocalizer);
  }
}
