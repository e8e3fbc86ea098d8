/** The sentences that the editor translates, as they are: the terminal speaks English. */
import type { Localizer } from '../base/localizer.ts';
import { english } from '../naming/sentence.ts';

export const inEnglish: Localizer = {
  t: (template, ...values) => english({ template, values: values.map(String) }),
};
