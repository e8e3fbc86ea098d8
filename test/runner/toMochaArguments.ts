/** Passes any number of test files to mocha. Windows limits a command line to 32,767 characters. */
import { writeFileSync } from 'node:fs';

/**
 * Writes the list to `configFile`, whose name must end with `.json`, and returns the arguments of Node.
 * Mocha still reads its options from package.json.
 */
export function toMochaArguments(files: readonly string[], configFile: string): readonly string[] {
  writeFileSync(configFile, JSON.stringify({ spec: files }));
  return ['node_modules/mocha/bin/mocha.js', '--config', configFile];
}
