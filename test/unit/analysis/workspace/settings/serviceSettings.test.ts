/**
 * Tests the precedence of a service's settings, and what remains unknown. `#{a}` is a placeholder.
 */
import assert from 'node:assert/strict';
import { readServiceSettings } from '../../../../../src/analysis/workspace/settings/readServiceSettings.ts';
import { SettingsFiles } from '../../../../../src/analysis/workspace/settings/settingsFiles.ts';
import { scanPayloads } from '../../scan/payload/scanPayloads.ts';

type Files = Readonly<Record<string, string>>;

const own = 'app/src/main/resources';
const library = 'lib/src/main/resources';
const yml = `${own}/application.yml`;
const properties = `${own}/application.properties`;
const dev = `${own}/application-dev.yml`;
const prod = `${own}/application-prod.yml`;
const client = 'spring.application.name: app\nspring.config.import: "optional:configserver:"';

function read(texts: Files) {
  const files = new SettingsFiles(Object.keys(texts), (path) => (texts[path] ?? '').replaceAll('#{', '${'));
  return readServiceSettings(files, 'app', ['lib']);
}

const cases: readonly (readonly [title: string, files: Files, expected: string | undefined])[] = [
  ['properties over YAML', { [yml]: 'a.b: y', [properties]: 'a.b=x' }, 'known x'],
  ['the config folder', { [properties]: 'a.b=y', [`${own}/config/application.yml`]: 'a.b: x' }, 'known x'],
  ['a later document', { [properties]: 'a.b=y\n#---\na.b=x' }, 'known x'],
  [
    'an inactive document',
    { [yml]: 'a.b: x\n---\nspring.config.activate.on-profile: prod\na.b: y' },
    'known x',
  ],
  ...['active: dev', 'default: dev', 'include: [dev]', 'active: #{P:dev}', 'group.default: dev'].map(
    (line) =>
      [`profiles.${line}`, { [yml]: `a.b: y\nspring.profiles.${line}`, [dev]: 'a.b: x' }, 'known x'] as const,
  ),
  [
    'an included profile, which turns off the default profile',
    { [yml]: 'a.b: x\nspring.profiles: { default: dev, include: other }', [dev]: 'a.b: y' },
    'known x',
  ],
  ...[dev, `${own}/second.yml`].map((path) => {
    const files = {
      [yml]: 'spring.profiles.active: dev\nspring.config.import: first.yml,optional:second.yml',
      [`${own}/first.yml`]: 'a.b: z',
      [`${own}/first-dev.yml`]: 'a.b: x',
      [path]: 'a.b: y',
    };
    return [`the profile of an import over ${path}`, files, 'known x'] as const;
  }),
  [
    'the selected profile over that of an example',
    {
      [yml]: 'spring.profiles.active: prod',
      [prod]: 'a.b: #{B}',
      [`${own}/application-test.yml`]: 'a.b: y',
      '.env.example': 'SPRING_PROFILES_ACTIVE=test\nB=x',
    },
    'inferred x',
  ],
  ['an example', { '.env.example': 'A_B=x' }, 'inferred x'],
  ...[yml, 'app/config.yml'].map((path) => {
    const files = { [path]: 'a.b: #{B}-#{C:x}', '.env.example': 'B=b\nC=y' };
    return [`a default in ${path} over an example`, files, 'inferred b-x'] as const;
  }),
  ['an inactive profile', { [dev]: 'a.b: x' }, 'inferred x'],
  ['inactive profiles that disagree', { [dev]: 'a.b: x', [prod]: 'a.b: y' }, 'unknown'],
  [
    'another profile than the active one',
    { [yml]: 'spring.profiles.active: dev', [prod]: 'a.b: y' },
    undefined,
  ],
  [
    'an unknown profile',
    { [yml]: 'a.b: x\nspring.profiles.active: #{P}', [dev]: 'c: d', [prod]: 'a.b: y' },
    'unknown',
  ],
  ['a library', { [`${library}/application.yml`]: 'a.b: x' }, 'known x'],
  ['a hidden file of a library', { [yml]: 'c: d', [`${library}/application.yml`]: 'a.b: x' }, undefined],
  [
    'an import',
    { [yml]: 'a.b: y\nspring.config.import: classpath:k.yml', [`${library}/k.yml`]: 'a.b: x' },
    'known x',
  ],
  [
    'an imported .env',
    { [yml]: 'a.b: #{B}\nspring.config.import: file:.env[.properties]', 'app/.env': 'B=x' },
    'known x',
  ],
  [
    'a config server',
    { [yml]: `${client}\na.b: y`, 'repo/app.yml': 'a.b: #{c}', 'repo/application.yml': 'c: x' },
    'known x',
  ],
  [
    'a bootstrap file',
    { [`${own}/bootstrap.yml`]: 'spring.application.name: app', 'repo/app.yml': 'a.b: x' },
    'known x',
  ],
  [
    'a service with a longer name',
    { [yml]: client, 'repo/app.yml': 'c: d', 'repo/app-log.yml': 'a.b: y', 'app-log/application.yml': '' },
    undefined,
  ],
  ['a remote config server', { [yml]: client, 'k8s/app.yml': 'apiVersion: v1' }, 'unknown'],
  [
    'a Maven placeholder',
    { [yml]: 'a.b: @project.artifactId@', 'app/pom.xml': '<artifactId>x</artifactId>' },
    'known x',
  ],
  ['a merge key', { [yml]: 'c: &c { b: x }\na: { <<: *c }' }, 'known x'],
  ['a list', { [yml]: 'a.b: [x, y]' }, 'known x,y'],
  ['nested defaults', { [yml]: 'a.b: #{c:#{port}}-x\nport: #{PORT:1}' }, 'known 1-x'],
  ['a circular reference', { [yml]: 'a.b: #{a.b}' }, 'unknown'],
  ['a random value', { [yml]: 'a.b: x-#{random.uuid}' }, 'unknown'],
  ['a secret', { [yml]: 'a.b: #{db.password}\ndb.password: x' }, 'unknown'],
  ['invalid YAML', { [yml]: 'a.b: x\nc: [' }, 'unknown'],
  ['an invalid override', { [yml]: 'a.b: y\nspring.profiles.active: dev', [dev]: 'a: [' }, 'unknown'],
  ['an overridden invalid file', { [yml]: 'a: [', [properties]: 'a.b=x' }, 'known x'],
  ['an invalid file outside Spring', { 'app/config.yml': 'a: [' }, 'unknown'],
  ['invalid JSON', { 'app/appsettings.json': '{ "A": { "B": "x }\n}' }, 'unknown'],
  ['an invalid JSON override', { 'app/config.json': '{ "a.b": "y" }', 'app/local.json': '{ a' }, 'unknown'],
  ['an empty JSON override', { 'app/config.json': '{ "a.b": "x" }', 'app/local.json': '\n' }, 'known x'],
  [
    'JSON with a BOM, a comment and a trailing comma',
    { 'app/config.json': '\uFEFF{ /* c */ "a.b": "x", }' },
    'known x',
  ],
  ['an override that is too large', { [yml]: 'a.b: y', [properties]: '#'.repeat(600_000) }, 'unknown'],
  ['CRLF', { [yml]: 'a:\r\n  b: >\r\n    #{c}\r\n', [properties]: 'c=x\r\n' }, 'known x'],
  ['a required variable', { 'app/config.yml': 'a.b: #{B:?missing}' }, 'unknown'],
  ...[
    'topics.password-reset',
    'kafka.token-issued',
    'topicNames.refreshToken',
    'destinations.token',
    'kafka.forgot-password',
    'app.kafka.payment-authorization',
    'app.events.contractSignature',
  ].map((key) => [`the topic in ${key}`, { [yml]: `a.b: #{${key}}\n${key}: x` }, 'known x'] as const),
  ['the login of a topic', { [yml]: 'a.b: #{topic.sasl.password}\ntopic.sasl.password: x' }, 'unknown'],
  ['a Quarkus profile', { [properties]: '%dev.a.b=x\na.b=y\n%test.a.b=z' }, 'known x'],
  [
    'a placeholder as Quarkus profile',
    { [properties]: 'quarkus.profile=#{P:qa}\n%qa.a.b=x\na.b=y' },
    'known x',
  ],
  ['an unknown Quarkus profile', { [properties]: 'quarkus.profile=#{P}\n%qa.a.b=x\na.b=y' }, 'unknown'],
  [
    'an unknown Quarkus profile with its own file',
    { [properties]: 'quarkus.profile=#{P}\na.b=y', [properties.replace('.', '-qa.')]: 'a.b=x' },
    'unknown',
  ],
  ['appsettings', { 'app/appsettings.json': '{ "A": { "B": "x" } }' }, 'known x'],
  ['.env over a config file', { 'app/config/config.yaml': 'a.b: y', '.env': 'A_B=x' }, 'known x'],
  [
    'Compose',
    { 'compose.yml': 'services: { s: { build: app, environment: ["A_B=#{B:-x}"] } }' },
    'inferred x',
  ],
  [
    'another container',
    { 'compose.yml': 'services: { s: { build: lib, environment: { A_B: x } } }' },
    undefined,
  ],
];

describe('the settings of a service', () => {
  for (const [title, files, expected] of cases)
    it(`handles ${title}`, () => {
      const fact = read(files).get('a.b');
      assert.equal(fact && 'value' in fact ? `${fact.kind} ${fact.value}` : fact?.kind, expected);
    });

  it('prefers a default in the code to an example', () => {
    const source = { path: 'app/main.py', line: 0 };
    const fact = read({ '.env.example': 'GROUP=y' }).expand(`\${GROUP:x}`, source);
    assert.deepEqual(fact, { kind: 'known', value: 'x', source });
  });

  it('lists the keys below a prefix as they are written', () => {
    const facts = read({ [yml]: 'myApp:\n  "[in-0.ms]": 5' }).getBelow('my-app');
    assert.deepEqual(
      [...facts],
      [['in-0.ms', { kind: 'known', value: '5', source: { path: yml, line: 1 } }]],
    );
  });

  for (const text of ['#{b:y}', '#{a:}#{b:y}', '#{c:z}#{b:y}', '#{a:#{b:y}}'])
    it(`prefers the development profile to the default in ${text}`, () => {
      const settings = read({ [properties]: 'c=', [dev]: 'b: x' });
      const fact = settings.expand(text.replaceAll('#{', '${'), { path: 'App.java', line: 0 });
      assert.deepEqual(fact, { kind: 'inferred', value: 'x', reason: 'inactive-profile' });
    });

  it('replaces a list as a whole', () => {
    const facts = read({ [yml]: 'a: [{ b: x, c: y }, { b: z }]', [properties]: 'a[0].b=x' }).getBelow('a');
    assert.deepEqual([...facts.keys()], ['0.b']);
  });

  const naming = 'spring.jackson.property-naming-strategy';
  const extra = { [`${own}/json.properties`]: `${naming}=SNAKE_CASE` };
  const source = 'PropertySource("classpath:json.properties")';
  for (const [title, files] of Object.entries<Files>({
    'the active profile': {
      [yml]: `spring.profiles.active: dev\n${naming}: KEBAB_CASE`,
      [dev]: `${naming}: SNAKE_CASE`,
    },
    '@PropertySources in Java': { ...extra, 'app/Json.java': `@PropertySources({@${source}}) class Json {}` },
    '@PropertySource in Kotlin': { ...extra, 'app/Json.kt': `@Configuration\n@${source}\nclass Json {\n}\n` },
  }))
    it(`names the fields of a sample by ${title}`, async () => {
      const listener = `import org.springframework.kafka.annotation.KafkaListener;
        class Orders {
          record Order(String orderId) {}
          @Autowired ObjectMapper json;
          @KafkaListener(topics = "orders") void read(String body) { json.readValue(body, Order.class); }
        }`;
      const [payload] = await scanPayloads({ ...files, 'app/pom.xml': '', 'app/Orders.java': listener });
      assert.deepEqual(Object.keys(payload?.value?.properties ?? {}), ['order_id']);
    });
});
