/**
 * The recognisers for all supported file types. A file is read by the first recogniser whose `paths` matches.
 */
import { createCodeRecogniser } from './code/codeRecogniser.ts';
import { csharpLibraries, csharpRules, expandCsharpLiteral } from './code/languages/csharp/csharpRules.ts';
import { csharpSyntax } from './code/languages/csharp/csharpSyntax.ts';
import { goLibraries, goNeutralModules, goRules } from './code/languages/go/goRules.ts';
import { goSyntax } from './code/languages/go/goSyntax.ts';
import { javaSyntax } from './code/languages/jvm/javaSyntax.ts';
import { jvmLibraries, jvmNeutralModules } from './code/languages/jvm/jvmModules.ts';
import { jvmRules } from './code/languages/jvm/jvmRules.ts';
import { kotlinSyntax } from './code/languages/jvm/kotlinSyntax.ts';
import { scalaRules } from './code/languages/jvm/scalaRules.ts';
import { scalaSyntax } from './code/languages/jvm/scalaSyntax.ts';
import { phpLibraries, phpNeutralModules, phpRules } from './code/languages/php/phpRules.ts';
import { phpSyntax } from './code/languages/php/phpSyntax.ts';
import { pythonLibraries, pythonNeutralModules, pythonRules } from './code/languages/python/pythonRules.ts';
import { pythonSyntax } from './code/languages/python/pythonSyntax.ts';
import { rubyLibraries, rubyNeutralModules, rubyRules } from './code/languages/ruby/rubyRules.ts';
import { rubySyntax } from './code/languages/ruby/rubySyntax.ts';
import {
  expandRustLiteral,
  rustLibraries,
  rustNeutralModules,
  rustRules,
} from './code/languages/rust/rustRules.ts';
import { rustSyntax } from './code/languages/rust/rustSyntax.ts';
import {
  typescriptLibraries,
  typescriptNeutralModules,
  typescriptRules,
} from './code/languages/typescript/typescriptRules.ts';
import { typescriptSyntax } from './code/languages/typescript/typescriptSyntax.ts';
import { expandPlaceholders } from './code/springPlaceholder.ts';
import type { Recogniser } from './recogniser.ts';
import { textRecognisers } from './text/textRecognisers.ts';
import { tokenRecognisers } from './tokens/tokenRecognisers.ts';

const jvm = {
  rules: jvmRules,
  libraries: jvmLibraries,
  neutralModules: jvmNeutralModules,
  expand: expandPlaceholders,
  clientTypes: /^KafkaTemplate$/,
  hasNoOptionObjects: true,
  prefilter: /kafka|\.reactive\.messaging|cloud\.stream/i,
};

const typescript = {
  rules: typescriptRules,
  libraries: typescriptLibraries,
  neutralModules: typescriptNeutralModules,
  projectWide: {
    module: /^@nestjs\/microservices\/kafka$/,
    declaration: /\bTransport\.KAFKA\b/,
    prefilter: /\b(?:Event|Message)Pattern\(|\bClientProxy\b/,
    otherBrokers: /\bTransport\.(?!KAFKA\b)[A-Z]+\b/,
  },
  clientTypes: /^(?:ClientKafka\w*|Producer)$/,
  prefilter: /kafka/i,
  syntax: typescriptSyntax,
};

const codeRecognisers: readonly Recogniser[] = [
  createCodeRecogniser({ ...jvm, paths: /\.java$/, grammar: 'java', syntax: javaSyntax }),
  createCodeRecogniser({ ...jvm, paths: /\.kts?$/, grammar: 'kotlin', syntax: kotlinSyntax }),
  createCodeRecogniser({
    ...jvm,
    rules: scalaRules,
    paths: /\.(?:scala|sc)$/,
    grammar: 'scala',
    syntax: scalaSyntax,
  }),
  createCodeRecogniser({
    rules: goRules,
    libraries: goLibraries,
    neutralModules: goNeutralModules,
    paths: /\.go$/,
    prefilter: /kafka|sarama|goka|\bkgo/i,
    grammar: 'go',
    syntax: goSyntax,
  }),
  createCodeRecogniser({ ...typescript, paths: /\.[cm]?ts$/, grammar: 'typescript' }),
  createCodeRecogniser({ ...typescript, paths: /\.(?:tsx|jsx|[cm]?js)$/, grammar: 'tsx' }),
  createCodeRecogniser({
    rules: pythonRules,
    libraries: pythonLibraries,
    neutralModules: pythonNeutralModules,
    paths: /\.py$/,
    prefilter: /kafka|faust|quixstreams/i,
    grammar: 'python',
    syntax: pythonSyntax,
  }),
  createCodeRecogniser({
    rules: rubyRules,
    libraries: rubyLibraries,
    neutralModules: rubyNeutralModules,
    paths: /\.(?:rb|rake|ru)$/,
    prefilter: /ka(?:ra)?fka|water_?drop|racecar|delivery_?boy|phobos|deimos|poseidon|ApplicationConsumer/i,
    grammar: 'ruby',
    syntax: rubySyntax,
  }),
  createCodeRecogniser({
    rules: phpRules,
    libraries: phpLibraries,
    neutralModules: phpNeutralModules,
    paths: /\.php$/,
    prefilter: /kafka/i,
    grammar: 'php',
    syntax: phpSyntax,
  }),
  createCodeRecogniser({
    rules: csharpRules,
    libraries: csharpLibraries,
    expand: expandCsharpLiteral,
    paths: /\.cs$/,
    prefilter: /kafka|Streamiz/i,
    grammar: 'c-sharp',
    syntax: csharpSyntax,
  }),
  createCodeRecogniser({
    rules: rustRules,
    libraries: rustLibraries,
    neutralModules: rustNeutralModules,
    expand: expandRustLiteral,
    paths: /\.rs$/,
    prefilter: /kafka|samsa|schema_registry/i,
    grammar: 'rust',
    syntax: rustSyntax,
  }),
];

const recognisers: readonly Recogniser[] = [...codeRecognisers, ...tokenRecognisers, ...textRecognisers];

/**
 * Returns the recogniser for a relative path with forward slashes, or undefined if the file type is not
 * supported.
 */
export function findRecogniser(path: string): Recogniser | undefined {
  return recognisers.find(({ paths }) => paths.test(path));
}
