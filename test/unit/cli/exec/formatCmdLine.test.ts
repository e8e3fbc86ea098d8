/** The line that `exec` passes to cmd.exe. Wine's cmd accepts more than the real one, so it cannot check this. */
import assert from 'node:assert/strict';
import { formatCmdLine } from '../../../../src/cli/exec/formatCmdLine.ts';

describe('the command line for cmd.exe', () => {
  for (const [program, expected] of [
    ['mvn', 'mvn'],
    ['./gradlew', '.\\gradlew'],
    ['.\\gradlew', '.\\gradlew'],
    ['../node_modules/.bin/jest', '..\\node_modules\\.bin\\jest'],
    ['C:/Program Files/go/bin/go', '"C:\\Program Files\\go\\bin\\go"'],
    ['jdk=17/mvnw', '"jdk=17\\mvnw"'],
  ] as const) {
    it(`contains ${program} as one name`, () => {
      assert.equal(formatCmdLine(program, ['test']), `${expected} test`);
    });
  }

  it('keeps the slashes of arguments, and quotes them only if necessary', () => {
    const args = ['./...', '/p:a=b', '-Durl=http://a/b', 'a b/c', 'say "a"', 'a&b', ''];
    assert.equal(
      formatCmdLine('./run', args),
      '.\\run ./... /p:a=b -Durl=http://a/b "a b/c" "say ""a""" "a&b" ""',
    );
  });
});
