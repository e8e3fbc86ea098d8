/**
 * Checks that `docs/reference/broker-configs.md` matches the config definitions, and that a config is marked as
 * implemented only if the code reads it. Set `EDDY_REWRITE=1` to regenerate the tables.
 */
import assert from 'node:assert/strict';
import { globSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { ConfigDefinition } from '../../../../../src/cluster/broker/config/configDefinition.ts';
import { brokerConfigs } from '../../../../../src/cluster/broker/config/configDefinitions.ts';
import {
  clientMetricsConfigs,
  groupConfigs,
} from '../../../../../src/cluster/broker/config/groupConfigDefinitions.ts';
import { topicConfigs } from '../../../../../src/cluster/broker/config/topicConfigDefinitions.ts';

const root = join(import.meta.dirname, '../../../../..');
const definitions = join(root, 'src/cluster/broker/config');
const manual = join(root, 'docs/reference/broker-configs.md');

describe('docs/reference/broker-configs.md', () => {
  it('lists the implemented configs and those that are only stored', async () => {
    const before = readFileSync(manual, 'utf8');
    const [intro = ''] = before.split(/^## /m);
    const after = `${intro}${renderImplementedConfigs()}\n${await renderIgnoredConfigs()}`;
    if (process.env.EDDY_REWRITE === '1') writeFileSync(manual, after);
    else assert.equal(before, after, 'run with EDDY_REWRITE=1 to regenerate it');
  });

  it('marks a config as implemented only if the code uses it, directly or as a default or limit', () => {
    const code = globSync(['src/cluster/broker/**/*.ts', 'src/cluster/server/**/*.ts'], { cwd: root })
      .filter((file) => !/configDefinitions?\.ts|ConfigDefinitions\.ts|brokerConfigs/i.test(file))
      .map((file) => readFileSync(join(root, file), 'utf8'))
      .join('\n');
    const readNames = [...code.matchAll(/\bconfigs\.(?:string|number|boolean)\('([^']+)'\)/g)].map(
      ([, name = '']) => name,
    );
    assert.deepEqual(
      readNames.filter((name) => brokerConfigs.get(name)?.implemented !== true),
      [],
    );
    const derivedConfigs = [...topicConfigs.values(), ...groupConfigs.values()];
    const unusedConfigs = [...brokerConfigs.values(), ...derivedConfigs].filter(
      ({ name, implemented }) =>
        implemented === true &&
        !code.includes(`'${name}'`) &&
        !derivedConfigs.some(
          ({ implemented, brokerConfig, limitedBy }) =>
            (brokerConfig === name && implemented === true) ||
            limitedBy?.min === name ||
            limitedBy?.max === name,
        ),
    );
    assert.deepEqual(
      unusedConfigs.map(({ name }) => name),
      [],
    );
  });
});

function renderImplementedConfigs(): string {
  const configs = sortByName(brokerConfigs.values()).filter(({ implemented }) => implemented === true);
  const getMode = ({ dynamic }: (typeof configs)[number]) => dynamic ?? 'read-only';
  const rows = [...new Set(configs.map(getMode))].map((mode) =>
    renderRow(
      mode,
      configs.filter((config) => getMode(config) === mode),
    ),
  );
  return [
    '## Broker configs that have an effect',
    '',
    '| update mode | configs |',
    '|---|---|',
    ...rows,
    '',
  ].join('\n');
}

function renderRow(label: string, configs: readonly ConfigDefinition[]): string {
  return `| ${label} | ${configs.map(({ name }) => `\`${name}\``).join(', ')} |`;
}

async function renderIgnoredConfigs(): Promise<string> {
  const subjects = new Map<string, Iterable<ConfigDefinition>>();
  for (const file of readdirSync(join(definitions, 'brokerConfigs')).sort()) {
    const subject = basename(file, '.ts');
    const module = await import(pathToFileURL(join(definitions, 'brokerConfigs', file)).href);
    subjects.set(
      subject.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`),
      module[subject],
    );
  }
  const defaultsOfTopics = [...topicConfigs.values()].map(({ brokerConfig = '' }) => brokerConfig);
  subjects.set(
    'topic defaults',
    defaultsOfTopics.flatMap((name) => brokerConfigs.get(name) ?? []),
  );
  subjects.set('topic configs', topicConfigs.values());
  subjects.set('group configs', groupConfigs.values());
  subjects.set('client metrics configs', clientMetricsConfigs.values());
  const rows = [...subjects].flatMap(([subject, configs]) => {
    const names = sortByName(configs).filter(({ implemented }) => implemented !== true);
    return names.length === 0 ? [] : [renderRow(subject, names)];
  });
  return ['## Configs that have no effect', '', '| area | configs |', '|---|---|', ...rows, ''].join('\n');
}

function sortByName(configs: Iterable<ConfigDefinition>): readonly ConfigDefinition[] {
  return [...configs].sort((a, b) => (a.name < b.name ? -1 : 1));
}
