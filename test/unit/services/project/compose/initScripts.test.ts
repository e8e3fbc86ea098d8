/** Tests how the importer finds topics in the commands and mounted scripts of init containers. */
import assert from 'node:assert/strict';
import { configRules } from '../../../../../src/cluster/server/configRules.ts';
import { importCompose } from '../../../../../src/services/project/compose/importCompose.ts';
import { oneBroker, useTemporaryProjects } from './temporaryProject.ts';

describe('the import of init containers', () => {
  const createProject = useTemporaryProjects();
  const importInit = (attributes: string, files: Record<string, string> = {}) => {
    const text = `${oneBroker}  init:\n    image: apache/kafka\n${attributes.replaceAll(/^/gm, '    ')}`;
    return importCompose(createProject({ 'compose.yaml': text, ...files }), ['compose.yaml'], configRules);
  };
  const importScript = (script: string) =>
    importInit('volumes: ["./scripts:/s:ro"]\ncommand: bash /s/init.sh x y\nenvironment: { STAGE: dev }', {
      'scripts/init.sh': script,
    });

  const create = 'kafka-topics.sh --create --if-not-exists --topic';
  for (const [title, script, names] of [
    ['nested loops', `for a in a b; do for n in 1 2\ndo ${create} $a-$n; done; done`, 'a-1 a-2 b-1 b-2'],
    [
      'an array',
      `T=(\n "$STAGE.a" # first\n b\n)\nT+=(c)\nfor t in "\${T[@]}"; do ${create} "$t"; done`,
      'dev.a b c',
    ],
    ['a list in a string', `export T="a b"\nfor t in $T; do ${create}=$t; done`, 'a b'],
    ['a function', `make() {\n local name=$1\n ${create} "$name"\n}\nmake a\nmake "$2"`, 'a y'],
    [
      'a tool in a variable',
      'K="/bin/kafka-topics --create --if-not-exists"\n$K \\\n --topic a > /dev/null 2>&1 && echo ok',
      'a',
    ],
    ['conditions', `until nc -z kafka 9092; do sleep 1; done\nif ! ${create} a; then exit 1; fi`, 'a'],
    ['comments and printed text', `# ${create} b\necho "$(date "+%s") it's" ${create} c\n${create} a`, 'a'],
    ['a here-document', `cat <<EOF\nit's ${create} b\nEOF\n${create} a`, 'a'],
    ['rpk', 'rpk topic create a b --if-not-exists -p 2 -X brokers=kafka:9092 --brokers kafka:9092', 'a b'],
    ['arguments that are piped to xargs', 'echo "$@" | xargs -r rpk topic create', 'x y'],
  ] as const) {
    it(`reads a script with ${title}`, async () => {
      const { content, notImported } = await importScript(script);
      assert.deepEqual([Object.keys(content.topics ?? {}).join(' '), notImported], [names, []]);
    });
  }

  it('reads partitions and configs from an inline command', async () => {
    const { content } = await importInit(`entrypoint: [/bin/sh, -c]
command: |
  "
  for t in a; do ${create} $$t --partitions 4 --config retention.ms=1000; done
  rpk topic create b --partitions=2 -c cleanup.policy=compact
  "`);
    assert.equal(content.brokers, 1);
    assert.deepEqual(content.topics, {
      a: { partitions: 4, configs: { 'retention.ms': 1000 } },
      b: { partitions: 2, configs: { 'cleanup.policy': 'compact' } },
    });
  });

  for (const [title, script, note] of [
    ['a computed name', `${create} a-$(date)`, /"a-\*", whose name is not known/],
    ['names from a file', `while read t; do ${create} $t; done < topics.txt`, /name is not known/],
    ['an invalid name', `${create} a/b`, /name is invalid/],
    ['too many partitions', `${create} a --partitions 999999`, /partition count of the topic "a"/],
    ['too many replicas', `${create} a --replication-factor 3`, /replication factor of the topic "a"/],
    ['an unknown config', `${create} a --config colour=red`, /config colour of the topic "a"/],
    [
      'a command that fails on an existing topic',
      'kafka-topics --create --topic a',
      /without --if-not-exists/,
    ],
    ['a missing script', 'sh /s/other.sh', /scripts\/other\.sh does not exist/],
    ['deep nesting', 'if a; then '.repeat(200), /read only in part/],
    ['endless recursion', 'f() { f; }\nf', /read only in part/],
  ] as const) {
    it(`reports ${title}`, async () => assert.match((await importScript(script)).notImported.join(), note));
  }

  const importCount = async (script: string) => {
    const { content, notImported } = await importScript(`N=2\n${script}\n${create} a --partitions $N`);
    return [content.topics, notImported];
  };

  for (const [script, partitions] of [
    ['if [ "$STAGE" = prod ]; then N=9; fi', 2],
    ['if [ $N -gt 2 ]; then N=9; elif [[ $STAGE == dev ]]; then N=4; else N=8; fi', 4],
    ['if probe; then N=4; else N=4; fi', 4],
    ['if [ -z "$M" ]; then M=4; fi; N=$M', 4],
    [`retry() { eval "$1"; }; retry probe; N=\${M:-4}`, 4],
    ['set -e -- 4; N=$1', 4],
    ['if ! test -n "$3"; then N=4; fi', 4],
    ['[ $STAGE != dev ] && N=9', 2],
    ['[ $STAGE = dev ] || { echo large; N=9; }', 2],
    ['case $STAGE in\n prod) N=9;;\n test|dev) N=4;;\n *) N=8\nesac', 4],
    ['case $STAGE in (prod) N=9;; *) N=4;; esac', 4],
    ['if probe; then N=9; exit 0; fi', 2],
    ['(N=9; exit 0)', 2],
    ['N=9 probe', 2],
    ['f() { local N=9; }; f', 2],
    ['f() { shift; N=$1; return; N=9; }; f 8 4', 4],
    ['for n in 4 9; do [ $n = 9 ] && continue; N=$n; done', 4],
    ['while true; do probe && break; done', 2],
    [`probe && N=4 && ${create} a --partitions $N; exit`, 4],
    [`if false; then ${create} b; fi`, 2],
    [`${create} a --partitions 4`, 4],
  ] as const) {
    it(`follows the branch that runs: ${JSON.stringify(script)}`, async () =>
      assert.deepEqual(await importCount(script), [{ a: { partitions } }, []]));
  }

  for (const script of [
    'if [ "$SIZE" = large ]; then N=9; fi',
    'if [ -f /large ]; then N=9; else N=4; fi',
    'if [[ $STAGE == d* ]]; then N=9; fi',
    'if [ -z "$KAFKA_HOME" ]; then N=9; fi',
    '. /opt/env.sh; if [ -z "$M" ]; then N=9; fi',
    'f() { [ -z "$2" ] && N=9; }; f $(probe)',
    'set -- $(probe); [ -z "$3" ] && N=9',
    'export $(cat /opt/env); if [ -z "$M" ]; then N=9; fi',
    'eval "$(probe)"; if [ -z "$M" ]; then N=9; fi',
    `export $(cat /opt/env); N=\${M:-9}`,
    `eval "$(probe)"; N=\${M:-9}`,
    'probe || N=9',
    'case $(hostname) in a) N=9;; esac',
    'while probe; do N=9; done',
    'until probe; do ((N++)); done',
    'for f in $(ls); do N=9; done',
    'for ((i=0; i<M; i++)); do N=9; done',
    'for n in 4 9; do N=$n; probe && break; done',
    'f() { probe && return; N=9; }; f',
    `if probe; then ${create} a --partitions 9; fi`,
    `f() { probe && return; ${create} a --partitions 9; }; f`,
  ]) {
    it(`reports a value that depends on an undecided condition: ${script}`, async () => {
      const warning = 'init: the partition count of the topic "a", which is unknown or invalid.';
      assert.deepEqual(await importCount(script), [{ a: {} }, [warning]]);
    });
  }

  for (const [source, attributes] of [
    ['the host', 'image: apache/kafka, environment: [N]'],
    ['an env file', 'image: apache/kafka, env_file: [{ path: local.env, required: false }]'],
    ['a Dockerfile', 'build: .'],
    ['an unknown image', 'image: shop/tools'],
  ]) {
    it(`does not assume that a variable is empty if ${source} can set it`, async () => {
      const project = createProject({
        'compose.yaml': `${oneBroker}  init: { ${attributes}, volumes: ["./init.sh:/init.sh"], command: sh /init.sh }`,
        'init.sh': `if [ -z "$N" ]; then N=9; fi; ${create} a --partitions $N`,
        Dockerfile: 'FROM apache/kafka\nENV N=4',
      });
      const { content, notImported } = await importCompose(project, ['compose.yaml'], configRules);
      assert.deepEqual(content.topics, { a: {} });
      assert.match(notImported.join(), /the partition count of the topic "a"/);
    });
  }

  it('imports the values that all branches share, and reports the others', async () => {
    const command = `${create} a --partitions 2 --config cleanup.policy=compact`;
    for (const script of [
      `if probe; then ${command} --config retention.ms=5; else ${command}; fi`,
      `C="${command}"; probe && C+=" --config retention.ms=5"; $C`,
      `C="${command}"; probe && C="/bin/$C --config retention.ms=5"; $C`,
    ]) {
      const { content, notImported } = await importScript(script);
      assert.deepEqual(content.topics, { a: { partitions: 2, configs: { 'cleanup.policy': 'compact' } } });
      assert.match(notImported.join(), /the config \S+ of the topic "a"/);
    }
  });

  for (const [script, isNeeded] of [
    ['until kafka-topics --list --bootstrap-server $B; do sleep 1; done', false],
    ['kafka-topics --alter --topic a --partitions 5', true],
    ['kafka-topics --delete --topic b', true],
    [`${create} b-$(date)`, true],
    ['python /opt/seed-kafka-topics.py', true],
    ['sh /s/missing.sh', true],
    ['. /opt/more.sh', true],
    ['if ! result=$(register-schemas); then exit 1; fi', true],
    ['f() { f; }; f', true],
  ] as const) {
    it(`${isNeeded ? 'needs a' : 'needs no'} container for: ${script}`, async () =>
      assert.equal((await importScript(`${create} a\n${script}`)).needsContainers, isNeeded));
  }

  it('lists other tools without a warning, because they still run', async () => {
    const { notImported, harmlessNotes } = await importScript('kafka-acls.sh --add');
    assert.deepEqual(notImported, []);
    assert.match(harmlessNotes.join(), /"kafka-acls" command/);
  });

  it('does not read a script outside the project', async () => {
    const { content, notImported } = await importInit('volumes: ["../x.sh:/x.sh"]\ncommand: /x.sh', {
      '../x.sh': `${create} a`,
    });
    assert.deepEqual([content.topics, notImported], [undefined, ['../x.sh is outside the project folder.']]);
  });
});
