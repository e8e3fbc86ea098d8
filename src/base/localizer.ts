/** Puts values into a sentence, in the language of whoever reads it. */

/** `vscode.l10n`, or a stand-in for it. */
export interface Localizer {
  t(message: string, ...values: readonly (string | number | boolean)[]): string;
}
