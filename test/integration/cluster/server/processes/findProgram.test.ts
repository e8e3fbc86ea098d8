/** Tests the command lines of common launchers. `Secret` is both an existing file and a valid class name. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findProgram } from '../../../../../src/cluster/server/processes/findProgram.ts';

const programs: Readonly<Record<string, string | undefined>> = {
  'java -Xmx1g -Dpassword=Secret -jar app.jar Secret': 'app.jar',
  'java -XX:TieredStopAtLevel=1 -cp Secret shop.App Secret': 'shop.App',
  'java --add-opens Secret -ea Main -jar Secret': 'Main',
  'java -agentlib:jdwp=suspend=y @classpath shop.App': 'shop.App',
  'java @complete Secret': 'shop.App',
  'java -p lib -m shop/shop.App': 'shop.App',
  'java --module=shop/shop.App Secret': undefined,
  'java -jar -Dprofile=local --add-opens Secret app.jar Secret': 'app.jar',
  'java -jar @classpath app.jar': 'app.jar',
  'java -jar --unknown Secret app.jar': undefined,
  'java @missing Secret': undefined,
  'java @cycle Secret': undefined,
  'java --unknown Secret shop.App': undefined,
  'java -cp lib org.codehaus.plexus.classworlds.launcher.Launcher': undefined,
  'python3.12 -u -X Secret app.py Secret': 'app.py',
  'python -m shop.worker Secret': 'shop.worker',
  'python -c Secret': undefined,
  'python -m uvicorn --ssl-keyfile-password Secret:x --reload app:api': 'app',
  'python /venv/bin/gunicorn -w 2 -b Secret:80 app:create("Secret")': 'app',
  'node --require Secret --import Secret --env-file Secret --inspect app.js Secret': 'app.js',
  'node --max-old-space-size=512 app': 'app.js',
  'node /bin/ts-node -r Secret app.js': 'app.js',
  'node --unknown Secret app.js': undefined,
  'node --eval=1 Secret': undefined,
  'node.exe': undefined,
  '/tmp/go-build123/b001/exe/orders Secret': 'orders',
  '/usr/bin/kcat -X Secret': '/usr/bin/kcat',
};
const programsWithoutBoundaries: typeof programs = {
  'java -javaagent:/Applications/My IDE.app/rt.jar=1 -classpath /My Shop/classes shop.App': 'shop.App',
  'java -classpath /classes:/Applications/IntelliJ IDEA CE.app/lib/rt.jar shop.App Secret': 'shop.App',
  'java -cp /a.jar:/IntelliJ IDEA 2025.1 Community Edition.app/rt.jar:/My Shop/b.jar shop.App': 'shop.App',
  'java -cp /classes shop.App /Applications/My.app/file Secret': 'shop.App',
  'java -cp /classes shop.App My.app/file Secret': 'shop.App',
  'java -cp /classes Main data/file Secret': 'Main',
  'java -jar -Dprofile=local app.jar Secret': 'app.jar',
  'java -jar -Dpassword=my Secret app.jar': 'app.jar',
  'java -Dpassword=my Secret -jar app.jar': 'app.jar',
  'java -Dpassword=my Secret shop.App': undefined,
};

describe('findProgram', () => {
  let folder: string;

  before(() => {
    folder = mkdtempSync(join(tmpdir(), 'eddy-program-'));
    for (const name of ['app.jar', 'app.py', 'app.js', 'Secret', 'Secret.py'])
      writeFileSync(join(folder, name), '');
    writeFileSync(join(folder, 'classpath'), '-cp "/My Shop/classes"');
    writeFileSync(join(folder, 'complete'), '# Secret\n-Dpassword="a \\" Secret"\nshop.App');
    writeFileSync(join(folder, 'cycle'), '@cycle');
  });

  after(() => rmSync(folder, { recursive: true }));

  for (const [commandLine, expected] of Object.entries({ ...programs, ...programsWithoutBoundaries })) {
    it(`finds ${expected ?? 'no program'} in ${commandLine}`, async () => {
      const [executable = '', ...args] = commandLine.split(' ');
      const isSplitAtSpaces = commandLine in programsWithoutBoundaries;
      assert.equal(await findProgram({ executable, args, folder, isSplitAtSpaces }), expected);
    });
  }
});
