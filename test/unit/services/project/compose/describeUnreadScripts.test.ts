/** Tests the offer of `eddy init` if the import cannot follow a script that creates topics. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { emptyModel } from '../../../../../src/analysis/workspace/model/workspaceModel.ts';
import { initFolder } from '../../../../../src/cli/init/initCommand.ts';
import { parseClusterFile } from '../../../../../src/services/project/parseClusterFile.ts';
import { oneBroker, useTemporaryProjects } from './temporaryProject.ts';

type Files = Readonly<Record<string, string>>;

const create = (topic: string): string =>
  `kafka-topics.sh --bootstrap-server kafka:9092 \\\n  --create --if-not-exists --topic ${topic} --partitions 6\n`;
const createInLoop = `while read name; do\n${create('$name')}done < /ops/names.txt`;

function createFiles(command: string, script: string, volume = './ops:/ops'): Files {
  const setup = { image: 'apache/kafka:4.0.0', volumes: [volume], command: ['sh', '-c', command] };
  return { 'compose.yaml': `${oneBroker}  setup: ${JSON.stringify(setup)}\n`, 'ops/topics.sh': script };
}

const piped = createFiles('cat /ops/topics.sh | sh', create('loans'));

describe('the offer of topics after a script that the import cannot follow', () => {
  const createProject = useTemporaryProjects();

  async function init(files: Files, args: readonly string[], reply?: string) {
    const root = createProject(files);
    const place = { root, file: join(root, 'app.js'), path: 'app.js', pathInService: 'app.js', line: 0 };
    const reference = { ...place, name: 'loans', act: 'reads', service: 'app', serviceFolder: '.' } as const;
    const screen = new PassThrough({ encoding: 'utf8' });
    const notes: string[] = [];
    const output = await initFolder(root, args, {
      code: { read: async () => ({ ...emptyModel, references: [reference] }) },
      note: (text) => notes.push(text),
      terminal: reply === undefined ? undefined : { input: new PassThrough().end(reply), output: screen },
    });
    const text = readFileSync(join(root, '.eddy/cluster.json'), 'utf8');
    const topics = parseClusterFile(text).content?.topics;
    return { output, notes, text, topics, screen: String(screen.read()) };
  }

  const unreadCases: Readonly<Record<string, Files>> = {
    'is piped to a shell': piped,
    'is redirected': createFiles("tr -d '\\r' < /ops/topics.sh > /tmp/a; sh /tmp/a", create('loans')),
    'has another name in the container': createFiles('sh < /run', create('loans'), './ops/topics.sh:/run'),
    'is relative to the working folder': createFiles('cd /ops && ./topics.sh', create('loans')),
    'matches a wildcard': createFiles('cat /ops/*.sh | sh', create('loans')),
    'reads the names from a file': createFiles('/ops/topics.sh', createInLoop),
    'uses eval': createFiles('/ops/topics.sh', 'eval "kafka-topics --create --topic loans"'),
    'uses rpk': createFiles('sh < /ops/topics.sh', 'rpk topic create loans -p 6'),
    'has the tool in a variable': createFiles('sh < /ops/topics.sh', '$TOOL --topic loans --create'),
    'follows a readable command': createFiles(`${create('fees')}sh < /ops/topics.sh`, create('loans')),
    'is called by another unread script': {
      ...createFiles('sh < /ops/main.sh', create('loans')),
      'ops/main.sh': 'sh /ops/topics.sh',
    },
    'is copied by a Dockerfile': {
      'compose.yaml': `${oneBroker}  setup: { build: ops }\n`,
      'ops/Dockerfile': 'FROM apache/kafka\nCOPY topics.sh /\nCMD sh < /topics.sh',
      'ops/topics.sh': create('loans'),
    },
    'is run by the image': {
      'compose.yaml':
        'services:\n  kafka: { image: bitnami/kafka, volumes: ["./ops:/docker-entrypoint-initdb.d"] }',
      'ops/topics.sh': create('loans'),
    },
  };
  for (const [title, files] of Object.entries(unreadCases)) {
    it(`names a script that ${title}`, async () => {
      const { notes } = await init(files, ['--add-topics']);
      assert.match(notes.join('\n'), /^Eddy could not read all topics created by ops\/topics\.sh\. /);
    });
  }

  it('names the service if the script is in the Compose file', async () => {
    const { notes } = await init(createFiles(createInLoop.replaceAll('$', '$$$$'), ''), ['--add-topics']);
    assert.match(notes.join('\n'), /created by the service "setup"\. /);
  });

  const silentCases: Readonly<Record<string, Files>> = {
    'was followed': createFiles('chmod +x /ops/topics.sh; /ops/topics.sh', create('fees')),
    'only lists topics': createFiles('sh < /ops/topics.sh', 'kafka-topics --list'),
    'creates topics only in a comment': createFiles('sh < /ops/topics.sh', '# rpk topic create loans'),
    'is mounted, but not used': createFiles('sh /ops/list-topics.sh', create('loans')),
  };
  for (const [title, files] of Object.entries(silentCases)) {
    it(`does not name a script that ${title}`, async () => {
      const { notes, screen, topics } = await init(files, [], '\n');
      assert.deepEqual([notes, topics?.loans], [[], {}]);
      assert.match(
        screen,
        /^Your code uses topics that the Compose file does not create: loans\.\n.* 1 for loans\.\n.*\[Y\/n\]/,
      );
    });
  }

  it('changes neither the file nor the standard output of --add-topics', async () => {
    const warned = await init(piped, ['--add-topics']);
    const silent = await init({ ...piped, 'ops/topics.sh': '' }, ['--add-topics']);
    assert.deepEqual([warned.output, warned.text], [silent.output, silent.text]);
    assert.deepEqual(warned.topics, { loans: {} });
  });

  it('names the script before the flag if there is no terminal', async () => {
    const { output } = await init(piped, []);
    assert.match(output, /ops\/topics\.sh.*eddy init --add-topics/s);
    assert.doesNotMatch(output, /does not create/);
  });

  it('names the script before the prompt, which defaults to No', async () => {
    const { screen, topics } = await init(piped, [], '\n');
    assert.match(screen, /ops\/topics\.sh.*\[y\/N\]/s);
    assert.doesNotMatch(screen, /does not create/);
    assert.equal(topics, undefined);
    assert.deepEqual((await init(piped, [], 'y\n')).topics, { loans: {} });
  });
});
