/** Removes the names that a test makes invalid on purpose, so that they do not fail the build. */
import { isTestPath } from '../../../base/files/projectPaths.ts';
import { validateTopicName } from '../../../formats/naming/validity.ts';
import type { NameOccurrence } from '../../scan/recogniserResult.ts';
import type { FileFindings } from './findNamesInFile.ts';

/** Assertions and exceptions that show that a test expects a rejection. */
const expectedFailure =
  /assert\w*(?:Throw|Raise|Fails|Exception)|(?:to|should)\.?Throw|\.(?:throws|rejects|raises|Error\(t\b)|expectException|raise_error|InvalidTopic|INVALID_TOPIC/i;
/** The maximum distance between a name and such an assertion, in UTF-16 code units. About five lines. */
const maxDistance = 300;

export function withoutInvalidTestInputs(path: string, text: string, findings: FileFindings): FileFindings {
  const { names, uses } = findings;
  // Only programs have `uses`.
  if (uses === undefined || !isTestPath(path)) return findings;
  const inputs = new Set(names.filter((name) => isInvalidOnPurpose(name, text)).map(({ name }) => name));
  return {
    ...findings,
    names: names.filter(({ name }) => !inputs.has(name)),
    uses: uses.filter(({ name }) => !inputs.has(name)),
  };
}

/**
 * A test that passes an invalid name to the project's own code checks a validation, or never reaches Kafka.
 * An invalid name in a direct call of a Kafka library is a mistake, unless the test expects a failure.
 */
function isInvalidOnPurpose({ name, start, end, through }: NameOccurrence, text: string): boolean {
  if (validateTopicName(name) === undefined) return false;
  if (through !== undefined && !isTestPath(through.path)) return true;
  return expectedFailure.test(text.slice(Math.max(0, start - maxDistance), end + maxDistance));
}
