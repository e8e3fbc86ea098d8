/** Runs the commands of the packed npm package with Node.js for Windows. */
import assert from 'node:assert/strict';
import { cleanUp } from '../conformance/support.ts';
import { cliPath, createFolder, runEddy, runNode, startBroker, startNode } from './windows.ts';

/** Encodes a text as `>` does in Windows PowerShell. */
const asPowerShellFile = (text: string) => Buffer.from(`\uFEFF${text.replaceAll('\n', '\r\n')}`, 'utf16le');

const kafkaFile = `PRODUCER
topic: orders
{"city": "서울", "id": "{{string.uuid}}"}
###
CONSUMER
topic: orders
-- @expect: value.city == "서울"
`;
const listener = `import org.springframework.kafka.annotation.KafkaListener;
class Orders { @KafkaListener(topics = "orders.v1") void on(String order) {} }
`;

async function readValues(folder: string, servers: string): Promise<readonly string[]> {
  const output = await runEddy(folder, 'read', servers, 'orders', '--format', 'json');
  return output
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line).value);
}

describe('the command line on Windows', () => {
  const { defer } = cleanUp();

  it('publishes files and standard input, and reads the messages', async () => {
    // The large message needs several reads of the socket.
    const large = '가'.repeat(300_000);
    const folder = createFolder({ '주문 목록.txt': asPowerShellFile('서울\n부산\n') });
    const { servers, kill } = await startBroker(folder, '--topic', 'orders:1');
    defer(kill);
    await runEddy(folder, 'publish', servers, 'orders', '주문 목록.txt');
    await runNode(folder, [cliPath, 'publish', servers, 'orders'], `${large}\r\n`);
    assert.deepEqual(await readValues(folder, servers), ['서울', '부산', large]);
  });

  it('restores the messages of a data directory after a kill', async () => {
    const folder = createFolder({ 'orders.txt': 'first\nsecond\n' });
    const options = ['--data-dir', '저장 폴더\\data', '--topic', 'orders:1'];
    const killed = await startBroker(folder, ...options);
    defer(killed.kill);
    await runEddy(folder, 'publish', killed.servers, 'orders', 'orders.txt');
    await killed.kill();
    const { servers, kill } = await startBroker(folder, ...options);
    defer(kill);
    assert.deepEqual(await readValues(folder, servers), ['first', 'second']);
  });

  it('runs the .kafka files of a folder with a cluster file, all in UTF-16', async () => {
    const folder = createFolder({
      '.eddy/cluster.json': asPowerShellFile('{ "brokers": 1, "topics": { "orders": {} } }\n'),
      '테스트 파일/주문.kafka': asPowerShellFile(kafkaFile),
    });
    assert.match(await runEddy(folder, 'run', '테스트 파일'), /^1 passed$/m);
  });

  it('lints a folder, and reports paths with forward slashes', async () => {
    const folder = createFolder({
      '.gitignore': 'build/\r\n',
      'build/Ignored.java': listener,
      '소스 코드/Orders.java': listener,
    });
    const output = await runEddy(folder, 'lint', '--all', '--fail-on', 'error', '.');
    assert.match(output, /소스 코드\/Orders\.java[\s\S]*orders\.v1/);
    assert.doesNotMatch(output, /Ignored/);
  });

  it('runs a batch file with a temporary cluster, and returns its exit code', async () => {
    const folder = createFolder({ 'my test.cmd': '@echo %1 %KAFKA_BOOTSTRAP_SERVERS%\r\n@exit 7\r\n' });
    const { code, stdout } = await startNode(folder, [cliPath, 'exec', '--', '.\\my test.cmd', 'a b']).exited;
    assert.match(stdout, /^"a b" 127\.0\.0\.1:\d+/);
    assert.equal(code, 7);
  });

  it('runs a wrapper script whose path has slashes, without --', async () => {
    const folder = createFolder({ 'tools/gradlew.bat': '@echo %*\r\n' });
    const output = await runEddy(folder, 'exec', '--brokers', '1', './tools/gradlew', './...', '--help');
    assert.equal(output, './... --help\r\n');
  });

  it('writes the code cache once, and uses it for the next start', async () => {
    const folder = createFolder({
      'start.cjs': `const fs = require('node:fs');
        for (let start = 0; start < 2; start++) {
          const env = { ...process.env, LOCALAPPDATA: process.cwd(), NODE_DISABLE_COMPILE_CACHE: '' };
          require('node:child_process').execFileSync(process.execPath, [process.argv[2], '--help'], { env });
          const [file] = fs.readdirSync('eddy/cache/code');
          console.log(file, fs.statSync('eddy/cache/code/' + file).mtimeMs);
        }`,
    });
    assert.match(await runNode(folder, ['start.cjs', cliPath]), /^(help-.+\n)\1$/);
  });
});
