/** Tests that the importer reads, and its command starts, the same project that Compose would. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import {
  formatComposeCommand,
  readCommandFiles,
} from '../../../../../src/services/project/compose/composeCommand.ts';
import { findComposeFiles } from '../../../../../src/services/project/compose/findComposeFiles.ts';
import { loadServices } from '../../../../../src/services/project/compose/loadServices.ts';
import { ProjectFolder } from '../../../../../src/services/project/compose/projectFolder.ts';
import { findRelatedFiles } from '../../../../../src/services/project/compose/relatedFiles.ts';
import { oneBroker, useTemporaryProjects } from './temporaryProject.ts';

const empty = 'services: {}';

describe('the Compose project of an import', () => {
  const createProject = useTemporaryProjects();
  async function load(files: Record<string, string>, first = Object.keys(files)[0] ?? '') {
    const project = new ProjectFolder(createProject(files));
    const paths = await findRelatedFiles(project, join(project.root, first));
    const services = await loadServices(project, paths, new Set());
    const brokers = services.filter(({ name }) => name === 'kafka');
    const command = formatComposeCommand(project, paths, brokers);
    const options = command.replace(/^docker compose (.*) -f \.eddy\S+ up$/, '$1');
    return { services, kafka: brokers[0], command, options };
  }

  for (const [title, files, options] of [
    [
      'takes the first override name, whatever the name of the base file',
      { 'docker-compose.yml': oneBroker, 'compose.override.yaml': empty, 'compose.override.yml': empty },
      '-f docker-compose.yml -f compose.override.yml',
    ],
    [
      'adds no override to a file that Compose does not select by default',
      { 'docker-compose.yaml': oneBroker, 'docker-compose.yml': empty, 'compose.override.yml': empty },
      '-f docker-compose.yaml',
    ],
    [
      'adds the base of an override that defines the broker',
      { 'compose.override.yml': oneBroker, 'compose.yaml': empty },
      '-f compose.yaml -f compose.override.yml',
    ],
    [
      'starts the files that a Makefile starts together, with its name and env file',
      {
        'parts/bus.yml': oneBroker,
        'parts/web.yml': empty,
        'parts/db.yml': empty,
        Makefile: [
          'COMPOSE := docker compose -p shop',
          'WEB ?= parts/web.yml',
          'FILES = -f $(WEB) --file=parts/bus.yml',
          'clean:\n\t$(COMPOSE) $(FILES) -f parts/db.yml down',
          'bus:\n\t$(COMPOSE) -f parts/bus.yml up',
          'all:\n\t@$(COMPOSE) $(FILES) \\\n --env-file local.env up -d',
        ].join('\n'),
      },
      '-p shop --env-file local.env -f parts/web.yml -f parts/bus.yml',
    ],
    [
      'follows a script of package.json',
      { 'bus.yml': oneBroker, 'package.json': '{"scripts":{"dev":"docker-compose -p shop -f bus.yml up"}}' },
      '-p shop -f bus.yml',
    ],
    [
      'ignores a task with an unknown variable, a missing file or a file for tests',
      {
        'bus.yml': oneBroker,
        'e2e.yml': empty,
        Makefile: [
          'LOOP = $(LOOP)$(LOOP)',
          'a:\n\tdocker compose -p $(LOOP) -f bus.yml up',
          'b:\n\tdocker compose -f bus.yml -f missing.yml up',
          'c:\n\tdocker compose -f bus.yml -f e2e.yml up',
        ].join('\n'),
      },
      '-f bus.yml',
    ],
    [
      'follows COMPOSE_FILE in a parent folder, and keeps both env files',
      { 'a/b.yml': oneBroker, 'a/c.yml': empty, 'a/.env': '', '.env': 'COMPOSE_FILE=a/c.yml:a/b.yml' },
      '--env-file a/.env --env-file .env -f a/c.yml -f a/b.yml',
    ],
    [
      'splits COMPOSE_FILE at COMPOSE_PATH_SEPARATOR',
      { 'b.yml': oneBroker, 'c.yml': empty, '.env': 'COMPOSE_PATH_SEPARATOR=,\nCOMPOSE_FILE=b.yml,c.yml' },
      '-f b.yml -f c.yml',
    ],
    [
      "uses the list of a dev container for the container's own file",
      {
        '.devcontainer/kafka.yml': oneBroker,
        'app.yml': empty,
        '.devcontainer/devcontainer.json': '{ // Files\n"dockerComposeFile": ["../app.yml", "kafka.yml",] }',
      },
      '-f app.yml -f .devcontainer/kafka.yml',
    ],
    [
      "activates the broker's profile, and repeats those that --profile would turn off",
      { 'b.yml': `${oneBroker}    profiles: [prod, events]`, '.env': 'COMPOSE_PROFILES=db, web' },
      '--profile db --profile web --profile events -f b.yml',
    ],
    [
      'adds no profile if one of the broker is active',
      { 'b.yml': `${oneBroker}    profiles: [all, events]`, '.env': 'COMPOSE_PROFILES=events' },
      '-f b.yml',
    ],
  ] as const) {
    it(title, async () => assert.equal((await load(files)).options, options));
  }

  it('prefers the variables next to COMPOSE_FILE to those next to the first file', async () => {
    const { kafka } = await load({
      'a/b.yml': `${oneBroker}    ports: ["$OUTER:$INNER"]`,
      'a/.env': 'OUTER=1\nINNER=2',
      '.env': 'COMPOSE_FILE=a/b.yml\nOUTER=3',
    });
    assert.deepEqual(kafka?.ports, [{ published: 3, target: 2 }]);
  });

  it('lets the env file next to the first file use the variables next to COMPOSE_FILE', async () => {
    const { kafka, options } = await load({
      'a/b.yml': `${oneBroker}    ports: ["$INNER:2"]`,
      'a/.env': 'INNER=1$OUTER',
      '.env': 'COMPOSE_FILE=a/b.yml\nOUTER=3',
    });
    assert.equal(options, '--env-file .env --env-file a/.env --env-file .env -f a/b.yml');
    assert.equal(kafka?.ports[0]?.published, 13);
  });

  it('reads the files back from a command', async () => {
    for (const path of ['a b.yml', "it's.yml", "it's $5.yml"])
      assert.deepEqual(readCommandFiles(`#   ${(await load({ [path]: oneBroker })).command}\n`), [path]);
  });

  it('applies !override and !reset', async () => {
    const { kafka, services } = await load({
      'compose.yaml': `${oneBroker}    ports: ["1:1"]
    environment: [A=1, B=2]
    depends_on: [zk, db]
    profiles: [events]
  zk: { image: zookeeper }`,
      'compose.override.yaml': `services:
  zk: !reset null
  kafka:
    ports: !override ["2:2"]
    environment: { A: !reset null, C: "3" }
    depends_on: { zk: !reset null }
    profiles: !reset [ignored]`,
    });
    assert.equal(services.length, 1);
    assert.deepEqual(kafka?.ports, [{ published: 2, target: 2 }]);
    assert.deepEqual(Object.fromEntries(kafka.environment), { B: '2', C: '3' });
    assert.deepEqual([kafka.dependsOn, kafka.profiles], [['db'], []]);
  });

  it('prefers environment to the env_file of a later file, and volumes of the later file', async () => {
    const { kafka } = await load({
      'compose.yaml': `${oneBroker}    environment: { A: base }\n    volumes: ["./data:/data"]`,
      'compose.override.yaml': 'services:\n  kafka: { env_file: a.env, volumes: [/data] }',
      'a.env': 'A=file',
    });
    assert.equal(kafka?.environment.get('A'), 'base');
    assert.deepEqual([kafka.volumes.map(({ type }) => type), kafka.mounts.size], [['anonymous'], 0]);
  });

  it('keeps the values of .env out of the literal environment', async () => {
    const { kafka } = await load({
      'compose.yaml': `${oneBroker}    environment: [PASSWORD=demo, USER=$NAME]`,
      '.env': 'NAME=private',
    });
    assert.deepEqual([...(kafka?.literalEnvironment.values() ?? [])], ['demo', '\uFFFD']);
  });

  it('uses the env_file of an include, and expands port ranges', async () => {
    const { kafka } = await load({
      'compose.yaml': 'include: [{ path: a/b.yml, env_file: ports.env }]',
      'a/b.yml': `${oneBroker}    ports: ["[::1]:$RANGE:1-2/tcp"]`,
      'ports.env': 'RANGE=7-8',
    });
    assert.deepEqual(kafka?.ports, [
      { published: 7, target: 1, hostIp: '::1' },
      { published: 8, target: 2, hostIp: '::1' },
    ]);
  });

  it('finds files by content, with development first and production last', async () => {
    const names = ['stack.dev.yml', 'a.yml', 'docker/compose.yaml', 'compose.e2e.yml', 'compose.a.prod.yml'];
    const root = createProject({
      ...Object.fromEntries(names.map((name) => [name, oneBroker])),
      'application.yml': 'kafka: { topic: [',
    });
    assert.deepEqual(await findComposeFiles(root), names);
  });

  it('lists a project once, however many of its files have the broker', async () => {
    const root = createProject({
      'compose.yaml': 'include: [infra/kafka.yml]',
      'compose.override.yaml': oneBroker,
      'infra/kafka.yml': oneBroker,
    });
    assert.deepEqual(await findComposeFiles(root), ['compose.yaml']);
  });

  it('prefers the files of COMPOSE_FILE', async () => {
    const root = createProject({
      'compose.yml': oneBroker,
      'a/b.yml': oneBroker,
      '.env': 'COMPOSE_FILE=a/b.yml',
    });
    assert.deepEqual(await findComposeFiles(root), ['a/b.yml', 'compose.yml']);
  });
});
