/** Parses `--format`, and the other options that have a few choices. */
import { UsageError } from '../../base/errors.ts';

interface WithChoices<Choice> {
  readonly choices: readonly Choice[];
}

/** @throws {UsageError} */
export function parseChoice<Choice>(option: string, text: string, { choices }: WithChoices<Choice>): Choice {
  const choice = choices.find((candidate) => candidate === text);
  if (choice !== undefined) return choice;
  throw new UsageError(`${option} ${text}: expected ${choices.join(' or ')}`);
}
