/** Tests the output of `npm start`: one line per step, and the full output of a step that fails. */
import assert from 'node:assert/strict';
import { runQuietly } from '../../scripts/runQuietly.ts';
import { runStep } from '../../scripts/runStep.ts';

class RecordedOutput {
  readonly isTTY: boolean;
  text = '';

  constructor(isTTY: boolean) {
    this.isTTY = isTTY;
  }

  write(text: string): void {
    this.text += text;
  }
}

async function download(showProgress: (text: string) => void): Promise<string> {
  showProgress('1 MB');
  showProgress('2 MB');
  return 'result';
}

describe('the steps of npm start', () => {
  it('prints a step and its progress on one line, without control characters in a pipe', async () => {
    const output = new RecordedOutput(false);
    assert.equal(await runStep('Downloading', download, output), 'result');
    assert.match(output.text, /^Downloading\.\.\. 1 MB 2 MB done \([\d.]+ s\)\n$/);
  });

  it('replaces the progress in a terminal', async () => {
    const output = new RecordedOutput(true);
    await runStep('Downloading', download, output);
    assert.match(output.text.split('\r\x1b[K').at(-1) ?? '', /^Downloading\.\.\. done \([\d.]+ s\)\n$/);
  });

  it('reports the exit code and both output streams of a program that fails', async () => {
    const output = new RecordedOutput(false);
    const script = 'console.log(6 * 7); console.error(7 * 8); process.exitCode = 3';
    const step = runStep('Building', () => runQuietly(process.execPath, ['-e', script], {}), output);
    await assert.rejects(step, /exit code 3:\n(?=.*42)(?=.*56)/s);
    assert.equal(output.text, 'Building... failed\n');
  });
});
