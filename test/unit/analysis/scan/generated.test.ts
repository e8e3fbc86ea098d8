/** Tests the detection of generated code, and that long lines in hand-written code do not trigger it. */
import assert from 'node:assert/strict';
import { isGenerated } from '../../../../src/analysis/scan/generated.ts';

const source = "import { Kafka } from 'kafkajs';\nawait producer.send({ topic: 'orders', messages: [] });\n";
const minified = `${'var a=require("kafkajs");a.b({topic:"orders"});'.repeat(100)}\n`;

describe('generated code', () => {
  const generated: readonly (readonly [what: string, text: string])[] = [
    ['is minified', minified],
    ['is minified below a licence', `/* Copyright\n * of somebody.\n */\n${minified}`],
    ['ends with a source map URL', `${source}//# sourceMappingURL=orders.js.map\n`],
    [
      'ends with an inline source map',
      `${source}//# sourceMappingURL=data:application/json;base64,${'eyJ2'.repeat(2_000)}`,
    ],
    ['contains the webpack runtime', `/******/ (() => {\nfunction __webpack_require__(id) {}\n${source}`],
    ['contains esbuild helpers', `var __commonJS = (cb, mod) => function __require() {};\n${source}`],
  ];
  for (const [title, text] of generated) it(title, () => assert.equal(isGenerated(text), true));
});

describe('hand-written code', () => {
  const handWritten: readonly (readonly [what: string, text: string])[] = [
    ['is short', source],
    ['is a single line', source.replaceAll('\n', ' ')],
    ['contains an embedded image', `${source}const logo = '${'iVBORw0KGgo'.repeat(1_000)}';\n`],
    ['contains a long JSON string', `${source}const sample = '${'{"id":1,"call":"f(a);"},'.repeat(500)}';\n`],
    ['mentions source maps', `${source}const end = '//# sourceMappingURL=';\n${source}`],
    ['has one long line of code', `${source.repeat(100)}${minified}`],
  ];
  for (const [title, text] of handWritten) it(title, () => assert.equal(isGenerated(text), false));
});
