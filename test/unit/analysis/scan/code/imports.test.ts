/** Tests the parsing of packages, imports and exports, which cross-file name resolution depends on. */
import assert from 'node:assert/strict';
import { csharpSyntax } from '../../../../../src/analysis/scan/code/languages/csharp/csharpSyntax.ts';
import { goSyntax } from '../../../../../src/analysis/scan/code/languages/go/goSyntax.ts';
import { javaSyntax } from '../../../../../src/analysis/scan/code/languages/jvm/javaSyntax.ts';
import { kotlinSyntax } from '../../../../../src/analysis/scan/code/languages/jvm/kotlinSyntax.ts';
import { scalaSyntax } from '../../../../../src/analysis/scan/code/languages/jvm/scalaSyntax.ts';
import { phpSyntax } from '../../../../../src/analysis/scan/code/languages/php/phpSyntax.ts';
import { pythonSyntax } from '../../../../../src/analysis/scan/code/languages/python/pythonSyntax.ts';
import { rubySyntax } from '../../../../../src/analysis/scan/code/languages/ruby/rubySyntax.ts';
import { rustSyntax } from '../../../../../src/analysis/scan/code/languages/rust/rustSyntax.ts';
import { typescriptSyntax } from '../../../../../src/analysis/scan/code/languages/typescript/typescriptSyntax.ts';
import type { Program } from '../../../../../src/analysis/scan/code/program.ts';
import type { LanguageSyntax } from '../../../../../src/analysis/scan/code/syntax/languageSyntax.ts';
import { readProgram } from '../../../../../src/analysis/scan/code/syntax/readProgram.ts';
import type { GrammarName } from '../../../../../src/analysis/scan/syntaxTree.ts';
import { installedGrammars } from '../../workspace/analysis/installedGrammars.ts';

const syntaxes = {
  java: javaSyntax,
  kotlin: kotlinSyntax,
  'c-sharp': csharpSyntax,
  go: goSyntax,
  php: phpSyntax,
  typescript: typescriptSyntax,
  tsx: typescriptSyntax,
  python: pythonSyntax,
  ruby: rubySyntax,
  rust: rustSyntax,
  scala: scalaSyntax,
} satisfies Record<GrammarName, LanguageSyntax>;

function parseProgram(grammar: GrammarName, text: string): Promise<Program> {
  return installedGrammars.parse(grammar, text).then((tree) => readProgram(tree, syntaxes[grammar]));
}

/** Returns each import as `local = module`, or as `* = module` for a wildcard. */
async function listImports(grammar: GrammarName, text: string): Promise<readonly string[]> {
  const { imports } = await parseProgram(grammar, text);
  return imports.map(({ module, local = '*' }) => `${local} = ${module}`);
}

describe('the package of a file', () => {
  const packages: readonly (readonly [GrammarName, string, string | undefined])[] = [
    ['java', '@Deprecated package demo.shop;\nclass Topics {}', 'demo.shop'],
    ['java', 'class Topics {}', undefined],
    ['kotlin', '@file:JvmName("Topics")\npackage demo.shop\nobject Topics', 'demo.shop'],
    ['scala', 'package demo\npackage shop\nobject Topics', 'demo.shop'],
    ['c-sharp', 'using Demo;\nnamespace Demo.Shop;\nclass Topics {}', 'Demo.Shop'],
    ['c-sharp', 'namespace Demo.Shop { class Topics {} }', 'Demo.Shop'],
    ['go', '// Package topics …\npackage topics\n', 'topics'],
    ['php', '<?php\nnamespace Demo\\Shop;\nclass Topics {}', 'Demo\\Shop'],
    ['typescript', "export const topic = 'orders';", undefined],
    ['python', "TOPIC = 'orders'", undefined],
    ['ruby', "module Demo\n  TOPIC = 'orders'\nend", undefined],
    ['rust', 'pub mod shop { pub const TOPIC: &str = "orders"; }', undefined],
  ];
  for (const [grammar, text, expected] of packages) {
    it(`${grammar}: ${text.split('\n').join(' ')}`, async () => {
      assert.equal((await parseProgram(grammar, text)).package, expected);
    });
  }
});

describe('the imports of a file', () => {
  const imports: readonly (readonly [GrammarName, string, readonly string[]])[] = [
    ['java', 'import demo.Topics;', ['Topics = demo.Topics']],
    ['java', 'import static demo.Topics.ORDERS;', ['ORDERS = demo.Topics.ORDERS']],
    ['java', 'import demo.*;', ['* = demo']],
    ['java', 'import static demo.Topics.*;', ['* = demo.Topics']],
    ['kotlin', 'import demo.Topics.ORDERS', ['ORDERS = demo.Topics.ORDERS']],
    ['kotlin', 'import demo.Topics as Names', ['Names = demo.Topics']],
    ['kotlin', 'import demo.*', ['* = demo']],
    ['scala', 'import demo.Topics', ['Topics = demo.Topics']],
    ['scala', 'import demo.Topics._', ['* = demo.Topics']],
    ['scala', 'import demo.Topics.*', ['* = demo.Topics']],
    ['scala', 'import demo.{Topics, Names => N}', ['Topics = demo.Topics', 'N = demo.Names']],
    ['scala', 'import demo.Topics as T', ['T = demo.Topics']],
    ['c-sharp', 'using Demo.Shop;', ['* = Demo.Shop']],
    ['c-sharp', 'using static Demo.Topics;', ['* = Demo.Topics']],
    ['c-sharp', 'using Names = Demo.Topics;', ['Names = Demo.Topics']],
    ['go', 'package a\nimport "demo.org/shop/topics"', ['topics = demo.org/shop/topics']],
    ['go', 'package a\nimport names "demo.org/shop/topics"', ['names = demo.org/shop/topics']],
    ['go', 'package a\nimport . "demo.org/shop/topics"', ['* = demo.org/shop/topics']],
    ['php', '<?php use Demo\\Topics;', ['Topics = Demo\\Topics']],
    ['php', '<?php use Demo\\{Topics, Names as N};', ['Topics = Demo\\Topics', 'N = Demo\\Names']],
    ['php', '<?php use const Demo\\ORDERS;', ['ORDERS = Demo\\ORDERS']],
    ['python', 'from .topics import ORDERS', ['ORDERS = .topics.ORDERS']],
    ['python', 'from ..shop import topics as names', ['names = ..shop.topics']],
    ['python', 'from . import topics', ['topics = .topics']],
    ['python', 'from .topics import *', ['* = .topics']],
    ['rust', 'use crate::topics::ORDERS;', ['ORDERS = crate::topics::ORDERS']],
    ['rust', 'use super::topics::{self, *};', ['topics = super::topics', '* = super::topics']],
    ['rust', 'pub use topics::ORDERS;', ['ORDERS = topics::ORDERS']],
    ['rust', 'mod topics;\nmod inside {}', ['topics = self::topics']],
    ['typescript', "import { ORDERS as O } from './topics';", ['* = ./topics', 'O = ./topics/ORDERS']],
    ['typescript', "import * as topics from './topics';", ['* = ./topics', 'topics = ./topics']],
    ['typescript', "export * from './topics';", ['* = ./topics']],
    ['typescript', "export * as topics from './topics';", ['topics = ./topics']],
    ['typescript', "export { ORDERS as O } from './topics';", ['O = ./topics/ORDERS']],
    [
      'tsx',
      "const { ORDERS } = require('./topics');",
      ['ORDERS = ./topics/ORDERS', '* = ./topics', 'require(./topics) = ./topics'],
    ],
  ];
  for (const [grammar, text, expected] of imports) {
    it(`${grammar}: ${text.split('\n').join(' ')}`, async () => {
      assert.deepEqual(await listImports(grammar, text), expected);
    });
  }
});

describe('default, aliased and CommonJS exports', () => {
  const exports_: readonly (readonly [GrammarName, string, string])[] = [
    ['typescript', "export default { orders: 'shop.orders' };", 'default'],
    ['typescript', 'export default class Topics {}', 'default'],
    ['typescript', 'export { orders as ORDERS };', 'ORDERS'],
    ['tsx', "module.exports = { orders: 'shop.orders' };", 'module.exports'],
    ['tsx', "exports.ORDERS = 'shop.orders';", 'ORDERS'],
    ['tsx', "module.exports.ORDERS = 'shop.orders';", 'ORDERS'],
  ];
  for (const [grammar, text, name] of exports_) {
    it(text, async () => {
      const [declaration] = (await parseProgram(grammar, text)).declarations.get(name) ?? [];
      assert.notEqual(declaration?.value?.kind ?? 'other', 'other');
    });
  }
});
